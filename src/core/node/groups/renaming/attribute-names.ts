/**
 * Translates the node attributes of renamed resources for the scheduler. The planner calls this when it builds the
 * status section of the CIB. It imports this file directly and not through identity.ts, so that it does not load the
 * node machine.
 *
 * Agents name attributes after their resource, as in `master-NAME` or `NAME-status`. The agent of a resource that was
 * renamed while it ran still receives the former name (agent-names.ts), but the scheduler looks for attributes under
 * the current one.
 *
 * The planner is the process that stores the CIB and runs the scheduler.
 */

type NameMap = Readonly<Record<string, string>>;

interface AttributeSet {
  readonly pairs: readonly { readonly name?: string | undefined; readonly value?: string | undefined }[];
}

/**
 * Returns a copy, under the current name, of each attribute whose name begins with `FORMER-` or ends with `-FORMER`.
 * `formerNames` maps the current name of a resource to its former one. A transient attribute overrides a permanent one.
 */
export function attributesUnderCurrentNames(
  permanent: readonly AttributeSet[],
  transient: NameMap,
  formerNames: NameMap,
): NameMap {
  const renames = Object.entries(formerNames);
  if (renames.length === 0) return {};
  const pairs = permanent.flatMap((set) => set.pairs).map(({ name = '', value = '' }) => [name, value] as const);
  const attributes = [...pairs, ...Object.entries(transient)];
  return Object.fromEntries(
    renames.flatMap(([current, former]) =>
      attributes.flatMap(([name, value]) => {
        if (name.endsWith(`-${former}`)) return [[`${name.slice(0, -former.length)}${current}`, value]];
        return name.startsWith(`${former}-`) ? [[`${current}${name.slice(former.length)}`, value]] : [];
      }),
    ),
  );
}
