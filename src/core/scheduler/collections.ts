/** Small helpers for lists and maps that all stages of the scheduler use. */

/** Appends `values` to the list stored under `key`, and creates the list if there is none. */
export function append<Key, Value>(lists: Map<Key, Value[]>, key: Key, ...values: readonly Value[]): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [...values]);
  else list.push(...values);
}

/**
 * Returns a copy of `items`, sorted by a list of keys: the first key that differs decides, and the lower value comes
 * first (`false` before `true`). Items with equal keys keep their order. Negate a number to get the highest first.
 */
export function sortedBy<Item>(items: readonly Item[], keysOf: (item: Item) => readonly (number | boolean)[]): Item[] {
  if (items.length < 2) return [...items];
  const keyed = items.map((item) => ({ item, keys: keysOf(item).map(Number) }));
  keyed.sort((left, right) => left.keys.reduce((order, key, index) => order || key - right.keys[index]!, 0));
  return keyed.map(({ item }) => item);
}
