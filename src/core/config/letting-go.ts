/**
 * In which order the things of a cluster are let go of where no plan says so: by the guardian of a daemon that is gone, and by a
 * node that leaves alone. What belongs to different chains does not wait for one another.
 */
export interface LettingGo {
  /** These stop first. */
  readonly after: readonly string[];
  readonly timeoutMs: number;
  /** These must run on the same node before it does. */
  readonly restsOn?: readonly string[];
  /** The resource is in maintenance or has `is-managed=false`, so it is left running. */
  readonly isUnmanaged?: true;
}

export type LettingGoTable = Readonly<Record<string, LettingGo>>;

/** `next`, and how `gone` was to be stopped: by a former table, which names it still. */
export function withFormer(
  next: LettingGoTable,
  former: LettingGoTable | undefined,
  gone: ReadonlySet<string>,
): LettingGoTable {
  const table: Record<string, LettingGo> = { ...next };
  for (const [key, before] of Object.entries(former ?? {})) {
    const { after } = before;
    const present = next[key];
    if (gone.has(key)) table[key] = before;
    else if (present !== undefined && after.some((sooner) => gone.has(sooner)))
      table[key] = { ...present, after: [...new Set([...present.after, ...after.filter((each) => gone.has(each))])] };
  }
  return table;
}

/** Of those that are held, what has to stop before `key`. Through what is not held it still counts. */
export function heldBefore(key: string, held: ReadonlySet<string>, table: LettingGoTable | undefined): string[] {
  const seen = new Set([key]);
  const found: string[] = [];
  const look = (at: string): void => {
    for (const sooner of table?.[at]?.after ?? []) {
      if (seen.has(sooner)) continue;
      seen.add(sooner);
      if (held.has(sooner)) found.push(sooner);
      else look(sooner);
    }
  };
  look(key);
  return found;
}

/** Whatever stops first comes first; in a circle somebody has to begin. */
export function inStopOrder(held: ReadonlySet<string>, table: LettingGoTable | undefined): string[] {
  const order = new Set<string>();
  const begun = new Set<string>();
  const add = (key: string): void => {
    if (begun.has(key)) return;
    begun.add(key);
    for (const sooner of heldBefore(key, held, table)) add(sooner);
    order.add(key);
  };
  for (const key of held) add(key);
  return [...order];
}
