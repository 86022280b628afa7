/**
 * What has to stop before what, for those who let go without a plan: the guardian of a daemon that is gone, and a node that leaves
 * alone. Only what mandatory orders and groups say; the things are named as the daemon knows them.
 */
import { infinity } from '../core/cib/values.ts';
import type { Facts, Group, Primitive, Resource } from '../core/scheduler/model.ts';
import { primitivesOf } from '../core/scheduler/resource-queries.ts';
import { keyOf, roleKey } from './things.ts';

/** By thing: those that stop before it. */
export function stopsFirst(facts: Facts, known: ReadonlySet<string>): ReadonlyMap<string, readonly string[]> {
  const before = new Map<string, Set<string>>();
  const add = (later: string, sooner: string): void => {
    if (later === sooner || !known.has(later) || !known.has(sooner)) return;
    before.set(later, (before.get(later) ?? new Set()).add(sooner));
  };
  const addAll = (later: readonly Primitive[], sooner: readonly Primitive[]): void => {
    for (const one of later) for (const other of sooner) add(keyOf(one), keyOf(other));
  };
  for (const resource of facts.resourceById.values())
    if (resource.kind === 'group') addGroup(resource, (later, sooner) => addAll([later], [sooner]));
  for (const { first, then, kind, reverse } of facts.orders)
    if (reverse && kind === 'mandatory') addAll(primitivesOf(then), first.flatMap(primitivesOf));
  // What rests on an instance is gone before that is demoted.
  for (const [key, sooner] of [...before]) for (const one of sooner) add(roleKey(key), one);
  for (const primitive of facts.primitives) add(keyOf(primitive), roleKey(keyOf(primitive)));
  return new Map([...before].map(([key, sooner]) => [key, [...sooner]]));
}

/** By thing: those that it needs on its own node, and that start before it. */
export function groundsOf(
  { resourceById, orders, colocations, primitives }: Facts,
  known: ReadonlySet<string>,
): ReadonlyMap<string, readonly string[]> {
  const grounds = new Map<string, Set<string>>();
  const add = (thing: string, ground: string): void => {
    if (thing !== ground && known.has(thing) && known.has(ground))
      grounds.set(thing, (grounds.get(thing) ?? new Set()).add(ground));
  };
  for (const resource of resourceById.values())
    if (resource.kind === 'group') addGroup(resource, (ground, thing) => add(keyOf(thing), keyOf(ground)));
  for (const { first, firstAction, then, thenAction, kind, reverse, anyOne } of orders) {
    // Any one of a single primitive is that primitive.
    const hasChoice = anyOne && (first.length > 1 || first[0]?.kind !== 'primitive');
    if (reverse || hasChoice || kind !== 'mandatory' || thenAction !== 'start') continue;
    const isBeside = (primary: Resource): boolean =>
      colocations.some((each) => each.dependent === then && each.primary === primary && each.points >= infinity);
    for (const ground of first.filter(isBeside).flatMap(primitivesOf))
      for (const thing of primitivesOf(then))
        add(keyOf(thing), firstAction === 'promote' ? roleKey(keyOf(ground)) : keyOf(ground));
  }
  for (const primitive of primitives) add(roleKey(keyOf(primitive)), keyOf(primitive));
  return new Map([...grounds].map(([key, some]) => [key, [...some]]));
}

function addGroup({ members }: Group, add: (later: Primitive, sooner: Primitive) => void): void {
  for (const [at, member] of members.entries()) if (at > 0) add(members[at - 1]!, member);
}
