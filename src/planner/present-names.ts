/**
 * Agents name attributes after the resource as they are called: `master-NAME`, `NAME-status`. One that was renamed while it ran is called
 * by its former name, and what its agent says counts by the one that the configuration has now.
 */
import type { Attributes, NvSet } from '../core/cib/model.ts';

/** What is missing under the present names. `called`: the former ones, by resource. */
export function attributesUnderCurrentNames(
  permanent: readonly NvSet[],
  transient: Attributes,
  formerNames: Readonly<Record<string, string>>,
): Attributes {
  const names = Object.entries(formerNames);
  if (names.length === 0) return {};
  const pairs = permanent.flatMap((set) => set.pairs).map(({ name = '', value = '' }) => [name, value] as const);
  const attributes = [...pairs, ...Object.entries(transient)];
  return Object.fromEntries(
    names.flatMap(([present, former]) =>
      attributes.flatMap(([name, value]) => {
        if (name.endsWith(`-${former}`)) return [[`${name.slice(0, -former.length)}${present}`, value]];
        return name.startsWith(`${former}-`) ? [[`${present}${name.slice(former.length)}`, value]] : [];
      }),
    ),
  );
}
