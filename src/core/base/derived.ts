/**
 * Memoizes values that are computed from an immutable object, such as an index of a list. `derived(f)` calls `f` once
 * for each object, and the cached value is freed with the object. The daemon uses it for lookups that it repeats for
 * hundreds of resources at every event.
 */
export function derived<From extends object, Value extends NonNullable<unknown>>(
  derive: (from: From) => Value,
): (from: From) => Value {
  const known = new WeakMap<From, Value>();
  // Most callers pass the same object many times in a row.
  let last: From | undefined;
  let value: Value;
  return (from) => {
    if (from === last) return value;
    value = known.get(from) ?? derive(from);
    last = from;
    known.set(from, value);
    return value;
  };
}

/** Returns a cached set of the names in a list. */
export const setOf = derived((names: readonly string[]): ReadonlySet<string> => new Set(names));

/** Indexes items by key. If several have the same key, the first wins. */
export function byKey<Item extends { readonly key: string }>(items: readonly Item[]): ReadonlyMap<string, Item> {
  const index = new Map<string, Item>();
  for (let at = items.length - 1; at >= 0; at--) index.set(items[at]!.key, items[at]!);
  return index;
}
