/** What speaks for and against each node before anybody is seated: one rule after the other, each leaving its rows. */
import { addScores, infinity } from '../../cib/values.ts';
import { append } from '../cluster-state/attribute-sets.ts';
import { noCarrierOf } from '../cluster-state/carrier.ts';
import { agentPromotionScore } from '../cluster-state/promotion-score.ts';
import type { ClusterState, Node, Primitive, Reason, Resource } from '../model.ts';
import { promoted, stopped } from '../model.ts';
import { enclosingClone } from '../report/state-tables.ts';
import { primitivesOf, withParents } from '../resource-queries.ts';
import { addNodeScores, isEligible, ScoreTable } from './score-table.ts';

export function collectBaseScores(cluster: ClusterState): ScoreTable {
  const board = new ScoreTable(cluster.nodes);
  const open = locationWishes(cluster, board);
  const counts = failCounts(cluster.primitives);
  for (const primitive of cluster.primitives) {
    stickiness(primitive, board);
    failures(primitive, counts, board);
    const { lockedTo } = primitive;
    for (const [place, node] of cluster.nodes.entries()) {
      if (lockedTo !== undefined && lockedTo !== node)
        board.ban(primitive, place, { rule: 'shutdown-lock', by: lockedTo.name });
      if (noCarrierOf(primitive, node) === 'avoided' && primitive.options.unmanaged === undefined)
        board.ban(primitive, place, { rule: 'no-carrier', by: node.name });
    }
  }
  for (const resource of cluster.resources)
    for (const [place, node] of cluster.nodes.entries()) {
      const health = resource.options.allowUnhealthy ? Math.max(0, node.health) : node.health;
      board.add(resource, place, health, { rule: 'health', by: node.name });
      // Points for health open a node as well.
      if (cluster.options.symmetric || health !== 0) continue;
      for (const each of resource.kind === 'clone' ? [resource, ...primitivesOf(resource)] : primitivesOf(resource))
        if (!isOpen(open, each, node)) board.ban(each, place, { rule: 'opt-in' });
    }
  for (const primitive of cluster.primitives) promotionWishes(primitive, board);
  return board;
}

type Nodes = ReadonlyMap<Resource, readonly Node[]>;

/** @returns which nodes locations have opened for a resource, for a cluster where nothing may run anywhere by itself. */
function locationWishes(cluster: ClusterState, board: ScoreTable): Nodes {
  const open = new Map<Resource, Node[]>();
  const exclusive = new Map<Resource, Node[]>();
  for (const { id, resource, promotedOnly, scores: points, discovery } of cluster.locations) {
    if (discovery === 'exclusive' && resource.parent?.kind !== 'group') append(exclusive, resource, ...points.keys());
    if (!promotedOnly) append(open, resource, ...points.keys());
    for (const [node, amount] of points) {
      const why: Reason = { rule: 'location', by: id };
      if (promotedOnly) board.addForPromotion(resource, board.nodeIndexes.get(node)!, amount, why);
      else board.add(resource, board.nodeIndexes.get(node)!, amount, why);
    }
  }
  for (const [resource, nodes] of exclusive)
    for (const [node, place] of board.nodeIndexes)
      for (const each of resource.kind === 'group' ? [resource, ...resource.members] : [resource])
        if (!nodes.includes(node)) board.ban(each, place, { rule: 'discovery' });
  return open;
}

const isOpen = (open: Nodes, resource: Resource, node: Node): boolean =>
  withParents(resource).some((each) => open.get(each)?.includes(node));

/** It would rather stay where it runs, and what nobody may touch does stay; but nobody is placed where a stop has failed. */
function stickiness(primitive: Primitive, board: ScoreTable): void {
  const { active, options, blocked } = primitive;
  const untouched = options.unmanaged ?? blocked;
  for (const { node, failure } of active) {
    const place = board.nodeIndexes.get(node)!;
    if (failure?.operation === 'stop' && failure.onFail !== 'restart-container')
      board.ban(primitive, place, { rule: 'failure', fields: { operation: failure.operation, code: failure.code } });
    else if (untouched !== undefined && !['multiple-active', 'ticket'].includes(untouched.rule))
      board.add(primitive, place, infinity, untouched);
  }
  const settled = active.filter(({ migrating }) => migrating?.arrived !== true);
  if (untouched === undefined && settled.length === 1)
    board.add(primitive, board.nodeIndexes.get(settled[0]!.node)!, Math.max(0, options.stickiness), {
      rule: 'stickiness',
    });
}

/** Where its agent has found it fit for promotion it would like to be, if it may. Of groups this counts only for the promotion. */
function promotionWishes(primitive: Primitive, board: ScoreTable): void {
  if (primitive.parent?.kind !== 'clone') return;
  for (const [place, node] of board.nodes.entries()) {
    const points = agentPromotionScore(primitive, node) ?? 0;
    if (points > 0 && isEligible(addNodeScores(board.totalsOf(primitive.parent), board.totalsOf(primitive))[place]!))
      board.add(primitive, place, points, { rule: 'promotion-score', by: node.name });
  }
}

type Counts = ReadonlyMap<string, ReadonlyMap<Node, number>>;

/** Failures by resource and node. Those inside a container count for the container too. */
function failCounts(primitives: readonly Primitive[]): Counts {
  const counts = new Map<string, Map<Node, number>>();
  for (const { id, options, failures } of primitives)
    for (const [node, { failCount }] of failures)
      for (const name of new Set([id, options.meta.get('container') ?? id])) {
        const known = counts.get(name) ?? new Map<Node, number>();
        counts.set(name, known.set(node, addScores(known.get(node) ?? 0, failCount)));
      }
  return counts;
}

/** Too many failures, or one that no second attempt can mend, keep it off a node: an anonymous clone as a whole. */
function failures(primitive: Primitive, counts: Counts, board: ScoreTable): void {
  const { nodes, nodeIndexes: places } = board;
  const { migrationThreshold: limit } = primitive.options;
  const clone = enclosingClone(primitive);
  const keepOff = (place: number, why: Reason): void => {
    if (clone?.unique === false) board.ban(clone, place, why);
    board.ban(primitive, place, why);
  };
  for (const [node, count] of counts.get(primitive.id) ?? [])
    if (limit > 0 && count >= limit && !primitive.failureIgnored)
      keepOff(places.get(node)!, { rule: 'failures', by: primitive.name, fields: { node: node.name, count, limit } });
  const halted = haltOf(primitive);
  if (halted !== undefined) for (const place of nodes.keys()) keepOff(place, halted);
  for (const { refused } of primitive.records.values()) {
    if (refused === undefined) continue;
    for (const [place, { name: node }] of nodes.entries())
      if (refused.where === 'anywhere' || refused.why.fields?.['node'] === node) keepOff(place, refused.why);
  }
}

/** What has happened to it, such that it is to run nowhere until somebody has looked. */
function haltOf({ active, options, halted }: Primitive): Reason | undefined {
  const homes = active.filter(({ migrating }) => migrating?.arrived !== true);
  return homes.length > 1 && options.multipleActive === 'stop_only' ? { rule: 'multiple-active' } : halted;
}

/** What lost tickets mean for a resource and all that is inside it. */
export type TicketRulings = ReturnType<typeof ticketRulings>;

/** Without its ticket a resource stops, or is only not promoted where the ticket is for that. In standby nothing else counts. */
export function ticketRulings({ tickets }: ClusterState) {
  const rulings = { stopped: new Map<Resource, Reason>(), unpromoted: new Map<Resource, Reason>() };
  for (const { ticket, resource, role, granted, standby, onLoss } of tickets) {
    if (granted && !standby) continue;
    const why: Reason = { rule: standby ? 'ticket-standby' : 'ticket', by: ticket };
    // What is frozen and runs is left alone, and nobody starts or promotes it either.
    (role !== promoted || onLoss === 'stop' ? rulings.stopped : rulings.unpromoted).set(resource, why);
  }
  return rulings;
}

/** What is ruled about a resource or what is around it. */
export const ruled = (rulings: ReadonlyMap<Resource, Reason>, resource: Resource): Reason | undefined =>
  rulings.size === 0 ? undefined : rulings.get(withParents(resource).find((each) => rulings.has(each)) ?? resource);

/** Why it is not to run at all, wherever. */
export function forbidden(primitive: Primitive, cluster: ClusterState): Reason | undefined {
  const { removed, options } = primitive;
  if (removed) return cluster.options.stopRemovedResources ? { rule: 'removed' } : undefined;
  if (options.targetRole === stopped) return { rule: 'target-role', by: primitive.name, fields: { role: 'Stopped' } };
  return cluster.options.stopAll ? { rule: 'stop-all' } : haltOf(primitive);
}
