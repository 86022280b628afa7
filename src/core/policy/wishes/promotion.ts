/** Which instances of a promotable clone are promoted. */
import { addScores, infinity } from '../../cib/values.ts';
import { optional } from '../facts/reading.ts';
import type { Clone, Group, Node, Primitive, Reason, Resource, Seat } from '../model.ts';
import { primitivesOf, promoted, started } from '../model.ts';
import { type Points, ranked } from './board.ts';
import { isAboutPromotion } from './parties.ts';
import type { Table } from './place.ts';
import { fitness, ruled } from './wishes.ts';

interface Candidate {
  readonly instance: Primitive | Group;
  readonly node: Node;
  readonly score: number;
}

/** The highest promotion score first, then whoever is promoted already, then who has not failed. */
export const promotionRank = (instance: Resource, score?: number): number[] =>
  score === undefined ? [0, 0, 0] : [-score, -rungOf(instance), Number(hasFailed(instance))];

/** As many as may be, by their rank; nobody whose score is negative. */
export function promote(clone: Clone, wanted: Points, table: Table): void {
  const candidates = clone.instances.flatMap((instance): Candidate[] => {
    const node = table.seats.get(primitivesOf(instance)[0]!)?.node;
    return node === undefined ? [] : [{ instance, node, score: scoreOf(clone, instance, node, wanted, table) }];
  });
  const byNode = new Map<Node, number>();
  // Those that nobody may touch are promoted already.
  let count = candidates.filter(({ instance }) => isUntouched(instance) && rungOf(instance) === promoted).length;
  for (const candidate of ranked(candidates, ({ instance, score }) => promotionRank(instance, score))) {
    const { instance, node, score } = candidate;
    for (const primitive of primitivesOf(instance)) table.promotionScores.set(primitive, score);
    if (isUntouched(instance)) continue;
    const there = byNode.get(node) ?? 0;
    const why =
      ruled(table.tickets.unpromoted, clone) ??
      quorumKeepsDown(instance, table) ??
      reasonAgainst(clone, candidate, count, there);
    const seat: Seat = { node, rung: why === undefined ? promoted : started, ...optional('why', why) };
    for (const primitive of primitivesOf(instance))
      if (table.seats.get(primitive)?.node !== undefined) table.seats.set(primitive, seat);
    if (why !== undefined) continue;
    byNode.set(node, there + 1);
    count += 1;
  }
}

/** Without quorum nobody rises under `freeze`, and whoever runs goes down under `demote`. */
function quorumKeepsDown(instance: Resource, { facts: { quorum, options } }: Table): Reason | undefined {
  if (quorum || primitivesOf(instance).every(({ options: { requires } }) => requires === 'nothing')) return undefined;
  const rung = rungOf(instance);
  const isDown = options.noQuorumPolicy === 'freeze' ? rung < promoted : rung > 0;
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

const isUntouched = (instance: Resource): boolean =>
  primitivesOf(instance).some(({ options, blocked }) => options.unmanaged !== undefined || blocked !== undefined);

export const hasFailed = (instance: Resource): boolean =>
  primitivesOf(instance).some(({ active }) => active.some(({ failure }) => failure !== undefined));

const rungOf = (instance: Resource): number =>
  Math.max(0, ...primitivesOf(instance).map(({ active }) => active[0]?.rung ?? 0));

/**
 * The agent's word, what constraints say about the role, and then, if that is not negative, what speaks for the place of the
 * clone and for those that want to be with the promoted one. What could not be promoted is not until somebody cleans up.
 */
function scoreOf(clone: Clone, instance: Primitive | Group, node: Node, wanted: Points, table: Table): number {
  const { board, parties } = table;
  const place = board.nodes.indexOf(node);
  if (primitivesOf(instance).some(({ active }) => active.some(({ failure }) => failure?.operation === 'promote')))
    return -infinity;
  let score = fitnessOf(instance, node) ?? -1;
  const hasSpoken = score >= 0;
  for (const wish of board.notesOf(clone)) if (wish.where === node) score = addScores(score, wish.points);
  for (const tie of parties.leadersOf(clone)) {
    if (!isAboutPromotion(tie)) continue;
    const isNear = table.placesOf(tie).flat().includes(place);
    const isForPromoted = tie.dependentRung === promoted;
    const pull = isForPromoted ? tie.points : -tie.points;
    // A clone may be anywhere: being with it is a matter of more or less, unless a role of it is meant.
    if (pull >= infinity && (tie.primary.kind !== 'clone' || tie.primaryRung !== undefined))
      score = isNear ? addScores(score, infinity) : -infinity;
    // Whoever would be with another goes where that one wants to be, whoever avoids it looks where it is.
    else if (isForPromoted && pull > 0)
      score = addScores(score, hasSpoken ? parties.handedUp(tie, board.of(tie.primary))[place]! : 0);
    else if (isNear && (tie.points < 0 || pull <= -infinity)) score = addScores(score, pull);
  }
  if (score < 0) return score;
  score = addScores(score, wanted[place]!);
  const nothing = wanted.map(() => 0);
  for (const tie of parties.followersOf(clone)) {
    if (tie.primaryRung !== promoted) continue;
    const heard = parties.heard(tie, nothing, [instance]);
    const changed = addScores(score, heard[place]!);
    // Whoever cannot come along makes it the last choice, not an impossible one.
    score = changed < 0 ? Math.min(score, 1) : changed;
  }
  return score;
}

/** Of a group the members' scores are added up, as plain numbers. */
export function fitnessOf(instance: Resource, node: Node): number | undefined {
  const scores = primitivesOf(instance).flatMap((primitive) => fitness(primitive, node) ?? []);
  return scores.length === 0 ? undefined : scores.reduce((sum, score) => sum + score);
}
