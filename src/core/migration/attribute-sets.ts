/**
 * Helpers that build the attribute sets of CIB resources, for the import of a haresources configuration
 * (import-cib.ts).
 *
 * The sets and pairs have no IDs. The import generates those at the end, with `completeIds`.
 */
import type { NvSet } from '../cib/model.ts';

export const emptyAttributeSets = { meta: [], params: [], utilization: [] } as const;

/** Returns one set with these values, or no set if there are none. */
export function toNvSets(values: Readonly<Record<string, string>>): readonly NvSet[] {
  const list = Object.entries(values).map(([name, value]) => ({ name, value }));
  return list.length === 0 ? [] : [{ pairs: list }];
}
