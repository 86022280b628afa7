/**
 * Finds parts of a CIB by their IDs. Each list is indexed at its first use, so that a lookup for each of thousands of
 * resources stays cheap.
 */
import { derived } from '../base/derived.ts';
import { primitivesIn } from './ignored-settings.ts';
import type { Cib, Constraint, Primitive, ResourceDefinition } from './model.ts';

/** Returns a function that finds the first item of an immutable list that has a key. */
export function finderBy<Item>(
  keysOf: (item: Item) => readonly (string | undefined)[],
): (items: readonly Item[], key: string) => Item | undefined {
  // `derived` would keep the last list alive, and with it a whole status of the cluster in the planner.
  const indexes = new WeakMap<readonly Item[], Map<string | undefined, Item>>();
  return (items, wanted) => {
    let index = indexes.get(items);
    if (index === undefined) {
      index = new Map();
      for (const item of items) for (const key of keysOf(item)) if (!index.has(key)) index.set(key, item);
      indexes.set(items, index);
    }
    return index.get(wanted);
  };
}

/** Returns the primitives of a list of resources, including those in groups and clones. */
export const allPrimitives = derived((resources: readonly ResourceDefinition[]): readonly Primitive[] =>
  resources.flatMap(primitivesIn),
);

const findPrimitive = finderBy(({ id }: Primitive) => [id]);
const findConstraint = finderBy(({ id }: Constraint) => [id]);

export const primitiveWithId = ({ configuration }: Cib, id: string): Primitive | undefined =>
  findPrimitive(allPrimitives(configuration.resources), id);

export const constraintWithId = ({ configuration }: Cib, id: string): Constraint | undefined =>
  findConstraint(configuration.constraints, id);
