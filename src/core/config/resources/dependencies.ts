/** Follows the dependencies that the stop order table of crm mode records for each resource. */

export interface Dependencies {
  /** The resources that must run on the same node before this one starts. */
  readonly dependsOn?: readonly string[];
  /** Further resources that must run on the same node, by a mandatory colocation. */
  readonly colocatedWith?: readonly string[];
  /** Further resources that must not stop before this one, by a mandatory order. They may run on either node. */
  readonly orderedAfter?: readonly string[];
}

export type DependencyTable = Readonly<Record<string, Dependencies>>;

/** Maps each direct or indirect dependency of `dependents` to the first of them that needs it. */
export function dependenciesOf(
  dependents: readonly string[],
  table: DependencyTable | undefined,
  scope: 'sameNode' | 'anyNode',
): Map<string, string> {
  const found = new Map<string, string>();
  for (const dependent of dependents) {
    const open = [dependent];
    // The loop also visits the keys that it adds.
    for (const key of open) {
      const { dependsOn = [], colocatedWith = [], orderedAfter = [] } = table?.[key] ?? {};
      for (const dependency of [...dependsOn, ...colocatedWith, ...(scope === 'anyNode' ? orderedAfter : [])]) {
        if (dependency === dependent || found.has(dependency)) continue;
        found.set(dependency, dependent);
        open.push(dependency);
      }
    }
  }
  return found;
}

/** Returns the fields of an entry without repetitions and empty lists. */
export function dependencyFields(
  dependsOn: readonly string[],
  colocated: readonly string[],
  ordered: readonly string[],
): Dependencies {
  const listed = new Set(dependsOn);
  const colocatedWith = [...new Set(colocated)].filter((key) => !listed.has(key));
  for (const key of colocatedWith) listed.add(key);
  const orderedAfter = [...new Set(ordered)].filter((key) => !listed.has(key));
  return {
    ...(dependsOn.length === 0 ? {} : { dependsOn }),
    ...(colocatedWith.length === 0 ? {} : { colocatedWith }),
    ...(orderedAfter.length === 0 ? {} : { orderedAfter }),
  };
}

/**
 * Returns the dependencies of a removed resource. Indirect ones that remain in `next` become direct, because the
 * resources and constraints in between may have been removed too.
 */
export function dependenciesOfRemoved(key: string, former: DependencyTable, next: DependencyTable): Dependencies {
  const { dependsOn = [], colocatedWith = [], orderedAfter = [] } = former[key] ?? {};
  const remaining = (scope: 'sameNode' | 'anyNode'): string[] =>
    [...dependenciesOf([key], former, scope).keys()].filter((dependency) => next[dependency] !== undefined);
  return dependencyFields(
    dependsOn,
    [...colocatedWith, ...remaining('sameNode')],
    [...orderedAfter, ...remaining('anyNode')],
  );
}
