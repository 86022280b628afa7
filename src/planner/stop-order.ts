/**
 * Derives a fixed stop order from the groups and mandatory orders of a CIB. It is needed when resources must stop
 * without a plan from the scheduler: by the guardian (part of the separate process that runs the agents) after the
 * daemon has died, or by a node that leaves while it is alone. Resources are identified by the daemon's keys
 * (`resource-keys.ts`); the promoted role of an instance has its own key, and stopping that is a demotion.
 *
 * The file also derives what a resource needs on its own node before it starts (`localPrerequisites`). The daemon uses
 * that to hold a resource back while one that it depends on is missing.
 */
import { infinity } from '../core/cib/values.ts';
import { type ClusterState, type Group, type Primitive, promoted, type Resource } from '../core/scheduler/model.ts';
import { primitivesOf } from '../core/scheduler/resource-queries.ts';
import { resourceKeyOf, roleKey } from './resource-keys.ts';

/**
 * Returns, for each key, the keys that must stop before it. Keys that are not in `known`, the resources that the daemon
 * has, are left out.
 */
export function stopPrerequisites(
  cluster: ClusterState,
  known: ReadonlySet<string>,
): ReadonlyMap<string, readonly string[]> {
  const before = new Map<string, Set<string>>();
  const add = (later: string, earlier: string): void => {
    if (later === earlier || !known.has(later) || !known.has(earlier)) return;
    before.set(later, (before.get(later) ?? new Set()).add(earlier));
  };
  const addAll = (later: readonly Primitive[], earlier: readonly Primitive[]): void => {
    for (const primitive of later) for (const other of earlier) add(resourceKeyOf(primitive), resourceKeyOf(other));
  };
  for (const resource of cluster.resourceById.values())
    if (resource.kind === 'group') addGroup(resource, (later, earlier) => addAll([later], [earlier]));
  // A `reverse` order is the stopping half of a symmetrical constraint: `first` stops before `then`.
  for (const { first, then, kind, reverse } of cluster.orders)
    if (reverse && kind === 'mandatory') addAll(primitivesOf(then), first.flatMap(primitivesOf));
  // Resources that depend on an instance stop before it is demoted, and it is demoted before it stops.
  for (const [key, earlier] of [...before]) for (const earlierKey of earlier) add(roleKey(key), earlierKey);
  for (const primitive of cluster.primitives) add(resourceKeyOf(primitive), roleKey(resourceKeyOf(primitive)));
  return new Map([...before].map(([key, earlier]) => [key, [...earlier]]));
}

/** Returns, for each key, the keys that must run on the same node and start before it. */
export function localPrerequisites(
  { resourceById, orders, colocations, primitives }: ClusterState,
  known: ReadonlySet<string>,
): ReadonlyMap<string, readonly string[]> {
  const prerequisites = new Map<string, Set<string>>();
  const add = (dependent: string, prerequisite: string): void => {
    if (dependent !== prerequisite && known.has(dependent) && known.has(prerequisite))
      prerequisites.set(dependent, (prerequisites.get(dependent) ?? new Set()).add(prerequisite));
  };
  for (const resource of resourceById.values())
    if (resource.kind === 'group')
      addGroup(resource, (prerequisite, dependent) => add(resourceKeyOf(dependent), resourceKeyOf(prerequisite)));
  for (const { first, firstAction, then, thenAction, kind, reverse, anyOf } of orders) {
    // `anyOf` is require-all=false: any one resource of `first` suffices, so none of them is a fixed prerequisite. The
    // exception is a single primitive, to which there is no alternative.
    const hasChoice = anyOf && (first.length > 1 || first[0]?.kind !== 'primitive');
    if (reverse || hasChoice || kind !== 'mandatory' || thenAction !== 'start') continue;
    // An order alone can be met on the other node. Only a mandatory colocation makes it a need on the same node.
    const isColocatedWith = (primary: Resource): boolean =>
      colocations.some(
        (colocation) => colocation.dependent === then && colocation.primary === primary && colocation.score >= infinity,
      );
    for (const prerequisite of first.filter(isColocatedWith).flatMap(primitivesOf))
      for (const dependent of primitivesOf(then))
        add(
          resourceKeyOf(dependent),
          firstAction === 'promote' ? roleKey(resourceKeyOf(prerequisite)) : resourceKeyOf(prerequisite),
        );
  }
  // An instance must run before it can be promoted.
  for (const primitive of primitives) add(roleKey(resourceKeyOf(primitive)), resourceKeyOf(primitive));
  return new Map([...prerequisites].map(([key, keys]) => [key, [...keys]]));
}

type KeysByKey = Map<string, string[]>;

/** Returns, for each key, the keys that it needs by mandatory colocations, and those that must not stop before it. */
export function constraintDependencies(
  { orders, colocations }: ClusterState,
  known: ReadonlySet<string>,
): { readonly colocated: KeysByKey; readonly ordered: KeysByKey } {
  const keysOf = (resources: readonly Resource[], isPromoted: boolean): string[] =>
    [...new Set(resources.flatMap(primitivesOf).map(resourceKeyOf))]
      .map((key) => (isPromoted && known.has(roleKey(key)) ? roleKey(key) : key))
      .filter((key) => known.has(key));
  const add = (to: KeysByKey, dependents: readonly string[], needed: readonly string[]): void => {
    for (const key of dependents) to.set(key, [...(to.get(key) ?? []), ...needed.filter((other) => other !== key)]);
  };
  const [colocated, ordered]: [KeysByKey, KeysByKey] = [new Map(), new Map()];
  // With another `node-attribute`, the two resources may run on different nodes.
  for (const { dependent, dependentRole, primary, primaryRole, score, attribute } of colocations)
    if (score >= infinity && attribute === '#uname')
      add(colocated, keysOf([dependent], dependentRole === promoted), keysOf([primary], primaryRole === promoted));
  for (const { first, firstAction, then, thenAction, kind } of orders)
    if (kind === 'mandatory' && [firstAction, thenAction].every((action) => action === 'stop' || action === 'demote'))
      add(ordered, keysOf(first, firstAction === 'demote'), keysOf([then], thenAction === 'demote'));
  return { colocated, ordered };
}

/** Calls `add` for each pair of neighbours. "Later" and "earlier" refer to stopping, so `later` is the left one. */
function addGroup({ members }: Group, add: (later: Primitive, earlier: Primitive) => void): void {
  for (const [index, member] of members.entries()) if (index > 0) add(members[index - 1]!, member);
}
