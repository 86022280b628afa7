/** What follows from an object that never changes, found out once and forgotten with it. Only there to save work. */
export function derived<From extends object, Value extends NonNullable<unknown>>(
  derive: (from: From) => Value,
): (from: From) => Value {
  const known = new WeakMap<From, Value>();
  // Most ask about the same one hundreds of times in a row.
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

/** For lists of names that are searched for each of hundreds of groups. */
export const setOf = derived((names: readonly string[]): ReadonlySet<string> => new Set(names));

/** Of several with one key the first. */
export function byKey<Item extends { readonly key: string }>(items: readonly Item[]): ReadonlyMap<string, Item> {
  const index = new Map<string, Item>();
  for (let at = items.length - 1; at >= 0; at--) index.set(items[at]!.key, items[at]!);
  return index;
}
