/**
 * Scores the nodes for one primitive whose primaries have been assigned, and picks the best node. `assign.ts` calls it
 * once for each primitive. The scores are built up in this order:
 *
 * 1. the primitive's own scores, and those of its clone;
 * 2. the nodes of its primaries;
 * 3. the preferences of its dependents;
 * 4. node capacity.
 *
 * For example, `web` has 100 on node1, and `colocation c 200: web db` with `db` on node2. It scores 100 and 200, and
 * gets node2.
 *
 * In a colocation, the dependent is placed relative to the primary. A node is eligible if its score is not negative. A
 * `CloneContext` holds the scores and colocations that a clone passes down to its instances.
 */

import { addScores, infinity } from '../../cib/values.ts';
import { sortedBy } from '../collections.ts';
import type { Colocation, Node, Primitive, Reason } from '../model.ts';
import { colocatedUnassigned } from './capacity.ts';
import { type CloneContext, isApplicable, type PlacementState, primaryLocations } from './placement-state.ts';
import { addNodeScores, isEligible, type NodeScores } from './score-table.ts';

export interface NodeEvaluation {
  readonly scores: NodeScores;
  /** The node that placement by utilization prefers if the scores are equal. */
  readonly preferredIndex: number | undefined;
  /** The scores that primaries and capacity have contributed. The caller records them if it assigns the primitive. */
  readonly contributions: readonly Contribution[];
}

interface Contribution {
  readonly nodeIndex: number;
  readonly score: number;
  readonly why: Reason;
}

export const colocationReason = ({ id, primary }: Colocation): Reason => ({
  rule: 'colocation',
  by: id,
  fields: { with: primary.id },
});

/** Computes the scores of `primitive` on all nodes, without recording anything. */
export function evaluateNodes(state: PlacementState, primitive: Primitive, context?: CloneContext): NodeEvaluation {
  const { colocations, cluster } = state;
  const ownScores = state.table.withUnavailableBanned(colocations.ownScores(primitive));
  const scores = context === undefined ? ownScores : withCloneScores(ownScores, context);

  // A colocation is applicable once its primary has been assigned, unless it concerns only promotion.
  const contributions = [...colocations.primariesOf(primitive), ...(context?.primaries ?? [])]
    .filter((colocation) => isApplicable(state, colocation))
    .flatMap((colocation) => applyColocation(state, colocation, scores, primitive));

  const withDependents = colocations.withDependents(primitive, scores, context?.dependents);

  // The primitive should fit together with its mandatory dependents. `full` lists the nodes without enough capacity,
  // and `first` is the emptiest node if none can take them all.
  // `colocatedUnassigned` returns the primitive and those of its mandatory dependents that are still unassigned.
  const fit = state.capacity?.check(colocatedUnassigned(primitive, colocations, state.assignments), withDependents);
  const fullNodes = fit?.full ?? [];
  for (const nodeIndex of fullNodes)
    contributions.push({ nodeIndex, score: -infinity, why: { rule: 'capacity', by: cluster.nodes[nodeIndex]!.name } });
  return {
    scores: withDependents.map((score, nodeIndex) => (fullNodes.includes(nodeIndex) ? -infinity : score)),
    preferredIndex: fit?.first,
    contributions,
  };
}

function membersAfter(member: Primitive): readonly Primitive[] {
  const { parent } = member;
  return parent?.kind === 'group' ? parent.members.slice(parent.members.indexOf(member) + 1) : [];
}

const withCloneScores = (scores: NodeScores, context: CloneContext): NodeScores =>
  addNodeScores(scores, context.scores).map((score, nodeIndex) => (context.isExcluded(nodeIndex) ? -infinity : score));

/**
 * Changes the dependent's `scores` in place, according to where the primary of `colocation` is assigned. Returns the
 * changes.
 *
 * @param member - the dependent, if the members that follow it in its group count too.
 */
export function applyColocation(
  state: PlacementState,
  colocation: Colocation,
  scores: NodeScores,
  member?: Primitive,
): Contribution[] {
  const why = colocationReason(colocation);
  const allNodes = [...scores.keys()];
  const isPreference = Math.abs(colocation.score) < infinity;
  const laterMembers = isPreference && member !== undefined ? membersAfter(member) : [];
  const hasNodeForGroup = (tried: NodeScores): boolean =>
    allNodes.some(
      (nodeIndex) =>
        isEligible(tried[nodeIndex]!) &&
        laterMembers.every((later) => isEligible(state.table.totalsOf(later)[nodeIndex]!)),
    );

  const contributions: Contribution[] = [];
  for (const { nodeIndexes, score } of colocationEffects(state, colocation, allNodes)) {
    const changed = scores.map((before, nodeIndex) =>
      nodeIndexes.includes(nodeIndex) ? addScores(before, score) : before,
    );
    // A preference is dropped if it would keep the dependent, or the rest of its group, from running.
    const preventsRunning = !changed.some(isEligible) || (hasNodeForGroup(scores) && !hasNodeForGroup(changed));
    if (isPreference && preventsRunning) continue;
    scores.splice(0, scores.length, ...changed);
    contributions.push(...nodeIndexes.map((nodeIndex) => ({ nodeIndex, score, why })));
  }
  return contributions;
}

/**
 * Returns the scores that a colocation adds, and on which nodes. A mandatory colocation bans the nodes without the
 * primary. Any other adds its score where each instance of the primary is. For an instance that runs nowhere, a
 * positive score is subtracted on all nodes.
 */
function colocationEffects(
  state: PlacementState,
  colocation: Colocation,
  allNodes: readonly number[],
): { readonly nodeIndexes: readonly number[]; readonly score: number }[] {
  const locations = primaryLocations(state, colocation);
  const penalty = Math.min(0, -colocation.score);
  if (colocation.score >= infinity) {
    const withoutPrimary = allNodes.filter((nodeIndex) => !locations.some((location) => location.includes(nodeIndex)));
    return [{ nodeIndexes: withoutPrimary, score: penalty }];
  }
  return locations.map((location) =>
    location.length === 0
      ? { nodeIndexes: allNodes, score: penalty }
      : { nodeIndexes: location, score: colocation.score },
  );
}

/**
 * Returns the index of the node with the highest score, or undefined if no node is eligible. Equal scores are decided
 * by the preference of placement by utilization, then by the current node if its score is positive, then by
 * `placement-strategy`.
 *
 * @param favoursCurrent - false for a healthy clone instance, which has already had its chance to keep its node.
 */
export function chooseNode(
  state: PlacementState,
  { scores, preferredIndex }: NodeEvaluation,
  currentNode: Node | undefined,
  favoursCurrent: boolean,
): number | undefined {
  const bestScore = Math.max(...scores);
  if (!isEligible(bestScore)) return undefined;
  const candidates = [...scores.keys()].filter((nodeIndex) => scores[nodeIndex] === bestScore);
  if (preferredIndex !== undefined && candidates.includes(preferredIndex)) return preferredIndex;

  const currentIndex = candidates.find((nodeIndex) => state.cluster.nodes[nodeIndex] === currentNode);
  if (currentIndex !== undefined && bestScore > 0 && favoursCurrent) return currentIndex;

  const strategy = state.cluster.options.placementStrategy;
  // `minimal` fills the first node. The other strategies prefer the node with the fewest resources so far, then the
  // current one, except that `balanced` puts free capacity before both.
  if (strategy === 'minimal') return candidates[0];
  const byLoad = sortedBy(candidates, (nodeIndex) => [state.resourceCounts[nodeIndex]!, nodeIndex !== currentIndex]);
  if (strategy === 'balanced') byLoad.sort(state.capacity!.mostFreeFirst);
  return byLoad[0];
}
