/**
 * Translates order constraints into dependencies between actions, after the scheduler has created the candidate
 * actions. For example, `order o Mandatory: db web` arrives as two orders, the second being the reverse, and gives:
 *
 *     start web  requires      start db    (web waits for db, and cannot start without it)
 *     stop web   if-blocked    start db    (web stops if db cannot run)
 *     stop web   triggered-by  start db    (web restarts when db does)
 *     stop db    requires      stop web    (from the reverse order)
 *
 * Between interleaved clones, the same applies to each pair of instances on one node.
 *
 * `after` only orders two actions, without blocking. The "undo actions" of a resource are its stops, or its demotions,
 * which make it go through the ordered action again. `anyOf` is set for `require-all=false` and `clone-min`.
 */

import { beginningOf, completionOf, isStartOrPromote, undoActionsOf } from '../actions/endpoints.ts';
import { addDependency, addDependencyOnEach, type GraphBuilder, type Lifecycle } from '../actions/graph-builder.ts';
import type { Action, Clone, Node, Order, OrderedAction, Reason, Resource } from '../model.ts';
import { enclosingClone, primitivesOf } from '../resource-queries.ts';
import { blockMigrationOnRestart, restartTriggerOf } from './migration.ts';

export function addOrderDependencies(graph: GraphBuilder): void {
  const { orders } = graph.cluster;
  const symmetricalIds = new Set(orders.filter(({ reverse }) => reverse).map(({ id }) => id));
  const seenPairs = new Set<string>();
  for (const order of orders) {
    // Only the first order between the same two actions counts. An order with require-all=false or clone-min is no
    // duplicate of an ordinary order, so `anyOf` is part of the key.
    const resourceIds = [...order.first, order.then].map(({ id }) => id).join(' ');
    const pair = `${resourceIds} ${order.firstAction} ${order.thenAction} ${order.anyOf}`;
    if (seenPairs.has(pair)) continue;
    seenPairs.add(pair);

    // An `anyOf` order after a start counts as symmetrical even without a reverse order, so `then` stops if too few
    // alternatives can run.
    const isSymmetrical = symmetricalIds.has(order.id) || (order.anyOf && order.firstAction === 'start');
    const affectsRunning = order.kind === 'mandatory' && !order.reverse && isSymmetrical;
    const [first] = order.first;
    const { then } = order;
    if (first?.kind === 'clone' && then.kind === 'clone' && isInterleaved(order, first, then))
      addInterleavedOrder(graph, order, first, then, affectsRunning);
    else addOrder(graph, order, order.first, then, affectsRunning);
  }
}

/** The `interleave` option of the dependent clone decides. For a stop or demotion, the dependent clone is the first. */
const isInterleaved = (order: Order, first: Clone, then: Clone): boolean =>
  !order.anyOf && (isStartOrPromote(order.thenAction) ? then : first).interleave;

/**
 * Orders each instance of `then` after the instance of `first` on its node. The clones' pseudo-actions are only
 * sequenced.
 */
function addInterleavedOrder(
  graph: GraphBuilder,
  order: Order,
  first: Clone,
  then: Clone,
  affectsRunning: boolean,
): void {
  const { firstAction, thenAction } = order;
  for (const instance of then.instances) {
    // A start or promotion happens on the assigned node, and a stop or demotion on the current one.
    const node = isStartOrPromote(firstAction)
      ? assignedOrCurrentNode(graph, instance)
      : (currentNode(instance) ?? assignedNode(graph, instance));
    const [partner] = instancesOn(graph, first, firstAction, node);
    if (partner !== undefined) addOrder(graph, order, [partner], instance, affectsRunning);
    else if (affectsRunning && isStartOrPromote(firstAction) && isStartOrPromote(thenAction)) {
      // An order after an empty list can never be satisfied, so an instance without a partner does not run.
      for (const resource of new Set([instance, ...primitivesOf(instance)]))
        addOrder(graph, order, [], resource, affectsRunning);
    }
  }
  const completions = completionOf(graph, first, firstAction);
  for (const beginning of beginningOf(graph, then, thenAction))
    addDependencyOnEach(graph, beginning, 'after', completions, reasonOf(order));
}

const reasonOf = ({ id }: Order): Reason => ({ rule: 'order', by: id });

/**
 * Adds the dependencies of one order between `firsts`, which are alternatives, and `then`.
 *
 * @param affectsRunning - whether the order also stops or restarts a running `then`, as a mandatory symmetrical order does.
 */
function addOrder(
  graph: GraphBuilder,
  order: Order,
  firsts: readonly Resource[],
  then: Resource,
  affectsRunning: boolean,
): void {
  const { firstAction, thenAction } = order;
  const why = reasonOf(order);
  // `clone-min` is the number of instances that `then` needs. It does not apply to an order after a promotion.
  const minimum = (firstAction !== 'promote' && order.cloneMin) || 1;
  const prerequisites = prerequisitesOf(graph, firsts, firstAction, minimum);
  const kind = blocksThen(order, firsts, affectsRunning) ? 'requires' : 'after';
  for (const beginning of beginningOf(graph, then, thenAction))
    for (const alternatives of prerequisites) addDependency(graph, beginning, kind, alternatives, why, minimum);

  // An order never reverts a promotion that has already happened.
  if (!affectsRunning || thenAction === 'promote') return;
  const [first] = firsts;
  for (const undo of undoActionsOf(graph, then, thenAction)) {
    if (isStartOrPromote(thenAction))
      for (const alternatives of prerequisites) addDependency(graph, undo, 'if-blocked', alternatives, why, minimum);
    if (first === undefined || order.anyOf) continue;
    // A resource does not stop merely because its stop is ordered after an impossible action.
    if (!isStartOrPromote(thenAction) && isImpossibleForAll(graph, first, firstAction)) continue;
    addDependency(graph, undo, 'triggered-by', triggersOf(graph, first, firstAction, undo, then), why);
  }
  if (then.kind === 'primitive' && thenAction === 'start' && firstAction === 'start')
    for (const resource of firsts) blockMigrationOnRestart(graph, then, resource, why);
}

/**
 * Returns lists of actions. Of each list, `minimum` actions must be possible. A single resource must complete the task
 * on every node, so each of its actions is a list of its own. A promotion always gives one list, which is empty, and so
 * unsatisfiable, for a resource without a promoted role.
 */
function prerequisitesOf(
  graph: GraphBuilder,
  firsts: readonly Resource[],
  task: OrderedAction,
  minimum: number,
): Action[][] {
  const resources = minimum > 1 ? firsts.flatMap(regularInstancesOf) : firsts;
  const completions = resources.flatMap((resource) => completionOf(graph, resource, task));
  const needsEveryAction = firsts.length === 1 && minimum === 1 && task !== 'promote';
  return needsEveryAction ? completions.map((completion) => [completion]) : [completions];
}

/** Returns whether a blocked first action blocks the second action too. */
function blocksThen(
  { kind, firstAction, thenAction, reverse }: Order,
  firsts: readonly Resource[],
  affectsRunning: boolean,
): boolean {
  if (kind !== 'mandatory') return false;
  if (firstAction !== 'stop' || thenAction !== 'stop') return !reverse;
  // In a symmetrical order of two stops, only the stop of a managed primitive blocks the other stop.
  const isSymmetrical = reverse || affectsRunning;
  return !isSymmetrical || firsts.every(isManagedPrimitive);
}

/** A primitive that is frozen by a lost ticket, or blocked by a failed stop, still counts as managed here. */
const isManagedPrimitive = ({ kind, options }: Resource): boolean =>
  kind === 'primitive' && (options.unmanaged === undefined || options.unmanaged.rule === 'ticket');

const isImpossibleForAll = (graph: GraphBuilder, resource: Resource, task: OrderedAction): boolean =>
  primitivesOf(resource).every((primitive) =>
    completionOf(graph, primitive, task).some(({ impossible }) => impossible),
  );

/** Returns the instances within `clone-max`. Surplus instances satisfy no order. */
const regularInstancesOf = (resource: Resource): Resource[] =>
  resource.kind === 'clone' ? resource.instances.slice(0, resource.max) : [];

/**
 * Returns the instances that would perform `task` on `node`: those assigned to it for a start, those running there for
 * a stop.
 */
function instancesOn(graph: GraphBuilder, clone: Clone, task: OrderedAction, node?: Node): readonly Resource[] {
  if (node === undefined) return [];
  if (isStartOrPromote(task))
    return regularInstancesOf(clone).filter((instance) => assignedNode(graph, instance) === node);
  return clone.instances.filter((instance) => currentNode(instance) === node);
}

const assignedNode = ({ lifecycles }: GraphBuilder, resource: Resource): Node | undefined =>
  primitivesOf(resource).flatMap((primitive) => lifecycles.get(primitive)?.assignment.node ?? [])[0];

const currentNode = (resource: Resource): Node | undefined =>
  primitivesOf(resource).flatMap(({ active }) => active)[0]?.node;

const assignedOrCurrentNode = (graph: GraphBuilder, resource: Resource): Node | undefined =>
  assignedNode(graph, resource) ?? currentNode(resource);

/**
 * Returns the actions of `first` that trigger `undo`, and so restart `then`. If `first` is a clone, it affects another
 * clone as a whole. Any other resource is affected only by the instance on its own node.
 */
function triggersOf(
  graph: GraphBuilder,
  first: Resource,
  task: OrderedAction,
  undo: Action,
  then: Resource,
): readonly Action[] {
  if (first.kind === 'primitive' && task === 'start')
    return [restartTriggerOf(graph, graph.lifecycles.get(first) as Lifecycle)];
  if (first.kind !== 'clone' || then.kind === 'clone' || enclosingClone(then) !== undefined)
    return completionOf(graph, first, task);
  return instancesOn(graph, first, task, undo.node ?? assignedOrCurrentNode(graph, then))
    .flatMap((instance) => completionOf(graph, instance, task))
    .filter(({ impossible }) => impossible === undefined);
}
