/**
 * The scheduler's second stage: assigns a node and a role to every primitive. Resources are assigned one at a time, in
 * order of `priority` and then in configuration order. In a colocation, the primary is assigned before the dependent.
 * For example:
 *
 *     colocation web-with-ip inf: web ip
 *
 * When `web` is due, `ip` is assigned first, taking the preferences of `web` into account. Then `web` is banned from
 * every other node. This file controls the order; `choose-node.ts` computes the scores, and `clones.ts` distributes
 * clone instances.
 *
 * A `CloneContext` holds the scores and colocations that a clone passes down to its instances. A primitive is
 * untouchable if it is unmanaged, in maintenance, or blocked by a failure. The `table` holds each resource's score on
 * each node, with the reasons. A colocation is applicable once its primary has been assigned, unless it concerns only
 * promotion.
 */

import { type Recursion, runRecursion } from '../../base/recursion.ts';
import { infinity } from '../../cib/values.ts';
import { isPassiveDevice } from '../cluster-state/nodes.ts';
import { sortedBy } from '../collections.ts';
import {
  type Assignment,
  type ClusterState,
  type Colocation,
  type Group,
  type Placement,
  type Primitive,
  type Reason,
  type Resource,
  started,
  stopped,
} from '../model.ts';
import { currentPresence, hasFailed, primitivesOf, topLevelOf, untouchableReason } from '../resource-queries.ts';
import { applyColocation, chooseNode, colocationReason, evaluateNodes, type NodeEvaluation } from './choose-node.ts';
import { assignClone } from './clones.ts';
import { isAboutPromotion } from './colocation-sets.ts';
import {
  type CloneContext,
  createPlacementState,
  currentNodeIndex,
  isApplicable,
  type PlacementState,
  primaryLocations,
  recordFinalScores,
  representativesOf,
} from './placement-state.ts';
import { reasonToStayStopped, restrictionOn } from './restrictions.ts';
import { isEligible } from './score-table.ts';

/** A mandatory colocation, with the primitive that it binds. */
type MandatoryColocation = readonly [dependent: Primitive, colocation: Colocation];

/**
 * Returns the placement of all resources.
 *
 * With placement by utilization, a resource that is assigned early can take the room of one that runs. A healthy
 * resource must not stop for another of equal priority. So if one would stop, the assignment is repeated with capacity
 * reserved for those that run, and that result is taken if it saves some of them and stops no other.
 */
export function assignResources(cluster: ClusterState): Placement {
  const placement = assignAll(cluster, []);
  if (cluster.options.placementStrategy === 'default') return placement;
  const residents = residentsOf(cluster);
  const stoppedBy = ({ assignments }: Placement): Primitive[] =>
    residents.filter((resident) => assignments.get(resident)?.node === undefined);
  const evicted = new Set(stoppedBy(placement));
  if (evicted.size === 0) return placement;
  const repeated = assignAll(cluster, residents);
  const stillEvicted = stoppedBy(repeated);
  const isBetter = stillEvicted.length < evicted.size && stillEvicted.every((resident) => evicted.has(resident));
  return isBetter ? repeated : placement;
}

/** Returns the healthy primitives that run on a node where they may stay. */
function residentsOf(cluster: ClusterState): Primitive[] {
  const state = createPlacementState(cluster);
  return cluster.primitives.filter((primitive) => {
    if (primitive.active.length !== 1 || hasFailed(primitive)) return false;
    if (reasonToStayStopped(primitive, cluster) !== undefined) return false;
    const scores = state.table.withUnavailableBanned(state.colocations.ownScores(primitive));
    return isEligible(scores[currentNodeIndex(state, primitive)] ?? -infinity);
  });
}

/**
 * Assigns every resource once, with capacity reserved for `residents`.
 *
 * In a cycle of mandatory colocations, one dependent is assigned before its primary. If that primary then runs nowhere,
 * the assignment is repeated with the dependent in `banned`. Each repetition bans at least one more resource, so this
 * terminates.
 */
function assignAll(
  cluster: ClusterState,
  residents: readonly Primitive[],
  banned: readonly MandatoryColocation[] = [],
): Placement {
  const state = createPlacementState(cluster);
  for (const resident of residents) state.capacity?.reserve(resident);
  for (const [dependent, colocation] of banned) state.table.banEverywhere(dependent, colocationReason(colocation));
  const placer = new Placer(state);
  for (const resource of assignmentOrder(state)) runRecursion(placer.assign(resource));

  const unmet = placer.unmetColocations().filter(([dependent]) => !banned.some(([other]) => other === dependent));
  if (unmet.length > 0) return assignAll(cluster, residents, [...banned, ...unmet]);
  const { assignments, table, finalScores, promotionScores } = state;
  return { assignments, scoreEntries: table.entries, scores: finalScores, promotionScores };
}

/**
 * Returns the top-level resources by priority, then in configuration order. With placement by utilization, resources of
 * equal priority are ordered by their score on their current node, then on the first node, the second node and so on.
 */
function assignmentOrder(state: PlacementState): readonly Resource[] {
  const { cluster, capacity, colocations } = state;
  // `capacity` exists only if `placement-strategy` takes utilization into account.
  if (capacity === undefined) return sortedBy(cluster.resources, ({ options }) => [-options.priority]);
  const nodeIndexes = [...cluster.nodes.keys()];
  if (cluster.options.placementStrategy === 'balanced') nodeIndexes.sort(capacity.mostFreeFirst);
  return sortedBy(cluster.resources, (resource) => {
    const scores = colocations.withAllColocated(resource);
    const compared = [currentNodeIndex(state, resource), ...nodeIndexes];
    return [-resource.options.priority, ...compared.map((nodeIndex) => -(scores[nodeIndex] ?? -infinity))];
  });
}

/** A chain of colocations may be longer than the call stack allows. The result is a node index, if there is one. */
type Assigning = Recursion<number | undefined>;

class Placer {
  readonly #state: PlacementState;
  /** Resources whose assignment has begun. This ends the recursion in a cycle of colocations. */
  readonly #visited = new Set<Resource>();
  /** Mandatory colocations whose dependent was assigned before its primary. */
  readonly #assumed: MandatoryColocation[] = [];

  constructor(state: PlacementState) {
    this.#state = state;
  }

  /** Assigns a top-level resource, after its primaries. */
  *assign(resource: Resource): Assigning {
    if (this.#visited.has(resource)) return undefined;
    this.#visited.add(resource);
    if (resource.kind === 'clone') {
      yield* this.#assignPrimaries(resource);
      assignClone(this.#state, resource, (instance, context) => runRecursion(this.#assignMembers(instance, context)));
    } else yield* this.#assignMembers(resource);
    return undefined;
  }

  /**
   * Returns the colocations whose dependent got a node on the assumption that the primary would get one, which it did
   * not.
   */
  unmetColocations(): readonly MandatoryColocation[] {
    return this.#assumed.filter(([dependent, colocation]) => {
      const { node, why } = this.#state.assignments.get(dependent) ?? {};
      // An assignment with both a node and a reason belongs to a resource that must not be touched.
      if (node === undefined || why !== undefined) return false;
      // There is one list of nodes for each instance of the primary. It is empty if that instance cannot be joined.
      return primaryLocations(this.#state, colocation).every((location) => location.length === 0);
    });
  }

  /**
   * Assigns the primaries of `resource`, one by one. Each assignment narrows the nodes left to `resource`, and later
   * primaries see the narrowed scores, so that they end up on a node where `resource` can join all of them.
   */
  *#assignPrimaries(resource: Resource): Assigning {
    const { table, colocations } = this.#state;
    const narrowed = table.withUnavailableBanned(colocations.ownScores(resource));
    for (const colocation of colocations.primariesOf(resource)) {
      yield this.assign(topLevelOf(colocation.primary));
      // A clone is not narrowed, because it can have an instance with each of its primaries.
      if (resource.kind === 'clone' || !isApplicable(this.#state, colocation)) continue;
      applyColocation(this.#state, colocation, narrowed);
      colocations.narrowScores(resource, narrowed);
    }
    return undefined;
  }

  /** Assigns a primitive, or all members of a group. Returns the node index of the first. */
  *#assignMembers(resource: Primitive | Group, context?: CloneContext): Assigning {
    if (resource.kind === 'group')
      recordFinalScores(this.#state, resource, context?.scores ?? this.#state.table.totalsOf(resource));
    const laterContext = context && contextForLaterMembers(context);
    const nodeIndexes: (number | undefined)[] = [];
    for (const [index, member] of primitivesOf(resource).entries())
      nodeIndexes.push(yield* this.#assignPrimitive(member, index === 0 ? context : laterContext));
    return nodeIndexes[0];
  }

  *#assignPrimitive(primitive: Primitive, context?: CloneContext): Assigning {
    const state = this.#state;
    const { table, cluster } = state;
    for (const [nodeIndex, { unavailable }] of cluster.nodes.entries())
      if (unavailable !== undefined) table.ban(primitive, nodeIndex, unavailable);
    yield* this.#assignPrimaries(primitive);
    this.#noteAssumedColocations(primitive, context);

    const evaluation = evaluateNodes(state, primitive, context);
    for (const { nodeIndex, score, why } of evaluation.contributions) {
      if (score <= -infinity) table.ban(primitive, nodeIndex, why);
      else table.add(primitive, nodeIndex, score, why);
    }
    recordFinalScores(state, primitive, evaluation.scores);
    state.colocations.narrowScores(primitive, evaluation.scores);

    const assignment = assignmentFor(state, primitive, evaluation, context);
    state.assignments.set(primitive, assignment);
    state.capacity?.release(primitive);
    if (assignment.node === undefined) return undefined;

    const nodeIndex = cluster.nodes.indexOf(assignment.node);
    if (isPassiveDevice(primitive, cluster.nodes)) return nodeIndex;
    const surplusInstances = context?.clone.instances.slice(context.clone.max) ?? [];
    const isSurplus = surplusInstances.some((instance) => primitivesOf(instance)[0] === primitive);
    // The counts break ties between nodes. An instance beyond `clone-max` does not add to them.
    if (!isSurplus) state.resourceCounts[nodeIndex]! += 1;
    state.capacity?.consume(nodeIndex, primitive.utilization);
    return nodeIndex;
  }

  /**
   * Remembers the mandatory colocations that cannot be applied because, in a cycle, their primary has no assignment
   * yet.
   */
  #noteAssumedColocations(primitive: Primitive, context: CloneContext | undefined): void {
    for (const colocation of [...this.#state.colocations.primariesOf(primitive), ...(context?.primaries ?? [])]) {
      if (colocation.score < infinity || isAboutPromotion(colocation)) continue;
      if (!isApplicable(this.#state, colocation) && !isEnforcedByTransition(colocation))
        this.#assumed.push([primitive, colocation]);
    }
  }
}

/** Returns the node and role for `primitive`, or the reason why it gets no node. */
function assignmentFor(
  state: PlacementState,
  primitive: Primitive,
  evaluation: NodeEvaluation,
  context: CloneContext | undefined,
): Assignment {
  const current = currentPresence(primitive);
  const untouchable = primitive.options.unmanaged ?? primitive.blocked;
  if (untouchable !== undefined)
    return current === undefined
      ? { role: stopped, why: untouchable }
      : { node: current.node, role: current.role, why: untouchable };

  // `tickets.stopped` holds the resources that must stop because a ticket is not granted.
  const restriction = reasonToStayStopped(primitive, state.cluster) ?? restrictionOn(state.tickets.stopped, primitive);
  if (restriction !== undefined) return { role: stopped, why: restriction };

  const isHealthyInstance = context !== undefined && !hasFailed(primitive);
  // The last argument lets the current node win a tie. A healthy clone instance has already had its chance to keep its
  // node, in clones.ts.
  const nodeIndex = chooseNode(state, evaluation, current?.node, !isHealthyInstance);
  if (nodeIndex !== undefined) return { node: state.cluster.nodes[nodeIndex]!, role: started };
  const noNode: Reason = context === undefined ? { rule: 'no-node' } : { rule: 'clone-node-max', by: context.clone.id };
  return { role: stopped, why: state.table.lastBan(primitive) ?? noNode };
}

/**
 * Later members of a cloned group follow the first member, so they need only the clone's bans and mandatory
 * colocations. Those matter if the first member is unmanaged, and so stays on a node where the clone may not run.
 */
function contextForLaterMembers(context: CloneContext): CloneContext {
  return {
    clone: context.clone,
    scores: context.scores.map((score) => (score > -infinity ? 0 : score)),
    primaries: context.primaries.filter(({ score }) => score >= infinity),
    dependents: [],
    isExcluded: () => false,
  };
}

/** Returns whether `transition/colocations.ts` blocks the dependent anyway if this primary does not start. */
const isEnforcedByTransition = ({ primary }: Colocation): boolean =>
  topLevelOf(primary).kind !== 'group' &&
  representativesOf(primary).every((primitive) => untouchableReason(primitive) === undefined);
