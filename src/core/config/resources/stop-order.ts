/**
 * The order in which the resources of crm mode are stopped when there is no plan from the scheduler: by the guardian (a
 * part of the separate process that runs the agents) after the daemon has died, and by a node that shuts down alone.
 * The table is derived from the CIB's groups and mandatory orders. Resources that do not depend on each other stop in
 * parallel.
 */

import { type Dependencies, dependenciesOfRemoved } from './dependencies.ts';

export interface StopOrderEntry extends Dependencies {
  /** The resources that must stop before this one. */
  readonly after: readonly string[];
  readonly timeoutMs: number;
  /**
   * The resource is in maintenance or has `is-managed=false`, so it is left running. In the guardian's copy, the
   * dependencies of such a resource have the flag too while it runs.
   */
  readonly isUnmanaged?: true;
  /** The resource may run on both nodes. A new daemon needs to know that before it has the CIB. */
  readonly isShared?: true;
}

export type StopOrderTable = Readonly<Record<string, StopOrderEntry>>;

/**
 * Returns the table `next`, extended by the entries that `former` had for the `removed` resources, so that these still
 * stop in the right order.
 */
export function withRemovedResources(
  next: StopOrderTable,
  former: StopOrderTable | undefined,
  removed: ReadonlySet<string>,
): StopOrderTable {
  const table: Record<string, StopOrderEntry> = { ...next };
  for (const [key, before] of Object.entries(former ?? {})) {
    const { after } = before;
    const present = next[key];
    if (removed.has(key)) table[key] = { ...before, ...dependenciesOfRemoved(key, former ?? {}, next) };
    else if (present !== undefined && after.some((earlier) => removed.has(earlier)))
      table[key] = {
        ...present,
        after: [...new Set([...present.after, ...after.filter((name) => removed.has(name))])],
      };
  }
  return table;
}

/**
 * Returns the resources in `held`, those that this node has started, that must stop before `key`. A dependency also
 * counts if it leads through resources that are not held.
 */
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

/** Returns the resources in `held` in stop order. A cycle is broken at the resource where it is entered. */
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

/** Returns the table with the flag `isUnmanaged` of the given entries set or cleared. */
export function withUnmanagedFlag(table: StopOrderTable, keys: Iterable<string>, isSet: boolean): StopOrderTable {
  const changed = [...keys].flatMap((key): [string, StopOrderEntry][] => {
    const entry = table[key];
    if (entry === undefined || (entry.isUnmanaged === true) === isSet) return [];
    const { isUnmanaged: _, ...managed } = entry;
    return [[key, isSet ? { ...managed, isUnmanaged: true } : managed]];
  });
  return changed.length === 0 ? table : { ...table, ...Object.fromEntries(changed) };
}
