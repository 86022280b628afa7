/**
 * The statements of `crm configure`, in the order in which `show` prints them. Reading, messages, help, completion and printing all
 * follow from this table: what could stand somewhere is what the readers ask for there.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import { aclTargetText, readAclTarget, readRole, roleText } from './acls.ts';
import { alertText, readAlert } from './alerts.ts';
import type { PrintOptions } from './attribute-sets.ts';
import { bundleText, readBundle } from './bundles.ts';
import {
  colocationText,
  locationText,
  orderText,
  readColocation,
  readLocation,
  readOrder,
  readTicket,
  ticketText,
} from './constraints.ts';
import type { Cursor, Remark } from './cursor.ts';
import type { Draft } from './draft.ts';
import { changeFencingTopology, fencingTopologyText } from './fencing-topology.ts';
import { changeProperties, propertiesText } from './properties.ts';
import {
  type Container,
  containerText,
  nodeText,
  primitiveText,
  readClone,
  readGroup,
  readNode,
  readPrimitive,
} from './resources.ts';
import { readTag, tagText } from './tags.ts';

export interface CommandHelp {
  readonly keyword: string;
  /** Other words for it, in use or of the past. */
  readonly aliases?: readonly string[];
  /** What stands behind the keyword; capitals are for what the user puts there. */
  readonly usage: string;
  readonly summary: string;
  /** Whole lines that work as they are. */
  readonly examples: readonly string[];
}

export interface Statement extends CommandHelp {
  /** Names of the elements that it makes. */
  readonly elements: readonly string[];
  readonly read: (cursor: Cursor) => RawElement | Container;
  /** What stands behind the keyword; undefined where no statement can say it. */
  readonly text: (object: RawElement, printOptions: PrintOptions) => string | undefined;
}

export interface ShowRequest {
  readonly keyword: string;
  /** All of them without it. */
  readonly selected?: readonly RawElement[] | undefined;
}

/** Settings of the whole cluster: there is one section of them, which a statement changes. */
export interface SettingsStatement extends CommandHelp {
  readonly change: (draft: Draft, cursor: Cursor, remarks: Remark[]) => void;
  /** All of them, a statement each. */
  readonly texts: (draft: Draft, printOptions: PrintOptions, asked: ShowRequest) => readonly string[];
}

const parts = '[description=TEXT] [params NAME=VALUE ...] [meta NAME=VALUE ...]';
const partsOfPrimitive = `${parts} [utilization NAME=VALUE ...]`;
const sets = 'RESOURCE[:WORD] ... | ( RESOURCE ... ) | [ RESOURCE ... ]';

export const statements: readonly (Statement | SettingsStatement)[] = [
  {
    keyword: 'node',
    elements: ['node'],
    usage: '[ID:] NAME [description=TEXT] [attributes NAME=VALUE ...] [utilization NAME=VALUE ...]',
    summary: 'a node, with its permanent attributes and what it can carry',
    examples: ['node 1: alpha utilization cpu=4 memory=8192'],
    read: readNode,
    text: nodeText,
  },
  {
    keyword: 'rsc_template',
    elements: ['template'],
    usage: `ID [CLASS:[PROVIDER:]]TYPE ${partsOfPrimitive} [op NAME NAME=VALUE ...]`,
    summary: 'what several primitives have in common; they name it with @',
    examples: ['rsc_template vm ocf:heartbeat:VirtualDomain meta allow-migrate=true', 'primitive vm1 @vm'],
    read: readPrimitive,
    text: primitiveText,
  },
  {
    keyword: 'primitive',
    elements: ['primitive'],
    usage: `ID [CLASS:[PROVIDER:]]TYPE|@TEMPLATE ${partsOfPrimitive} [op NAME NAME=VALUE ...]`,
    summary: 'one thing to run: an address, a file system, a service',
    examples: [
      'primitive vip IPaddr2 params ip=192.0.2.10 cidr_netmask=24 op monitor interval=10s timeout=20s',
      'primitive web systemd:nginx op monitor interval=30s meta migration-threshold=3',
    ],
    read: readPrimitive,
    text: primitiveText,
  },
  {
    keyword: 'bundle',
    elements: ['bundle'],
    usage:
      'ID docker|podman|rkt NAME=VALUE ... [network NAME=VALUE ... [port-mapping ...]] [storage [storage-mapping ...]] [primitive ID]',
    summary: 'a container; it is kept in the configuration and not run here',
    examples: ['bundle httpd podman image=httpd:2.4 network control-port=3121'],
    read: readBundle,
    text: bundleText,
  },
  {
    keyword: 'group',
    elements: ['group'],
    usage: `ID PRIMITIVE ... ${parts}`,
    summary: 'primitives that run together, started in this order',
    examples: ['group g-web fs vip web'],
    read: readGroup,
    text: containerText,
  },
  {
    keyword: 'ms',
    aliases: ['master'],
    elements: ['master'],
    usage: `ID PRIMITIVE|GROUP ${parts}`,
    summary: 'the old word for a clone with promotable=true',
    examples: ['ms ms-drbd drbd meta notify=true'],
    read: readClone,
    text: containerText,
  },
  {
    keyword: 'clone',
    elements: ['clone'],
    usage: `ID PRIMITIVE|GROUP ${parts}`,
    summary: 'a resource that runs on both nodes; with promotable=true one of them is in charge',
    examples: ['clone cl-ping ping', 'clone cl-drbd drbd meta promotable=true notify=true'],
    read: readClone,
    text: containerText,
  },
  {
    keyword: 'tag',
    elements: ['tag'],
    usage: 'ID[:] OBJECT ...',
    summary: 'one name for several objects',
    examples: ['tag day-shift: web db'],
    read: readTag,
    text: tagText,
  },
  {
    keyword: 'colocation',
    aliases: ['collocation'],
    elements: ['rsc_colocation'],
    usage: `ID SCORE: ${sets} [node-attribute=NAME]`,
    summary: 'the first runs where the second does; -inf: never on the same node',
    examples: ['colocation web-with-vip inf: web vip', 'colocation apart -inf: db backup'],
    read: readColocation,
    text: colocationText,
  },
  {
    keyword: 'location',
    elements: ['rsc_location'],
    usage:
      'ID RESOURCE|/PATTERN/ [role=ROLE] [resource-discovery=always|never|exclusive] SCORE: NODE | rule [SCORE:] EXPRESSION',
    summary: 'where a resource would rather run, or may not run',
    examples: [
      'location prefer-alpha web 100: alpha',
      'location need-net web rule -inf: not_defined pingd or pingd lte 0',
    ],
    read: readLocation,
    text: locationText,
  },
  {
    keyword: 'order',
    elements: ['rsc_order'],
    usage: `ID [Mandatory|Optional|Serialize|SCORE:] ${sets} [symmetrical=true|false]`,
    summary: 'the first is started before the second, and stopped after it',
    examples: ['order fs-first Mandatory: fs web', 'order after-promotion ms-drbd:promote fs:start'],
    read: readOrder,
    text: orderText,
  },
  {
    keyword: 'fencing_topology',
    usage: '[NODE:|attr:NAME=VALUE|pattern:PATTERN] DEVICE[,DEVICE ...] ...',
    summary: 'which devices switch a node off: all of a list together, the next one if that fails',
    examples: ['fencing_topology alpha: ipmi-a,pdu beta: ipmi-b,pdu'],
    change: changeFencingTopology,
    texts: fencingTopologyText,
  },
  {
    keyword: 'rsc_ticket',
    elements: ['rsc_ticket'],
    usage: 'ID TICKET: RESOURCE[:ROLE] ... [loss-policy=stop|demote|fence|freeze]',
    summary: 'a resource that runs only where a ticket is granted',
    examples: ['rsc_ticket web-needs-a ticketA: web loss-policy=stop'],
    read: readTicket,
    text: ticketText,
  },
  {
    keyword: 'property',
    usage: '[SET:] NAME=VALUE ...',
    summary: 'options of the whole cluster',
    examples: ['property no-quorum-policy=ignore', 'property night: rule date spec hours=1-4 maintenance-mode=true'],
    change: changeProperties,
    texts: propertiesText,
  },
  {
    keyword: 'rsc_defaults',
    usage: '[SET:] NAME=VALUE ...',
    summary: 'meta attributes of resources that do not say otherwise',
    examples: ['rsc_defaults resource-stickiness=100 migration-threshold=3'],
    change: changeProperties,
    texts: propertiesText,
  },
  {
    keyword: 'op_defaults',
    usage: '[SET:] NAME=VALUE ...',
    summary: 'what holds for operations that do not say otherwise',
    examples: ['op_defaults timeout=60s'],
    change: changeProperties,
    texts: propertiesText,
  },
  {
    keyword: 'role',
    elements: ['acl_role'],
    usage:
      'ID [description=TEXT] read|write|deny xpath:PATH|ref:ID|type:TYPE|meta:R[:NAME]|params:R|node|property|cib ...',
    summary: 'rights for those who are given the role',
    examples: ['role operator write meta:web:target-role read cib'],
    read: readRole,
    text: roleText,
  },
  {
    keyword: 'acl_target',
    elements: ['acl_target'],
    usage: 'USER ROLE ...',
    summary: 'the roles of a user',
    examples: ['acl_target olga operator'],
    read: readAclTarget,
    text: aclTargetText,
  },
  {
    keyword: 'acl_group',
    elements: ['acl_group'],
    usage: 'GROUP ROLE ...',
    summary: 'the roles of a group of users',
    examples: ['acl_group admins operator'],
    read: readAclTarget,
    text: aclTargetText,
  },
  {
    keyword: 'alert',
    elements: ['alert'],
    usage:
      'ID PATH [attributes NAME=VALUE ...] [meta ...] [select nodes|fencing|resources|attributes { NAME ... }] [to RECIPIENT ...]',
    summary: 'a program that is told what happens',
    examples: ['alert mail /usr/local/bin/tell.sh select fencing to ops@example.org'],
    read: readAlert,
    text: alertText,
  },
];

const byKeyword = new Map(
  statements.flatMap((item) => [item.keyword, ...(item.aliases ?? [])].map((word) => [word, item])),
);

export const statementNamed = (word: string): Statement | SettingsStatement | undefined => byKeyword.get(word);
