/**
 * The configurations (scenes) of the simulation runs in crm mode. Each exists as groups for the simulated world and as
 * a CIB for the scheduler.
 */

import { mapNonEmpty, nonEmpty } from '../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../src/core/base/types.ts';
import { parseCib } from '../../../src/core/cib/xml.ts';
import type { GroupConfiguration } from '../../../src/core/config/configuration.ts';
import { CallNames } from '../../../src/planner/call-name.ts';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';
import { makeGroup, nodeNames, type ResourceKind, type Setup } from '../../../src/simulator/world/setup.ts';

export interface CrmScene {
  readonly groups: readonly GroupConfiguration[];
  readonly orders: NonNullable<Setup['orders']>;
  readonly resources: string;
  readonly constraints: string;
}

export const primitive = (id: string): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/>`;
/** Builds a resource with an OCF agent, whose exit codes are reliable, unlike a script's output. */
function group(id: string, kind: ResourceKind, index: number): GroupConfiguration {
  const made = makeGroup(id, nodeNames[0], [kind], index);
  return kind === 'address'
    ? made
    : { ...made, resources: nonEmpty(made.resources.map((each) => ({ ...each, kind: 'ocf' }))) };
}

export const inTurn = (names: readonly string[]): NonNullable<Setup['orders']> =>
  names.slice(1).map((name, at) => [names[at]!, name]);

/** A chain of resources in which each starts after the one before it. */
export function chain(length: number): CrmScene {
  const names = Array.from({ length }, (_, index) => `r${index}`);
  return {
    groups: names.map((name, index) => group(name, index === 0 ? 'address' : 'service', index)),
    orders: inTurn(names),
    resources: `<group id="all">${names.map(primitive).join('')}</group>`,
    constraints: '',
  };
}

/** Independent addresses. With a witness, their lifetimes enforce the lease. */
export function addresses(count: number): CrmScene {
  const names = Array.from({ length: count }, (_, index) => `vip${index}`);
  return {
    groups: names.map((name, index) => group(name, 'address', index)),
    orders: [],
    resources: names.map(primitive).join(''),
    constraints: '',
  };
}

/** A promotable database that prefers the first node, with an address on the promoted instance. */
export function replicated(): CrmScene {
  const options = Object.entries({ promotable: 'true', notify: 'true' }).map(
    ([name, value]) => `<nvpair id="o-${name}" name="${name}" value="${value}"/>`,
  );
  const scores = nodeNames.map(
    (name, at) => `<rsc_location id="l${at}" rsc="ms"><rule id="r${at}" role="Promoted" score="${100 - at}">
      <expression id="e${at}" attribute="#uname" operation="eq" value="${name}"/></rule></rsc_location>`,
  );
  return {
    groups: [
      { ...group('db', 'service', 0), isShared: true },
      { ...group('db#promoted', 'service', 1), roleOf: groupKey('db') },
      group('vip', 'address', 2),
    ],
    orders: inTurn(['db', 'db#promoted', 'vip']),
    resources: `<clone id="ms"><meta_attributes id="ms-m">${options.join('')}</meta_attributes>${primitive('db')}</clone>
      ${primitive('vip')}`,
    constraints: `${scores.join('')}
      <rsc_colocation id="c" rsc="vip" with-rsc="ms" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="o" first="ms" first-action="promote" then="vip" then-action="start"/>`,
  };
}

/** Adds an independent service on the first node. */
export function withLoneService(scene: CrmScene): CrmScene {
  return {
    ...scene,
    groups: [...scene.groups, group('lone', 'service', scene.groups.length)],
    resources: `${scene.resources}${primitive('lone')}`,
    constraints: `${scene.constraints}<rsc_location id="lone-l" rsc="lone" node="${nodeNames[0]}" score="100"/>`,
  };
}

/** A virtual machine that migrates live when its node is stopped. */
export function movable(): CrmScene {
  const migrates = '<meta_attributes id="vm-m"><nvpair id="vm-a" name="allow-migrate" value="true"/></meta_attributes>';
  return {
    groups: [group('vm', 'service', 0), group('vip', 'address', 1)],
    orders: [],
    resources: `${primitive('vm').replace('/>', `>${migrates}</primitive>`)}${primitive('vip')}`,
    constraints: '',
  };
}

/** A node that a rename left in the CIB. It must block nothing. */
const formerNode = 'renamed';

/** Returns the CIB of a scene. `mark` makes each document unique. */
export function cibText({ resources, constraints }: CrmScene, hasFencing: boolean, mark = 'o'): string {
  const fencing = `<nvpair id="${mark}" name="stonith-enabled" value="${hasFencing}"/>`;
  return `<cib validate-with="pacemaker-3.9"><configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options">${fencing}</cluster_property_set></crm_config>
    <nodes>${[...nodeNames, formerNode].map((name) => `<node id="${name}" uname="${name}"/>`).join('')}</nodes>
    <resources>${resources}</resources><constraints>${constraints}</constraints></configuration></cib>\n`;
}

export function cibOf(scene: CrmScene, hasFencing: boolean) {
  const parsed = parseCib(cibText(scene, hasFencing));
  if (!parsed.ok) throw new Error(parsed.problem.code);
  return parsed.value.cib;
}

/** Returns the simulator's setup for a scene. */
export function filesOf(scene: CrmScene): Pick<Setup, 'groups' | 'orders' | 'stopOrder'> {
  const { orders } = scene;
  // As in the daemon, each configuration consists of new objects, also for the resources that it does not change.
  const groups = scene.groups.map((each) => ({
    ...each,
    resources: mapNonEmpty(each.resources, (one) => ({ ...one })),
  }));
  const names = new CallNames();
  const environment = { nowS: 0, md5: (text: string) => text, nameCall: (text: string) => names.name(text) };
  const { stopOrder = {} } = prepareConfiguration(cibOf(scene, false), '', nodeNames[0], environment).configuration;
  return { groups, orders, stopOrder };
}
