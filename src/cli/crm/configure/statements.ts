/**
 * The table of the statements of `crm configure`, such as `primitive`, `group` and `location`.
 *
 * Each entry has the statement's help text, its parser and its printer. The session, `help`, completion and `show` all
 * work from this table, and `show` prints objects in its order. The commands that edit existing objects are in
 * edits.ts.
 *
 * A `Cursor` hands the words of one line to a parser. The `Draft` is the configuration with the changes that are not
 * yet committed. A `Remark` is an INFO or WARNING line for the user. `PrintOptions` say, among other things, which
 * values are masked.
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
  /** Other keywords for the same command, including obsolete ones. */
  readonly aliases?: readonly string[];
  /** The arguments after the keyword. Words in capitals are placeholders. */
  readonly usage: string;
  readonly summary: string;
  /** Complete lines that work as written. */
  readonly examples: readonly string[];
}

export interface Statement extends CommandHelp {
  /** The names of the CIB elements that the statement creates. */
  readonly elements: readonly string[];
  /**
   * Parses the statement. For a group, clone or bundle it returns a `Container`: the element, and the IDs of the
   * members that the session moves into it.
   */
  readonly read: (cursor: Cursor) => RawElement | Container;
  /** Prints the part after the keyword. Returns undefined if the statement cannot express the object. */
  readonly text: (object: RawElement, printOptions: PrintOptions) => string | undefined;
}

export interface ShowRequest {
  readonly keyword: string;
  /** The elements to print. The default is all. */
  readonly selected?: readonly RawElement[] | undefined;
}

/** A statement that changes a cluster-wide section of the configuration instead of creating an object. */
export interface SettingsStatement extends CommandHelp {
  readonly change: (draft: Draft, cursor: Cursor, remarks: Remark[]) => void;
  /** Prints the section as a list of statements. */
  readonly texts: (draft: Draft, printOptions: PrintOptions, asked: ShowRequest) => readonly string[];
}

const parts = '[description=TEXT] [params NAME=VALUE ...] [meta NAME=VALUE ...]';
const partsOfPrimitive = `${parts} [utilization NAME=VALUE ...]`;
/**
 * The resources of a constraint. WORD is a role in a colocation and an action in an order. Brackets form a resource
 * set.
 */
const sets = 'RESOURCE[:WORD] ... | ( RESOURCE ... ) | [ RESOURCE ... ]';

export const statements: readonly (Statement | SettingsStatement)[] = [
  {
    keyword: 'node',
    elements: ['node'],
    usage: '[ID:] NAME [description=TEXT] [attributes NAME=VALUE ...] [utilization NAME=VALUE ...]',
    summary: "define a node's permanent attributes and capacity",
    examples: ['node 1: alpha utilization cpu=4 memory=8192'],
    read: readNode,
    text: nodeText,
  },
  {
    keyword: 'rsc_template',
    elements: ['template'],
    usage: `ID [CLASS:[PROVIDER:]]TYPE ${partsOfPrimitive} [op NAME NAME=VALUE ...]`,
    summary: 'define a template that primitives can use with @ID',
    examples: ['rsc_template vm ocf:heartbeat:VirtualDomain meta allow-migrate=true', 'primitive vm1 @vm'],
    read: readPrimitive,
    text: primitiveText,
  },
  {
    keyword: 'primitive',
    elements: ['primitive'],
    usage: `ID [CLASS:[PROVIDER:]]TYPE|@TEMPLATE ${partsOfPrimitive} [op NAME NAME=VALUE ...]`,
    summary: 'define a resource, such as an address, a file system or a service',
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
    summary: 'define a container; Pairbeat stores bundles but does not run them',
    examples: ['bundle httpd podman image=httpd:2.4 network control-port=3121'],
    read: readBundle,
    text: bundleText,
  },
  {
    keyword: 'group',
    elements: ['group'],
    usage: `ID PRIMITIVE ... ${parts}`,
    summary: 'run primitives on the same node, started in the given order',
    examples: ['group g-web fs vip web'],
    read: readGroup,
    text: containerText,
  },
  {
    keyword: 'ms',
    aliases: ['master'],
    elements: ['master'],
    usage: `ID PRIMITIVE|GROUP ${parts}`,
    summary: 'define a promotable clone (obsolete: use clone with promotable=true)',
    examples: ['ms ms-drbd drbd meta notify=true'],
    read: readClone,
    text: containerText,
  },
  {
    keyword: 'clone',
    elements: ['clone'],
    usage: `ID PRIMITIVE|GROUP ${parts}`,
    summary: 'run a resource on both nodes; promotable=true promotes one instance',
    examples: ['clone cl-ping ping', 'clone cl-drbd drbd meta promotable=true notify=true'],
    read: readClone,
    text: containerText,
  },
  {
    keyword: 'tag',
    elements: ['tag'],
    usage: 'ID[:] OBJECT ...',
    summary: 'give one name to several objects',
    examples: ['tag day-shift: web db'],
    read: readTag,
    text: tagText,
  },
  {
    keyword: 'colocation',
    aliases: ['collocation'],
    elements: ['rsc_colocation'],
    usage: `ID SCORE: ${sets} [node-attribute=NAME]`,
    summary: 'run the first resource on the node of the second; -inf keeps them apart',
    examples: ['colocation web-with-vip inf: web vip', 'colocation apart -inf: db backup'],
    read: readColocation,
    text: colocationText,
  },
  {
    keyword: 'location',
    elements: ['rsc_location'],
    usage:
      'ID RESOURCE|/PATTERN/ [role=ROLE] [resource-discovery=always|never|exclusive] SCORE: NODE | rule [SCORE:] EXPRESSION',
    summary: 'make a resource prefer or avoid a node',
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
    summary: 'start the first resource before the second, and stop it afterwards',
    examples: ['order fs-first Mandatory: fs web', 'order after-promotion ms-drbd:promote fs:start'],
    read: readOrder,
    text: orderText,
  },
  {
    keyword: 'fencing_topology',
    usage: '[NODE:|attr:NAME=VALUE|pattern:PATTERN] DEVICE[,DEVICE ...] ...',
    summary: 'set the order of fence devices; devices joined by commas are used together',
    examples: ['fencing_topology alpha: ipmi-a,pdu beta: ipmi-b,pdu'],
    change: changeFencingTopology,
    texts: fencingTopologyText,
  },
  {
    keyword: 'rsc_ticket',
    elements: ['rsc_ticket'],
    usage: 'ID TICKET: RESOURCE[:ROLE] ... [loss-policy=stop|demote|fence|freeze]',
    summary: 'run a resource only while a ticket is granted',
    examples: ['rsc_ticket web-needs-a ticketA: web loss-policy=stop'],
    read: readTicket,
    text: ticketText,
  },
  {
    keyword: 'property',
    usage: '[SET:] NAME=VALUE ...',
    summary: 'set cluster properties',
    examples: ['property no-quorum-policy=ignore', 'property night: rule date spec hours=1-4 maintenance-mode=true'],
    change: changeProperties,
    texts: propertiesText,
  },
  {
    keyword: 'rsc_defaults',
    usage: '[SET:] NAME=VALUE ...',
    summary: 'set default meta attributes for all resources',
    examples: ['rsc_defaults resource-stickiness=100 migration-threshold=3'],
    change: changeProperties,
    texts: propertiesText,
  },
  {
    keyword: 'op_defaults',
    usage: '[SET:] NAME=VALUE ...',
    summary: 'set default options for all operations',
    examples: ['op_defaults timeout=60s'],
    change: changeProperties,
    texts: propertiesText,
  },
  {
    keyword: 'role',
    elements: ['acl_role'],
    usage:
      'ID [description=TEXT] read|write|deny xpath:PATH|ref:ID|type:TYPE|meta:R[:NAME]|params:R|node|property|cib ...',
    summary: 'define an ACL role (stored, but not enforced)',
    examples: ['role operator write meta:web:target-role read cib'],
    read: readRole,
    text: roleText,
  },
  {
    keyword: 'acl_target',
    elements: ['acl_target'],
    usage: 'USER ROLE ...',
    summary: 'assign ACL roles to a user',
    examples: ['acl_target olga operator'],
    read: readAclTarget,
    text: aclTargetText,
  },
  {
    keyword: 'acl_group',
    elements: ['acl_group'],
    usage: 'GROUP ROLE ...',
    summary: 'assign ACL roles to a group of users',
    examples: ['acl_group admins operator'],
    read: readAclTarget,
    text: aclTargetText,
  },
  {
    keyword: 'alert',
    elements: ['alert'],
    usage:
      'ID PATH [attributes NAME=VALUE ...] [meta ...] [select nodes|fencing|resources|attributes { NAME ... }] [to RECIPIENT ...]',
    summary: 'run a program on cluster events',
    examples: ['alert mail /usr/local/bin/tell.sh select fencing to ops@example.org'],
    read: readAlert,
    text: alertText,
  },
];

const byKeyword = new Map(
  statements.flatMap((item) => [item.keyword, ...(item.aliases ?? [])].map((word) => [word, item])),
);

export const statementNamed = (word: string): Statement | SettingsStatement | undefined => byKeyword.get(word);
