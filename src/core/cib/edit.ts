/**
 * Edits of the typed CIB model: replace or remove a part by its ID, and set a cluster property or an attribute.
 *
 * Each function returns a new CIB, or the same object if nothing changed, so callers can test for a change with `===`.
 * The administrative operations, such as stopping a resource or putting a node in standby, are built from them.
 */
import { changeIdentified, findById, idsOf } from './identified-parts.ts';
import { newId, pairId } from './ids.ts';
import type { Cib, NvPair, NvSet } from './model.ts';
import { namesOf, type OptionScope, optionNamed } from './options.ts';

export { findById, idsOf };

/** Replaces the part with this ID. Returns the same CIB if there is no such part. */
export function replaceById(cib: Cib, id: string, replacement: object): Cib {
  return changeIdentified(cib, (part) => (part.id === id ? replacement : part.value));
}

/**
 * Removes the part with this ID and everything inside it. Removing the child of a clone removes the clone. References
 * to the part are not changed.
 */
export function removeById(cib: Cib, id: string): Cib {
  return changeIdentified(cib, (part) => (part.id === id ? undefined : part.value));
}

/**
 * Sets a cluster property, or removes it if `value` is undefined. A property that is present under its other name keeps
 * that name.
 */
export function setProperty(cib: Cib, name: string, value: string | undefined): Cib {
  const { configuration } = cib;
  const change: PairChange = { cib, base: 'cib-bootstrap-options', scope: 'cluster', name, value };
  const properties = changedSets(configuration.properties, change);
  return properties === configuration.properties ? cib : { ...cib, configuration: { ...configuration, properties } };
}

export type SetField = 'meta' | 'params' | 'utilization' | 'attributes';

const suffixOf: Readonly<Record<SetField, string>> = {
  meta: 'meta_attributes',
  params: 'instance_attributes',
  utilization: 'utilization',
  attributes: 'instance_attributes',
};

/**
 * Sets an attribute of the part with this ID, or removes it if `value` is undefined. `field` is `meta`, `params` or
 * `utilization` for a resource, template or operation, and `attributes` or `utilization` for a node. The first set
 * without a rule is changed, and is created if necessary. Returns the same CIB if the part does not exist or cannot
 * have such a set.
 */
export function setAttribute(cib: Cib, id: string, field: SetField, name: string, value: string | undefined): Cib {
  const owner = findById(cib, id)?.value as (Readonly<Record<string, unknown>> & { uname?: string }) | undefined;
  const sets = owner?.[field];
  if (owner === undefined || !Array.isArray(sets)) return cib;
  const base = `${owner.uname ?? id}-${suffixOf[field]}`;
  // The scope `clone` includes the meta attributes of every resource.
  const scope = field === 'meta' ? 'clone' : undefined;
  return replaceById(cib, id, { ...owner, [field]: changedSets(sets, { cib, base, scope, name, value }) });
}

interface PairChange {
  readonly cib: Cib;
  /** The ID for the set, if one must be created. */
  readonly base: string;
  /** The table in which to look up the option's other names, or undefined if the set has free-form names. */
  readonly scope: OptionScope | undefined;
  readonly name: string;
  readonly value: string | undefined;
}

function changedSets(sets: readonly NvSet[], change: PairChange): readonly NvSet[] {
  const index = sets.findIndex(({ rule, idRef }) => rule === undefined && idRef === undefined);
  const set = sets[index];
  if (set === undefined) {
    if (change.value === undefined) return sets;
    const taken = idsOf(change.cib);
    const id = newId(taken, change.base);
    taken.add(id);
    return [...sets, { id, pairs: [newPair(id, change.name, change.value, taken)] }];
  }
  const pairs = changedPairs(set, change);
  if (pairs === set.pairs) return sets;
  // A set that becomes empty is removed, because nothing else would ever remove it.
  return pairs.length === 0 ? sets.toSpliced(index, 1) : sets.with(index, { ...set, pairs });
}

function changedPairs(set: NvSet, { cib, base, scope, name, value }: PairChange): readonly NvPair[] {
  const option = scope === undefined ? undefined : optionNamed(scope, name);
  const names = option === undefined ? [name] : namesOf(option);
  const index = set.pairs.findIndex((pair) => pair.name !== undefined && names.includes(pair.name));
  const pair = set.pairs[index];
  if (value === undefined) return pair === undefined ? set.pairs : set.pairs.toSpliced(index, 1);
  if (pair === undefined) return [...set.pairs, newPair(set.id ?? base, name, value, idsOf(cib))];
  return pair.value === value ? set.pairs : set.pairs.with(index, { ...pair, value });
}

function newPair(setId: string, name: string, value: string, taken: ReadonlySet<string>): NvPair {
  return { id: newId(taken, pairId(setId, name)), name, value };
}
