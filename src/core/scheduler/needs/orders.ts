/** Order constraints, as rows: what has to be over before something else begins, and what falls or begins anew with it. */
import type { Clone, Node, Order, OrderedAction, Reason, Resource, Step } from '../model.ts';
import { bind, bindAll, cloneOf, type Draft, type Ladder, leavesOf } from '../steps/draft.ts';
import { beginOf, endOf, isUp, undoOf } from '../steps/ends.ts';
import { hinderMigration, renewalOf } from './migration.ts';

export function addOrders(draft: Draft): void {
  const { orders } = draft.facts;
  const symmetrical = new Set(orders.filter(({ reverse }) => reverse).map(({ id }) => id));
  const settled = new Set<string>();
  for (const order of orders) {
    // Whatever was said first of the same two actions holds; that some of several are enough is another matter.
    const subject = [...order.first, order.then].map(({ id }) => id).join(' ');
    const pair = `${subject} ${order.firstAction} ${order.thenAction} ${order.anyOne}`;
    if (settled.has(pair)) continue;
    settled.add(pair);
    const isBothWays = symmetrical.has(order.id) || (order.anyOne && order.firstAction === 'start');
    const binds = order.kind === 'mandatory' && !order.reverse && isBothWays;
    const [first] = order.first;
    const isOfClones = first?.kind === 'clone' && order.then.kind === 'clone' && !order.anyOne;
    // The clone that stands on the other says whether they are interleaved: on the way down that is the first.
    if (isOfClones && (isUp(order.thenAction) ? order.then : first).interleave)
      addNeighbours(draft, order, first, binds);
    else relate(draft, order, order.first, order.then, binds);
  }
}

/** Interleaved: each instance has to do with the one beside it. The marks of both clones keep their order, and that is all. */
function addNeighbours(draft: Draft, order: Order, first: Clone, binds: boolean): void {
  const { then, firstAction, thenAction } = order;
  for (const instance of (then as Clone).instances) {
    const node = isUp(firstAction) ? placeOf(draft, instance) : (homeOf(instance) ?? seatOf(draft, instance));
    const [beside] = instancesOn(draft, first, firstAction, node);
    if (beside !== undefined) relate(draft, order, [beside], instance, binds);
    else if (binds && isUp(firstAction) && isUp(thenAction))
      for (const each of new Set([instance, ...leavesOf(instance)])) relate(draft, order, [], each, binds);
  }
  const ends = endOf(draft, first, firstAction);
  for (const begin of beginOf(draft, then, thenAction)) bindAll(draft, begin, 'after', ends, reasonOf(order));
}

const reasonOf = ({ id }: Order): Reason => ({ rule: 'order', by: id });

function relate(draft: Draft, order: Order, firsts: readonly Resource[], then: Resource, binds: boolean): void {
  const { kind, firstAction, thenAction, reverse } = order;
  const why = reasonOf(order);
  const least = (firstAction !== 'promote' && order.least) || 1;
  const parts = least > 1 ? firsts.flatMap(regularOf) : firsts;
  const ends = parts.flatMap((first) => endOf(draft, first, firstAction));
  // What one resource has to do it has to do everywhere. Nothing comes after the promotion of what has no such role.
  const demands = firsts.length === 1 && least === 1 && firstAction !== 'promote' ? ends.map((end) => [end]) : [ends];
  // A stop waits for one that is held back only if that is the stop of a single resource, and ours to do.
  const isOfStops = firstAction === 'stop' && thenAction === 'stop';
  const isLoose = isOfStops ? (reverse || binds) && !firsts.every(isOurs) : reverse;
  const bond = kind === 'mandatory' && !isLoose ? 'only-if' : 'after';
  for (const begin of beginOf(draft, then, thenAction))
    for (const any of demands) bind(draft, begin, bond, any, why, least);
  // A promotion that has come about is not taken back.
  if (!binds || thenAction === 'promote') return;
  const [first] = firsts;
  for (const undo of undoOf(draft, then, thenAction)) {
    if (isUp(thenAction)) for (const any of demands) bind(draft, undo, 'instead', any, why, least);
    if (first === undefined || order.anyOne) continue;
    // What is only to stop after the first has no reason to when that cannot be done.
    const causes = causesFor(draft, first, firstAction, undo, then);
    const isVain =
      !isUp(thenAction) &&
      leavesOf(first).every((leaf) => endOf(draft, leaf, firstAction).some((end) => end.impossible));
    if (!isVain) bind(draft, undo, 'together', causes, why);
  }
  if (then.kind === 'primitive' && thenAction === 'start' && firstAction === 'start')
    for (const below of firsts) hinderMigration(draft, then, below, why);
}

/** What a lost ticket freezes is still ours, and so is what has failed to stop. */
const isOurs = ({ kind, options }: Resource): boolean =>
  kind === 'primitive' && (options.unmanaged?.rule ?? 'ticket') === 'ticket';

/** Nothing stands on an instance beyond clone-max. */
const regularOf = (each: Resource): Resource[] => (each.kind === 'clone' ? each.instances.slice(0, each.max) : []);

/** The instances that would do it on that node: on the way up those that are to be there, on the way down those that are. */
const instancesOn = (draft: Draft, clone: Clone, action: OrderedAction, node?: Node): readonly Resource[] => {
  if (node === undefined) return [];
  if (isUp(action)) return regularOf(clone).filter((each) => seatOf(draft, each) === node);
  return clone.instances.filter((each) => homeOf(each) === node);
};

const seatOf = ({ ladders }: Draft, resource: Resource): Node | undefined =>
  leavesOf(resource).flatMap((leaf) => ladders.get(leaf)?.seat.node ?? [])[0];

const homeOf = (resource: Resource): Node | undefined => leavesOf(resource).flatMap(({ active }) => active)[0]?.node;

const placeOf = (draft: Draft, resource: Resource): Node | undefined => seatOf(draft, resource) ?? homeOf(resource);

/**
 * The steps of `first` that make `then` begin anew. A clone as a whole concerns another clone; anything else cares only
 * for the instance on its own node.
 */
function causesFor(draft: Draft, first: Resource, action: OrderedAction, undo: Step, then: Resource): readonly Step[] {
  if (first.kind === 'primitive' && action === 'start') return [renewalOf(draft, draft.ladders.get(first) as Ladder)];
  if (first.kind !== 'clone' || then.kind === 'clone' || cloneOf(then) !== undefined)
    return endOf(draft, first, action);
  const beside = instancesOn(draft, first, action, undo.node ?? placeOf(draft, then));
  return beside.flatMap((each) => endOf(draft, each, action)).filter(({ impossible }) => impossible === undefined);
}
