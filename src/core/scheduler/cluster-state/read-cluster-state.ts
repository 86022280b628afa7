/** Layer 1: what is configured and what is so. */
import type { Cib } from '../../cib/model.ts';
import type { ClusterState, Environment, Node, Primitive, Resource, TicketDependency } from '../model.ts';
import { stopped } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import { sortedBy } from './attribute-sets.ts';
import { CibReader, type Mutable } from './cib-reader.ts';
import { readConstraints } from './constraints.ts';
import { readNodes, unavailableReason } from './nodes.ts';
import { agentPromotionScore } from './promotion-score.ts';
import { ResourceTreeReader } from './resources.ts';
import { upgradeOldOptions } from './upgrade.ts';

export function readClusterState(written: Cib, environment: Environment): ClusterState {
  const cib = upgradeOldOptions(written);
  const cibReader = new CibReader(cib, environment);
  const { options } = cibReader;
  const nodes = readNodes(cibReader);
  const tree = new ResourceTreeReader(cibReader, nodes).read();
  const constraints = readConstraints(cibReader, nodes, tree.resourceById);
  loseTickets(constraints.tickets);
  for (const node of nodes) {
    const closed = unavailableReason(node);
    if (closed !== undefined) node.unavailable = closed;
  }
  const hasDevice = tree.primitives.some(({ fenceDevice }) => fenceDevice);
  const canFence = options.fencing && (hasDevice || options.haveWatchdog);
  // Fencing is wanted and impossible: whatever is done now could be done twice.
  const isDefenceless = options.fencing && !canFence;
  const surplus = tree.resources.flatMap((each) => surplusOf(each, { options, ...constraints }, isDefenceless));
  for (const primitive of tree.primitives) settle(primitive, nodes, isDefenceless && !surplus.includes(primitive));
  const quorum = /^(1|true|yes|y|on)$/i.test(cib.attributes['have-quorum'] ?? '1');
  return {
    cib,
    environment,
    options,
    quorum,
    nodes,
    ...tree,
    ...constraints,
    canFence,
    warnings: cibReader.warnings,
    ...(cibReader.recheckAtS === undefined ? {} : { recheckAtS: cibReader.recheckAtS }),
  };
}

/**
 * Another site may be about to start what a lost ticket is for: whoever runs it here is made sure to stop, or it is left as it
 * is, whatever else is wanted.
 */
function loseTickets(tickets: readonly TicketDependency[]): void {
  for (const { ticket, resource, role = stopped, granted, onLoss } of tickets) {
    if (granted) continue;
    const why = { rule: 'ticket', by: ticket };
    for (const primitive of primitivesOf(resource) as readonly Mutable<Primitive>[])
      for (const { node, role: present } of primitive.active)
        if (onLoss === 'fence' && present >= role) Object.assign(node, { fence: node.fence ?? why, unclean: true });
        else if (onLoss === 'freeze' && present >= role) primitive.options = { ...primitive.options, unmanaged: why };
  }
}

/**
 * Instances that are more than a clone may have, if it is anonymous or to have none: a second one on a node, one that does not
 * run, then the last; where nothing is seated for want of a fence device, the least well off.
 */
function surplusOf(
  clone: Resource,
  cluster: Pick<ClusterState, 'options' | 'locations'>,
  isDefenceless: boolean,
): Primitive[] {
  if (clone.kind !== 'clone' || (clone.unique && clone.max > 0) || clone.instances.length <= clone.max) return [];
  const homes = new Map(clone.instances.map((each) => [each, primitivesOf(each).flatMap(({ active }) => active)[0]]));
  const rows = cluster.locations.filter(({ resource }) => resource === clone);
  const isUnwanted = (node: Node): boolean =>
    node.health < 0 ||
    node.leaving ||
    !(cluster.options.symmetric || rows.some(({ scores }) => scores.has(node))) ||
    primitivesOf(clone).some((each) => each.records.get(node)?.refused || hasFailedTooOften(each, node)) ||
    rows.some(({ scores, discovery }) => (scores.has(node) ? scores.get(node)! < 0 : discovery === 'exclusive'));
  const order = sortedBy(clone.instances, (instance) => {
    const home = homes.get(instance);
    const isSecond = [...homes.values()].find((each) => each?.node === home?.node) !== home;
    const isIdle = !home && !primitivesOf(instance).some(({ pending }) => pending);
    if (!home || !isDefenceless || isUnwanted(home.node)) return [isSecond, isIdle, !!home && isDefenceless, 0, 0, 0];
    const fit = home.node.unavailable ? 0 : Math.max(0, agentPromotionScore(instance, home.node) ?? 0);
    return [isSecond, isIdle, 0, -fit, !!home.node.unavailable, !!home.failure];
  });
  Object.assign(clone, { instances: order });
  return order.slice(clone.max).flatMap(primitivesOf);
}

const hasFailedTooOften = ({ failures, options: { migrationThreshold: limit } }: Primitive, node: Node): boolean =>
  limit > 0 && (failures.get(node)?.failCount ?? 0) >= limit;

/** What can be said of a resource only when all nodes and resources are known. */
function settle(primitive: Mutable<Primitive>, nodes: readonly Node[], isFrozen: boolean): void {
  const { active, options } = primitive;
  const isOn = (node: Node): boolean => active.some((each) => each.node === node && !each.migrating?.arrived);
  const resting = nodes.find((node) => node.maintenance && isOn(node));
  if (options.unmanaged === undefined && resting !== undefined)
    primitive.options = { ...options, maintenance: true, unmanaged: { rule: 'node-maintenance', by: resting.name } };
  else if (options.unmanaged === undefined && isFrozen)
    primitive.options = { ...options, unmanaged: { rule: 'no-fence-device' } };
  // A node that is fenced has not been shut down, and nothing waits for it.
  if (active.some(({ node }) => node.fence !== undefined)) delete primitive.lockedTo;
}
