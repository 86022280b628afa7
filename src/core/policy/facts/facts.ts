/** Layer 1: what is configured and what is so. */
import type { Cib } from '../../cib/model.ts';
import type { Environment, Facts, Group, Node, Primitive, Resource, TicketDemand } from '../model.ts';
import { primitivesOf, stopped } from '../model.ts';
import { readConstraints } from './constraints.ts';
import { closedBecause, readNodes } from './nodes.ts';
import { type Draft, Reading } from './reading.ts';
import { TreeReader } from './resources.ts';
import { carriedOver } from './upgrade.ts';

export function readFacts(written: Cib, environment: Environment): Facts {
  const cib = carriedOver(written);
  const reading = new Reading(cib, environment);
  const { options } = reading;
  const nodes = readNodes(reading);
  const tree = new TreeReader(reading, nodes).read();
  const constraints = readConstraints(reading, nodes, tree.resourceById);
  loseTickets(constraints.tickets);
  for (const node of nodes) {
    const closed = closedBecause(node);
    if (closed !== undefined) node.closed = closed;
  }
  const hasDevice = tree.primitives.some(({ fenceDevice }) => fenceDevice);
  const canFence = options.fencing && (hasDevice || options.haveWatchdog);
  // Fencing is wanted and impossible: whatever is done now could be done twice.
  const isDefenceless = options.fencing && !canFence;
  const surplus = isDefenceless ? tree.resources.flatMap(surplusOf) : [];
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
    warnings: reading.warnings,
    ...(reading.recheckAtS === undefined ? {} : { recheckAtS: reading.recheckAtS }),
  };
}

/**
 * Another site may be about to start what a lost ticket is for: whoever runs it here is made sure to stop, or it is left as it
 * is, whatever else is wanted.
 */
function loseTickets(tickets: readonly TicketDemand[]): void {
  for (const { ticket, resource, rung = stopped, granted, onLoss } of tickets) {
    if (granted) continue;
    const why = { rule: 'ticket', by: ticket };
    for (const primitive of primitivesOf(resource) as readonly Draft<Primitive>[])
      for (const { node, rung: present } of primitive.active)
        if (onLoss === 'fence' && present >= rung) Object.assign(node, { fence: node.fence ?? why, unclean: true });
        else if (onLoss === 'freeze' && present >= rung) primitive.options = { ...primitive.options, unmanaged: why };
  }
}

/** Instances that are more than a clone may have, if it is anonymous or to have none: the least well off, of equals the last. */
function surplusOf(resource: Resource): readonly Primitive[] {
  if (resource.kind !== 'clone' || (resource.unique && resource.max > 0)) return [];
  const trouble = (instance: Resource): number => {
    const active = primitivesOf(instance).flatMap((each) => each.active);
    if (active.some(({ node }) => node.closed !== undefined || node.health < 0)) return 2;
    return Number(active.some(({ failure }) => failure !== undefined));
  };
  (resource.instances as (Primitive | Group)[]).sort((one, other) => trouble(one) - trouble(other));
  return resource.instances.slice(resource.max).flatMap(primitivesOf);
}

/** What can be said of a resource only when all nodes and resources are known. */
function settle(primitive: Draft<Primitive>, nodes: readonly Node[], isFrozen: boolean): void {
  const { active, options } = primitive;
  const resting = nodes.find((node) => node.maintenance && active.some((each) => each.node === node));
  if (options.unmanaged === undefined && resting !== undefined)
    primitive.options = { ...options, maintenance: true, unmanaged: { rule: 'node-maintenance', by: resting.name } };
  else if (options.unmanaged === undefined && isFrozen)
    primitive.options = { ...options, unmanaged: { rule: 'no-fence-device' } };
  // A node that is fenced has not been shut down, and nothing waits for it.
  if (active.some(({ node }) => node.fence !== undefined)) delete primitive.lockedTo;
}
