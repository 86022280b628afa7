/** Bounds the maps in which the watchers of alerts remember operations and fencing attempts until their results arrive. */

/** A node never has more in progress. */
const pendingMax = 4000;

/** Sets the entry. In a full map, a new entry replaces the oldest. */
export function remember<Key, Value>(pending: Map<Key, Value>, key: Key, value: Value): void {
  const [oldest] = pending.keys();
  if (pending.size >= pendingMax && !pending.has(key) && oldest !== undefined) pending.delete(oldest);
  pending.set(key, value);
}
