/**
 * In which order the things of a cluster are let go of where no plan says so: by the guardian of a daemon that is gone, and by a
 * node that leaves alone. What belongs to different chains does not wait for one another.
 */
export interface StopOrderEntry {
  /** These stop first. */
  readonly after: readonly string[];
  readonly timeoutMs: number;
  /** These must run on the same node before it does. */
  readonly restsOn?: readonly string[];
  /** The resource is in maintenance or has `is-managed=false`, so it is left running. */
  readonly isUnmanaged?: true;
}

export type StopOrderTable = Readonly<Record<string, StopOrderEntry>>;

/** `next`, and how `gone` was to be stopped: by a former table, which names it still. */
export function withRemovedResources(
  next: StopOrderTable,
  former: StopOrderTable | undefined,
  removed: ReadonlySet<string>,
): StopOrderTable {
  const table: Record<string, StopOrderEntry> = { ...next };
  for (const [key, before] of Object.entries(former ?? {})) {
    const { after } = before;
    const present = next[key];
    if (removed.has(key)) table[key] = before;
    else if (present !== undefined && after.some((earlier) => removed.has(earlier)))
      table[key] = {
        ...present,
        after: [...new Set([...present.after, ...after.filter((name) => removed.has(name))])],
      };
  }
  return table;
}

/** Of those that are held, what has to stop before `key`. Through what is not held it still counts. */
export function heldStoppingBefore(
  key: string,
  held: ReadonlySet<string>,
  table: StopOrderTable | undefined,
): string[] {
  const seen = new Set([key]);
  const found: string[] = [];
  const visit = (at: string): void => {
    for (const earlier of table?.[at]?.after ?? []) {
      if (seen.has(earlier)) continue;
      seen.add(earlier);
      if (held.has(earlier)) found.push(earlier);
      else visit(earlier);
    }
  };
  visit(key);
  return found;
}

/** Whatever stops first comes first; in a circle somebody has to begin. */
export function inStopOrder(held: ReadonlySet<string>, table: StopOrderTable | undefined): string[] {
  const order = new Set<string>();
  const begun = new Set<string>();
  const add = (key: string): void => {
    if (begun.has(key)) return;
    begun.add(key);
    for (const earlier of heldStoppingBefore(key, held, table)) add(earlier);
    order.add(key);
  };
  for (const key of held) add(key);
  return [...order];
}
