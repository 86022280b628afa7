/** Which instances of a promotable clone are promoted. */
import { addScores, infinity } from '../../cib/values.ts';
import { sortedBy } from '../cluster-state/attribute-sets.ts';
import { optional } from '../cluster-state/cib-reader.ts';
import { agentPromotionScore } from '../cluster-state/promotion-score.ts';
import type { Assignment, Clone, Group, Node, Primitive, Reason, Resource } from '../model.ts';
import { promoted, started } from '../model.ts';
import { hasFailed } from '../report/state-tables.ts';
import { primitivesOf, untouchableReason } from '../resource-queries.ts';
import type { Offer, Table } from './assign.ts';
import { ruled } from './base-scores.ts';
import { isAboutPromotion } from './colocation-sets.ts';
import { addNodeScores, isEligible, type NodeScores } from './score-table.ts';

interface Candidate {
  readonly instance: Primitive | Group;
  readonly node: Node;
  readonly score: number;
}

/** The highest promotion score first, then whoever is promoted already, then who has not failed. */
export const promotionRank = (instance: Resource, score?: number): number[] =>
  score === undefined ? [0, 0, 0] : [-score, -rungOf(instance), Number(hasFailed(instance))];

/** As many as may be, by their rank; nobody whose score is negative. */
export function promote(offer: Offer, wanted: NodeScores, table: Table): void {
  const { clone } = offer;
  const words = clone.instances.flatMap((instance): Candidate[] => {
    const node = table.seats.get(primitivesOf(instance)[0]!)?.node;
    return node === undefined ? [] : [{ instance, node, score: wordFor(offer, instance, node, table) }];
  });
  const points = standings(clone, wanted, words, table);
  // Of equal sums the better word comes first.
  const candidates = sortedBy(words, ({ score }) => [-score]).map((each) =>
    each.score < 0 ? each : { ...each, score: points[table.board.nodeIndexes.get(each.node)!]! },
  );
  const byNode = new Map<Node, number>();
  let count = 0;
  const rank = ({ instance, score }: Candidate) => [!isLeftPromoted(instance), ...promotionRank(instance, score)];
  for (const candidate of sortedBy(candidates, rank)) {
    const { instance, node, score } = candidate;
    const there = byNode.get(node) ?? 0;
    const against = ruled(table.tickets.unpromoted, clone) ?? reasonAgainst(clone, candidate, count, there);
    const why = quorumKeepsDown(instance, table) ?? against;
    const assignment: Assignment = { node, role: why === undefined ? promoted : started, ...optional('why', why) };
    for (const primitive of primitivesOf(instance)) {
      table.promotionScores.set(primitive, score);
      if (table.seats.get(primitive)?.node !== undefined && !untouchableReason(primitive))
        table.seats.set(primitive, assignment);
    }
    // Who is demoted for want of quorum leaves its role to nobody.
    if ((table.facts.options.noQuorumPolicy === 'demote' ? against : why) && !isLeftPromoted(instance)) continue;
    byNode.set(node, there + 1);
    count += 1;
  }
}

/** Without quorum nobody rises under `freeze`, and whoever runs goes down under `demote`. */
function quorumKeepsDown(instance: Resource, { facts: { quorum, options } }: Table): Reason | undefined {
  if (quorum || primitivesOf(instance).every(({ options: { requires } }) => requires === 'nothing')) return undefined;
  const role = rungOf(instance);
  const isDown = options.noQuorumPolicy === 'freeze' ? role < promoted : role > 0;
  return isDown && ['freeze', 'demote'].includes(options.noQuorumPolicy) ? { rule: 'no-quorum' } : undefined;
}

function reasonAgainst(clone: Clone, { instance, score }: Candidate, count: number, there: number): Reason | undefined {
  // What one member of a group may not, none does.
  if (primitivesOf(instance).some(({ options }) => (options.targetRole ?? promoted) < promoted))
    return { rule: 'target-role', by: clone.id, fields: { role: 'Unpromoted' } };
  if (score < 0) return { rule: 'promotion-score', fields: { score } };
  if (count >= clone.promotedMax) return { rule: 'promoted-max', by: clone.id };
  return there >= clone.promotedNodeMax ? { rule: 'promoted-node-max', by: clone.id } : undefined;
}

const isLeftPromoted = (instance: Resource): boolean =>
  primitivesOf(instance).some((each) => untouchableReason(each) && rungOf(each) === promoted);

const rungOf = (instance: Resource): number =>
  Math.max(0, ...primitivesOf(instance).map(({ active }) => active[0]?.role ?? 0));

/** The agent's word, and what constraints say about the role. What could not be promoted is not until somebody cleans up. */
function wordFor({ clone, ties }: Offer, instance: Primitive | Group, node: Node, table: Table): number {
  const { board, seats: assignments } = table;
  const members = primitivesOf(instance);
  if (members.some(({ active }) => active.some(({ failure }) => failure?.operation === 'promote'))) return -infinity;
  if (members.some((each) => assignments.get(each)?.node === undefined)) return -infinity;
  if (members.some(untouchableReason)) return isLeftPromoted(instance) ? infinity : -infinity;
  let score = agentPromotionScore(instance, node) ?? -1;
  for (const wish of board.promotionEntriesOf(clone)) if (wish.node === node) score = addScores(score, wish.score);
  for (const colocation of ties.filter(isAboutPromotion)) {
    if (instance.kind === 'group' && colocation.dependentRole !== promoted) continue;
    const near = table.placesOf(colocation).flat();
    const pull = colocation.dependentRole === promoted ? colocation.score : -colocation.score;
    // A clone may be anywhere: being with it is a matter of more or less, unless a role or an instance of it is meant.
    const isLoose = colocation.primary.kind === 'clone' && colocation.primaryRole === undefined && !clone.interleave;
    if (pull >= infinity && isLoose && near.length > 0) continue;
    const isNear = near.includes(board.nodeIndexes.get(node)!);
    if (isNear ? pull <= -infinity : pull >= infinity) return -infinity;
    if (isNear && instance.kind !== 'group') score = addScores(score, pull);
  }
  return score;
}

/**
 * For each node: what speaks for the clone and for promoting an instance there, with what those want that the promoted one is to
 * be with, and those that want to be with it.
 */
function standings(
  clone: Clone,
  wanted: NodeScores,
  words: readonly Candidate[],
  { board, parties }: Table,
): NodeScores {
  let points = [...wanted];
  for (const { node, score } of words) {
    const place = board.nodeIndexes.get(node)!;
    points[place] = addScores(points[place]!, Math.max(0, score));
  }
  for (const colocation of parties.leadersOf(clone)) {
    const changed = addNodeScores(points, parties.handedUp(colocation, parties.prospect(colocation.primary)));
    if (colocation.dependentRole === promoted && board.withUnavailableBanned(changed).some(isEligible))
      points = changed;
  }
  const nothing = wanted.map(() => 0);
  for (const colocation of parties.dependentsOf(clone)) {
    if (colocation.primaryRole !== promoted) continue;
    const changed = addNodeScores(points, parties.heard(colocation, nothing, clone.instances.slice(0, 1)));
    // Whoever cannot come along makes it the last choice, not an impossible one.
    points = changed.map((each, place) => (each < 0 ? Math.min(points[place]!, 1) : each));
  }
  return points;
}
