/**
 * The working state of one run of the placement stage: the score table, the colocations and the assignments made so
 * far. `assign.ts` creates it, and passes it to the functions that score nodes, place clones and choose promotions. The
 * queries here tell a dependent where the primary of a colocation has been assigned.
 */

import { infinity } from '../../cib/values.ts';
import { sortedBy } from '../collections.ts';
import {
  type Assignment,
  type Clone,
  type ClusterState,
  type Colocation,
  type Node,
  type Primitive,
  type Resource,
  stopped,
} from '../model.ts';
import { currentPresence, hasFailed, isBlockedOrFrozen, primitivesOf } from '../resource-queries.ts';
import { collectBaseScores } from './base-scores.ts';
import { Capacity } from './capacity.ts';
import { ColocationSets, isAboutPromotion } from './colocation-sets.ts';
import { type TicketRestrictions, ticketRestrictions } from './restrictions.ts';
import type { NodeScores, ScoreTable } from './score-table.ts';

export interface PlacementState {
  readonly cluster: ClusterState;
  readonly table: ScoreTable;
  readonly colocations: ColocationSets;
  /** The resources that must stay stopped or unpromoted because they lack a ticket. */
  readonly tickets: TicketRestrictions;
  /** The free capacity of each node. Undefined with `placement-strategy=default`, which ignores utilization. */
  readonly capacity: Capacity | undefined;
  /** The number of primitives assigned to each node so far, by node index. */
  readonly resourceCounts: number[];
  readonly assignments: Map<Primitive, Assignment>;
  /** The scores that decided each assignment. */
  readonly finalScores: Map<Resource, ReadonlyMap<Node, number>>;
  /** The score by which each instance of a promotable clone was ranked for promotion. */
  readonly promotionScores: Map<Primitive, number>;
}

/** The scores and colocations that a clone passes down to the instance that is being assigned. */
export interface CloneContext {
  readonly clone: Clone;
  /** The clone's own scores, which are added to those of the instance. */
  readonly scores: NodeScores;
  /** Colocations in which the clone is the dependent. */
  readonly primaries: readonly Colocation[];
  /** Colocations in which the clone is the primary. */
  readonly dependents: readonly Colocation[];
  /** Returns whether the instance may not use a node, normally because the node has `clone-node-max` instances. */
  readonly isExcluded: (nodeIndex: number) => boolean;
}

export function createPlacementState(cluster: ClusterState): PlacementState {
  const table = collectBaseScores(cluster);
  const tickets = ticketRestrictions(cluster);
  for (const [resource, why] of tickets.stopped)
    for (const banned of resource.kind === 'clone' ? resource.instances : [resource]) table.banEverywhere(banned, why);
  return {
    cluster,
    table,
    colocations: new ColocationSets(cluster, table),
    tickets,
    capacity: cluster.options.placementStrategy === 'default' ? undefined : new Capacity(cluster),
    resourceCounts: cluster.nodes.map(() => 0),
    assignments: new Map(),
    finalScores: new Map(),
    promotionScores: new Map(),
  };
}

export function recordFinalScores(
  { cluster, finalScores }: PlacementState,
  resource: Resource,
  scores: NodeScores,
): void {
  finalScores.set(resource, new Map(cluster.nodes.map((node, nodeIndex) => [node, scores[nodeIndex]!])));
}

/** Returns the index of the node that runs the first active primitive of `resource`, or -1 if none is active. */
export function currentNodeIndex({ cluster }: PlacementState, resource: Resource): number {
  // During a live migration, `currentPresence` gives the source node until the resource has arrived on the target.
  const presence = primitivesOf(resource).map(currentPresence).find(Boolean);
  return presence === undefined ? -1 : cluster.nodes.indexOf(presence.node);
}

/**
 * Returns the primitives that show where `resource` runs: the first member of a group, for each instance within
 * `clone-max`.
 */
export function representativesOf(resource: Resource): readonly Primitive[] {
  if (resource.kind === 'clone') return resource.instances.slice(0, resource.max).flatMap(representativesOf);
  return primitivesOf(resource).slice(0, 1);
}

/**
 * Returns whether a colocation can now be applied to its dependent: the primary has been assigned, and the colocation
 * is not only about promotion. A finite negative colocation of one role applies to the instances in any role.
 */
export function isApplicable({ assignments }: PlacementState, colocation: Colocation): boolean {
  const isAvoidance = colocation.score < 0 && colocation.score > -infinity;
  if (!isAvoidance && isAboutPromotion(colocation)) return false;
  return representativesOf(colocation.primary).every((primitive) => assignments.has(primitive));
}

/**
 * Returns one list for each instance of a colocation's primary, in order of promotion. Each list has the indexes of the
 * nodes that count as being with that instance: several with `node-attribute`, and none if the instance is stopped or
 * in another role.
 */
export function primaryLocations(
  state: PlacementState,
  { primary, primaryRole, attribute, score }: Colocation,
): number[][] {
  const { nodes } = state.cluster;
  const isMandatoryWithClone = primary.kind === 'clone' && score >= infinity;
  const instances = sortedBy(representativesOf(primary), (instance) =>
    promotionRank(instance, state.promotionScores.get(instance)),
  );
  return instances.map((instance) => {
    // The dependent can use another instance instead of one that is blocked by a failure, or frozen by a lost ticket.
    if (isMandatoryWithClone && isBlockedOrFrozen(instance)) return [];
    const { node, role } = state.assignments.get(instance) ?? {};
    if (node === undefined || (primaryRole !== undefined && role !== primaryRole)) return [];
    // `attribute` is the colocation's `node-attribute`. If a clone's node lacks it, only that node itself counts.
    const key = isMandatoryWithClone && !node.attributes.has(attribute) ? '#uname' : attribute;
    return [...nodes.keys()].filter((nodeIndex) => nodes[nodeIndex]!.attributes.get(key) === node.attributes.get(key));
  });
}

/**
 * Returns sort keys for promotion: the highest score first, then an already promoted instance, then one without a
 * failure.
 */
export const promotionRank = (instance: Resource, score?: number): number[] =>
  score === undefined ? [0, 0, 0] : [-score, -currentRoleOf(instance), Number(hasFailed(instance))];

/** Returns the highest role that a primitive of `instance` has now. */
export const currentRoleOf = (instance: Resource): number =>
  Math.max(stopped, ...primitivesOf(instance).map(({ active }) => active[0]?.role ?? stopped));
