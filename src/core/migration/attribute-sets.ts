/** Pieces of a CIB that every part of the import needs. */
import type { NvSet } from '../cib/model.ts';

export const emptyAttributeSets = { meta: [], params: [], utilization: [] } as const;

/** No set where there is nothing to say. */
export function toNvSets(values: Readonly<Record<string, string>>): readonly NvSet[] {
  const list = Object.entries(values).map(([name, value]) => ({ name, value }));
  return list.length === 0 ? [] : [{ pairs: list }];
}
