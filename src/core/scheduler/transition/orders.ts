/** Order constraints, as rows: what has to be over before something else begins, and what falls or begins anew with it. */

import { beginningOf, completionOf, isStartOrPromote, undoActionsOf } from '../actions/endpoints.ts';
import {
  addDependency,
  addDependencyOnEach,
  cloneOf,
  type GraphBuilder,
  type Lifecycle,
  leavesOf,
} from '../actions/graph-builder.ts';
import type { Action, Clone, Node, Order, OrderedAction, Reason, Resource } from '../model.ts';
import { blockMigrationOnRestart, restartTriggerOf } from './migration.ts';

export function addOrderDependencies(graph: GraphBuilder): void {
  const { orders } = graph.cluster;
  const symmetrical = new Set(orders.filter(({ reverse }) => reverse).map(({ id }) => id));
  const settled = new Set<string>();
  for (const order of orders) {
    // Whatever was said first of the same two actions holds; that some of several are enough is another matter.
    const subject = [...order.first, order.then].map(({ id }) => id).join(' ');
    const pair = `${subject} ${order.firstAction} ${order.thenAction} ${order.anyOf}`;
    if (settled.has(pair)) continue;
    settled.add(pair);
    const isBothWays = symmetrical.has(order.id) || (order.anyOf && order.firstAction === 'start');
    const binds = order.kind === 'mandatory' && !order.reverse && isBothWays;
    const [first] = order.first;
    const isOfClones = first?.kind === 'clone' && order.then.kind === 'clone' && !order.anyOf;
    // The clone that stands on the other says whether they are interleaved: on the way down that is the first.
    if (isOfClones && (isStartOrPromote(order.thenAction) ? order.then : first).interleave)
      addNeighbours(graph, order, first, binds);
    else relate(graph, order, order.first, order.then, binds);
  }
}

/** Interleaved: each instance has to do with the one beside it. The marks of both clones keep their order, and that is all. */
function addNeighbours(graph: GraphBuilder, order: Order, first: Clone, binds: boolean): void {
  const { then, firstAction, thenAction } = order;
  for (const instance of (then as Clone).instances) {
    const node = isStartOrPromote(firstAction)
      ? placeOf(graph, instance)
      : (homeOf(instance) ?? seatOf(graph, instance));
    const [beside] = instancesOn(graph, first, firstAction, node);
    if (beside !== undefined) relate(graph, order, [beside], instance, binds);
    else if (binds && isStartOrPromote(firstAction) && isStartOrPromote(thenAction))
      for (const each of new Set([instance, ...leavesOf(instance)])) relate(graph, order, [], each, binds);
  }
  const ends = completionOf(graph, first, firstAction);
  for (const begin of beginningOf(graph, then, thenAction))
    addDependencyOnEach(graph, begin, 'after', ends, reasonOf(order));
}

const reasonOf = ({ id }: Order): Reason => ({ rule: 'order', by: id });

function relate(graph: GraphBuilder, order: Order, firsts: readonly Resource[], then: Resource, binds: boolean): void {
  const { kind, firstAction, thenAction, reverse } = order;
  const why = reasonOf(order);
  const cloneMin = (firstAction !== 'promote' && order.cloneMin) || 1;
  const parts = cloneMin > 1 ? firsts.flatMap(regularOf) : firsts;
  const ends = parts.flatMap((first) => completionOf(graph, first, firstAction));
  // What one resource has to do it has to do everywhere. Nothing comes after the promotion of what has no such role.
  const demands =
    firsts.length === 1 && cloneMin === 1 && firstAction !== 'promote' ? ends.map((end) => [end]) : [ends];
  // A stop waits for one that is held back only if that is the stop of a single resource, and ours to do.
  const isOfStops = firstAction === 'stop' && thenAction === 'stop';
  const isLoose = isOfStops ? (reverse || binds) && !firsts.every(isOurs) : reverse;
  const bond = kind === 'mandatory' && !isLoose ? 'requires' : 'after';
  for (const begin of beginningOf(graph, then, thenAction))
    for (const any of demands) addDependency(graph, begin, bond, any, why, cloneMin);
  // A promotion that has come about is not taken back.
  if (!binds || thenAction === 'promote') return;
  const [first] = firsts;
  for (const undo of undoActionsOf(graph, then, thenAction)) {
    if (isStartOrPromote(thenAction))
      for (const any of demands) addDependency(graph, undo, 'if-blocked', any, why, cloneMin);
    if (first === undefined || order.anyOf) continue;
    // What is only to stop after the first has no reason to when that cannot be done.
    const causes = causesFor(graph, first, firstAction, undo, then);
    const isVain =
      !isStartOrPromote(thenAction) &&
      leavesOf(first).every((member) => completionOf(graph, member, firstAction).some((end) => end.impossible));
    if (!isVain) addDependency(graph, undo, 'triggered-by', causes, why);
  }
  if (then.kind === 'primitive' && thenAction === 'start' && firstAction === 'start')
    for (const below of firsts) blockMigrationOnRestart(graph, then, below, why);
}

/** What a lost ticket freezes is still ours, and so is what has failed to stop. */
const isOurs = ({ kind, options }: Resource): boolean =>
  kind === 'primitive' && (options.unmanaged?.rule ?? 'ticket') === 'ticket';

/** Nothing stands on an instance beyond clone-max. */
const regularOf = (each: Resource): Resource[] => (each.kind === 'clone' ? each.instances.slice(0, each.max) : []);

/** The instances that would do it on that node: on the way up those that are to be there, on the way down those that are. */
const instancesOn = (graph: GraphBuilder, clone: Clone, task: OrderedAction, node?: Node): readonly Resource[] => {
  if (node === undefined) return [];
  if (isStartOrPromote(task)) return regularOf(clone).filter((each) => seatOf(graph, each) === node);
  return clone.instances.filter((each) => homeOf(each) === node);
};

const seatOf = ({ lifecycles }: GraphBuilder, resource: Resource): Node | undefined =>
  leavesOf(resource).flatMap((member) => lifecycles.get(member)?.assignment.node ?? [])[0];

const homeOf = (resource: Resource): Node | undefined => leavesOf(resource).flatMap(({ active }) => active)[0]?.node;

const placeOf = (graph: GraphBuilder, resource: Resource): Node | undefined =>
  seatOf(graph, resource) ?? homeOf(resource);

/**
 * The steps of `first` that make `then` begin anew. A clone as a whole concerns another clone; anything else cares only
 * for the instance on its own node.
 */
function causesFor(
  graph: GraphBuilder,
  first: Resource,
  task: OrderedAction,
  undo: Action,
  then: Resource,
): readonly Action[] {
  if (first.kind === 'primitive' && task === 'start')
    return [restartTriggerOf(graph, graph.lifecycles.get(first) as Lifecycle)];
  if (first.kind !== 'clone' || then.kind === 'clone' || cloneOf(then) !== undefined)
    return completionOf(graph, first, task);
  const beside = instancesOn(graph, first, task, undo.node ?? placeOf(graph, then));
  return beside.flatMap((each) => completionOf(graph, each, task)).filter(({ impossible }) => impossible === undefined);
}
