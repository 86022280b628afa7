/**
 * Chooses which instances of a promotable clone are promoted, after all its instances have been assigned to nodes.
 *
 * Each instance starts with the score that its agent has set (`crm_attribute --promotion`), plus the constraints on the
 * promoted role. An instance with a negative score is never promoted. For the others, the scores of the clone and of
 * colocated resources on that node are added, and the best are promoted, up to `promoted-max`.
 *
 * For example, the agent has set 10 on node1 and 5 on node2. With a location constraint of 100 for the promoted role on
 * node2, the scores are 10 and 105, and the instance on node2 is promoted.
 *
 * In a colocation, the dependent is placed relative to the primary. A primitive is untouchable if it is unmanaged, in
 * maintenance, or blocked by a failure.
 */

import { addScores, infinity } from '../../cib/values.ts';
import { agentPromotionScore } from '../cluster-state/promotion-score.ts';
import { sortedBy } from '../collections.ts';
import {
  type Assignment,
  type Clone,
  type ClusterState,
  type Group,
  type Node,
  type Primitive,
  promoted,
  type Reason,
  type Resource,
  started,
  stopped,
} from '../model.ts';
import { primitivesOf, untouchableReason } from '../resource-queries.ts';
import { isAboutPromotion } from './colocation-sets.ts';
import {
  type CloneContext,
  currentRoleOf,
  type PlacementState,
  primaryLocations,
  promotionRank,
} from './placement-state.ts';
import { restrictionOn } from './restrictions.ts';
import { addNodeScores, isEligible, type NodeScores } from './score-table.ts';

interface Candidate {
  readonly instance: Primitive | Group;
  readonly node: Node;
  readonly score: number;
}

/** Sets the role in the assignments of all instances. `cloneScores` are the clone's scores including its dependents. */
export function choosePromotions(state: PlacementState, context: CloneContext, cloneScores: NodeScores): void {
  const { clone } = context;
  const promotedByNode = new Map<Node, number>();
  let promotedCount = 0;
  for (const candidate of rankedCandidates(state, context, cloneScores)) {
    const { instance, node } = candidate;
    const promotedOnNode = promotedByNode.get(node) ?? 0;
    // `tickets.unpromoted` holds the resources that must not be promoted because a ticket is not granted.
    const obstacle =
      restrictionOn(state.tickets.unpromoted, clone) ??
      reasonNotToPromote(clone, candidate, promotedCount, promotedOnNode);
    const why = quorumObstacle(instance, state.cluster) ?? obstacle;
    assignRole(state, candidate, why);

    // An instance that only no-quorum-policy=demote keeps demoted still counts, so that no other is promoted instead.
    const isChosen = (state.cluster.options.noQuorumPolicy === 'demote' ? obstacle : why) === undefined;
    if (!isChosen && !isUntouchablyPromoted(instance)) continue;
    promotedByNode.set(node, promotedOnNode + 1);
    promotedCount += 1;
  }
}

/** Returns the instances that have a node, with their final promotion scores, best first. */
function rankedCandidates(state: PlacementState, context: CloneContext, cloneScores: NodeScores): Candidate[] {
  const initial = context.clone.instances.flatMap((instance): Candidate[] => {
    const node = state.assignments.get(primitivesOf(instance)[0]!)?.node;
    return node === undefined ? [] : [{ instance, node, score: instanceScore(state, context, instance, node) }];
  });
  const totals = nodeTotals(state, context.clone, cloneScores, initial);
  // Sorting by the initial score first lets that score decide between equal totals.
  const candidates = sortedBy(initial, ({ score }) => [-score]).map((candidate) =>
    candidate.score < 0 ? candidate : { ...candidate, score: totals[state.table.nodeIndexes.get(candidate.node)!]! },
  );
  // An instance that cannot be demoted comes first, because it uses up a promotion in any case. `promotionRank` then
  // prefers the higher score, an instance that is already promoted, and one without a failure.
  return sortedBy(candidates, ({ instance, score }) => [
    !isUntouchablyPromoted(instance),
    ...promotionRank(instance, score),
  ]);
}

/** Promotes the members of an instance, or leaves them unpromoted if `why` gives a reason. */
function assignRole(state: PlacementState, { instance, node, score }: Candidate, why: Reason | undefined): void {
  const assignment: Assignment = why === undefined ? { node, role: promoted } : { node, role: started, why };
  for (const primitive of primitivesOf(instance)) {
    state.promotionScores.set(primitive, score);
    const hasNode = state.assignments.get(primitive)?.node !== undefined;
    if (hasNode && untouchableReason(primitive) === undefined) state.assignments.set(primitive, assignment);
  }
}

/**
 * Without quorum, `no-quorum-policy=freeze` prevents new promotions, and `demote` keeps every running instance
 * unpromoted.
 */
function quorumObstacle(instance: Resource, { quorum, options }: ClusterState): Reason | undefined {
  if (quorum || primitivesOf(instance).every((primitive) => primitive.options.requires === 'nothing')) return undefined;
  const role = currentRoleOf(instance);
  const isFrozen = options.noQuorumPolicy === 'freeze' && role < promoted;
  const isDemoted = options.noQuorumPolicy === 'demote' && role > stopped;
  return isFrozen || isDemoted ? { rule: 'no-quorum' } : undefined;
}

function reasonNotToPromote(
  clone: Clone,
  { instance, score }: Candidate,
  promotedCount: number,
  promotedOnNode: number,
): Reason | undefined {
  // The target-role of one member applies to the whole group.
  if (primitivesOf(instance).some(({ options }) => (options.targetRole ?? promoted) < promoted))
    return { rule: 'target-role', by: clone.id, fields: { role: 'Unpromoted' } };
  if (score < 0) return { rule: 'promotion-score', fields: { score } };
  if (promotedCount >= clone.promotedMax) return { rule: 'promoted-max', by: clone.id };
  return promotedOnNode >= clone.promotedNodeMax ? { rule: 'promoted-node-max', by: clone.id } : undefined;
}

/** Returns whether the instance is promoted and cannot be demoted, because it is unmanaged or blocked. */
const isUntouchablyPromoted = (instance: Resource): boolean =>
  primitivesOf(instance).some(
    (primitive) => untouchableReason(primitive) !== undefined && currentRoleOf(primitive) === promoted,
  );

/**
 * Returns the agent's score plus the constraints on the promoted role. A failed promotion gives -INFINITY until a
 * cleanup.
 */
function instanceScore(
  state: PlacementState,
  { clone, primaries }: CloneContext,
  instance: Primitive | Group,
  node: Node,
): number {
  const members = primitivesOf(instance);
  if (members.some(({ active }) => active.some(({ failure }) => failure?.operation === 'promote'))) return -infinity;
  if (members.some(({ records }) => records.get(node)?.promotionFailed === true)) return -infinity;
  if (members.some((member) => state.assignments.get(member)?.node === undefined)) return -infinity;
  if (members.some(untouchableReason)) return isUntouchablyPromoted(instance) ? infinity : -infinity;

  // Without a score from the agent, only a constraint can make the instance promotable.
  let score = agentPromotionScore(instance, node) ?? -1;
  for (const entry of state.table.promotionEntriesOf(clone))
    if (entry.node === node) score = addScores(score, entry.score);

  for (const colocation of primaries.filter(isAboutPromotion)) {
    if (instance.kind === 'group' && colocation.dependentRole !== promoted) continue;
    // These are the indexes of the nodes that count as being with the primary, in the role that the colocation names.
    const primaryNodes = primaryLocations(state, colocation).flat();
    // A colocation of the unpromoted role counts for promotion with the opposite sign.
    const weight = colocation.dependentRole === promoted ? colocation.score : -colocation.score;
    // A whole clone that runs anywhere satisfies a mandatory colocation, unless a role is given or `interleave` is set.
    const isWithWholeClone =
      colocation.primary.kind === 'clone' && colocation.primaryRole === undefined && !clone.interleave;
    if (weight >= infinity && isWithWholeClone && primaryNodes.length > 0) continue;
    const isWithPrimary = primaryNodes.includes(state.table.nodeIndexes.get(node)!);
    if (isWithPrimary ? weight <= -infinity : weight >= infinity) return -infinity;
    if (isWithPrimary && instance.kind !== 'group') score = addScores(score, weight);
  }
  return score;
}

/**
 * Returns the total promotion score of each node: the clone's scores, those of the instances on the node, and the
 * weighted scores of the primaries and dependents of the promoted role.
 */
function nodeTotals(
  { table, colocations }: PlacementState,
  clone: Clone,
  cloneScores: NodeScores,
  candidates: readonly Candidate[],
): NodeScores {
  let totals = [...cloneScores];
  for (const { node, score } of candidates) {
    const nodeIndex = table.nodeIndexes.get(node)!;
    totals[nodeIndex] = addScores(totals[nodeIndex]!, Math.max(0, score));
  }
  for (const colocation of colocations.primariesOf(clone)) {
    if (colocation.dependentRole !== promoted) continue;
    const changed = addNodeScores(
      totals,
      colocations.weighted(colocation, colocations.currentScores(colocation.primary)),
    );
    // A primary's scores are left out if they would leave no available node for the promotion.
    if (table.withUnavailableBanned(changed).some(isEligible)) totals = changed;
  }
  const zeros = cloneScores.map(() => 0);
  for (const colocation of colocations.dependentsOf(clone)) {
    if (colocation.primaryRole !== promoted) continue;
    // Given zeros, `addColocated` returns only the weighted scores of the dependent and of those that depend on it.
    // Its last argument names the receiver of the scores, and ends the recursion in a cycle.
    const changed = addNodeScores(totals, colocations.addColocated(colocation, zeros, clone.instances[0] ?? clone));
    // A node on which the dependent cannot run becomes the last choice, but stays possible.
    totals = changed.map((score, nodeIndex) => (score < 0 ? Math.min(totals[nodeIndex]!, 1) : score));
  }
  return totals;
}
