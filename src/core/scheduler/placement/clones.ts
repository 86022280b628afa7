/**
 * Distributes the instances of a clone over the nodes, as part of the placement stage. It works in three passes, so
 * that running instances are not shuffled:
 *
 * 1. Instances keep their node if no other node is better, up to an even share for each node.
 * 2. The remaining instances get the best node that has fewer than `clone-node-max`.
 * 3. Instances beyond `clone-max` get no node.
 *
 * For example, with `clone-max=2`, `web:0` runs on node2 and `web:1` is stopped. Pass 1 keeps `web:0` on node2, and
 * pass 2 puts `web:1` on node1.
 *
 * In a colocation, the dependent is placed relative to the primary. A node is eligible if its score is not negative.
 */

import { infinity } from '../../cib/values.ts';
import { agentPromotionScore } from '../cluster-state/promotion-score.ts';
import { sortedBy } from '../collections.ts';
import type { Clone, Colocation, Group, Primitive } from '../model.ts';
import { hasFailed, primitivesOf } from '../resource-queries.ts';
import { evaluateNodes } from './choose-node.ts';
import { type CloneContext, currentNodeIndex, type PlacementState, recordFinalScores } from './placement-state.ts';
import { choosePromotions } from './promotion.ts';
import { addNodeScores, isEligible, type NodeScores } from './score-table.ts';

type Instance = Primitive | Group;

/** Assigns one instance, and returns the index of its node. */
type AssignInstance = (instance: Instance, context: CloneContext) => number | undefined;

/** Assigns all instances of `clone`, whose primaries have been assigned, and chooses the instances to promote. */
export function assignClone(state: PlacementState, clone: Clone, assignInstance: AssignInstance): void {
  // The clone's own score on each node, plus the weighted preferences of the resources that are colocated with it.
  const cloneScores = state.colocations.withDependents(clone);
  // The scores are kept so that reports and explanations can show them.
  recordFinalScores(state, clone, cloneScores);
  const instanceCounts = state.cluster.nodes.map(() => 0);
  const isFull = (nodeIndex: number): boolean => instanceCounts[nodeIndex]! >= clone.nodeMax;
  const context = cloneContext(state, clone, cloneScores, isFull);
  const assign = (instance: Instance, isExcluded: CloneContext['isExcluded']): boolean => {
    const nodeIndex = assignInstance(instance, { ...context, isExcluded });
    if (nodeIndex !== undefined) instanceCounts[nodeIndex]! += 1;
    return nodeIndex !== undefined;
  };

  const evenShare = Math.max(1, Math.floor(clone.max / Math.max(1, cloneScores.filter(isEligible).length)));
  const remaining: Instance[] = [];
  for (const instance of instancesInOrder(state, clone, cloneScores)) {
    const current = currentNodeIndex(state, instance);
    const mayStay = canKeepNode(state, instance, current, context) && instanceCounts[current]! < evenShare;
    const hasStayed = mayStay && assign(instance, (nodeIndex) => isFull(nodeIndex) || nodeIndex !== current);
    if (!hasStayed) remaining.push(instance);
  }
  for (const instance of remaining) assign(instance, isFull);
  for (const instance of clone.instances.slice(clone.max)) assign(instance, () => true);

  if (clone.promotable) choosePromotions(state, context, cloneScores);
}

function cloneContext(
  state: PlacementState,
  clone: Clone,
  cloneScores: NodeScores,
  isExcluded: CloneContext['isExcluded'],
): CloneContext {
  const { colocations, cluster } = state;
  // If there is an instance for every node, a positive preference cannot change where instances run, and is dropped. A
  // mandatory colocation with a primary is kept even then, because it forbids the nodes without that primary.
  const affectsInstances = ({ score }: Colocation): boolean => clone.max < cluster.nodes.length || score < 0;
  return {
    clone,
    // No instance may run on a node that is ineligible for the clone as a whole.
    scores: colocations
      .ownScores(clone)
      .map((score, nodeIndex) => (isEligible(cloneScores[nodeIndex]!) ? score : -infinity)),
    primaries: colocations
      .primariesOf(clone)
      .filter((colocation) => affectsInstances(colocation) || colocation.score >= infinity),
    dependents: colocations.dependentsOf(clone).filter(affectsInstances),
    isExcluded,
  };
}

/**
 * Returns the instances within `clone-max` in the order of assignment: the best promotion score first, then running
 * instances, then those on an available node, then those without a failure. Instances that may not stay where they run
 * come last.
 */
function instancesInOrder(state: PlacementState, clone: Clone, cloneScores: NodeScores): Instance[] {
  const { nodes } = state.cluster;
  const ownScores = state.colocations.ownScores(clone);
  const eligibleNodes = nodes.filter(
    ({ unavailable }, nodeIndex) => unavailable === undefined && isEligible(cloneScores[nodeIndex]!),
  );
  return sortedBy(clone.instances.slice(0, clone.max), (instance) => {
    const current = currentNodeIndex(state, instance);
    const mustLeave =
      current >= 0 && !isEligible(addNodeScores(ownScores, state.colocations.ownScores(instance))[current]!);
    // Keys sort in ascending order, with false first. The first key of any other instance is at most 0, so 1 is last.
    if (mustLeave) return [1, 0, 0, 0];
    const bestAgentScore = Math.max(0, ...eligibleNodes.map((node) => agentPromotionScore(instance, node) ?? 0));
    return [-bestAgentScore, current < 0, nodes[current]?.unavailable !== undefined, hasFailed(instance)];
  });
}

/**
 * Returns whether `instance` may keep its node in pass 1, because no node is better. A failed primitive must be
 * restarted anyway, so it waits for pass 2. A group with a failed member still has its other members on the node, so it
 * may stay. `current` is -1 for a stopped instance.
 */
function canKeepNode(state: PlacementState, instance: Instance, current: number, context: CloneContext): boolean {
  const { scores } = evaluateNodes(state, primitivesOf(instance)[0]!, context);
  const isOnBestNode = current >= 0 && isEligible(scores[current]!) && scores[current] === Math.max(...scores);
  return isOnBestNode && (instance.kind === 'group' || !hasFailed(instance));
}
