/**
 * Decides which instances are surplus when a clone has more than `clone-max`, for example after that option was
 * lowered. The later stages treat every instance from index `clone.max` on as surplus and stop it, so the decision is
 * made by sorting the instances while the cluster state is read.
 *
 * A presence (an entry of `active`) is the state of a primitive on one node where it runs.
 */

import { sortedBy } from '../collections.ts';
import type { Clone, ClusterState, Node, Presence, Primitive, Resource } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import type { Mutable } from './cib-reader.ts';
import { agentPromotionScore } from './promotion-score.ts';

type Constrained = Pick<ClusterState, 'options' | 'locations'>;

/**
 * Sorts `clone.instances` so that the surplus ones come last, and returns their primitives. A second instance on one
 * node is the first to be surplus, then a stopped one. A unique clone has no surplus unless `clone-max` is 0.
 *
 * @param lacksFenceDevice - fencing is enabled but has no device. If true, the remaining instances are unmanaged and
 * cannot move, so the best placed ones are kept.
 */
export function moveSurplusToEnd(clone: Clone, cluster: Constrained, lacksFenceDevice: boolean): Primitive[] {
  if ((clone.unique && clone.max > 0) || clone.instances.length <= clone.max) return [];
  const presences = new Map(
    clone.instances.map((instance) => [instance, primitivesOf(instance).flatMap(({ active }) => active)[0]]),
  );
  const sorted = sortedBy(clone.instances, (instance) => {
    const presence = presences.get(instance);
    const firstOnNode = [...presences.values()].find((other) => other?.node === presence?.node);
    const isSecondOnNode = firstOnNode !== presence;
    const isStopped = presence === undefined && !primitivesOf(instance).some(({ pending }) => pending);
    const placementKeys =
      presence !== undefined && lacksFenceDevice ? placementRank(clone, instance, presence, cluster) : [0, 0, 0, 0];
    return [isSecondOnNode, isStopped, ...placementKeys];
  });
  (clone as Mutable<Clone>).instances = sorted;
  return sorted.slice(clone.max).flatMap(primitivesOf);
}

/**
 * Returns sort keys, best first: on an eligible node, with a high promotion score, on an available node, without a
 * failure.
 */
function placementRank(
  clone: Clone,
  instance: Resource,
  { node, failure }: Presence,
  cluster: Constrained,
): (number | boolean)[] {
  if (isIneligible(clone, node, cluster)) return [true, 0, 0, 0];
  const isUnavailable = node.unavailable !== undefined;
  const promotionScore = isUnavailable ? 0 : Math.max(0, agentPromotionScore(instance, node) ?? 0);
  return [false, -promotionScore, isUnavailable, failure !== undefined];
}

/** Estimates, before any scores exist, whether the clone may not run on `node`. */
function isIneligible(clone: Clone, node: Node, cluster: Constrained): boolean {
  // A node is ruled out if it is unhealthy or shutting down, is not opted in, has had a hard error such as "not
  // installed" (`refused`) or too many failures, or is forbidden by a location constraint.
  if (node.health < 0 || node.leaving) return true;
  const locations = cluster.locations.filter(({ resource }) => resource === clone);
  if (!cluster.options.symmetric && !locations.some(({ scores }) => scores.has(node))) return true;
  if (
    primitivesOf(clone).some((primitive) => primitive.records.get(node)?.refused || hasFailedTooOften(primitive, node))
  )
    return true;
  return locations.some(({ scores, discovery }) =>
    scores.has(node) ? scores.get(node)! < 0 : discovery === 'exclusive',
  );
}

const hasFailedTooOften = ({ failures, options: { migrationThreshold: limit } }: Primitive, node: Node): boolean =>
  limit > 0 && (failures.get(node)?.failCount ?? 0) >= limit;
