/** Changes of a configuration by id, each a function from a CIB to a CIB: what the crm shell's commands are made of. */
import { changeIdentified, findById, idsOf } from './identified-parts.ts';
import { newId, pairId } from './ids.ts';
import type { Cib, NvPair, NvSet } from './model.ts';
import { namesOf, type OptionScope, optionNamed } from './options.ts';

export { findById, idsOf };

/** Puts `replacement` in the place of the part of that id; the same CIB when there is none. */
export function replaceById(cib: Cib, id: string, replacement: object): Cib {
  return changeIdentified(cib, (part) => (part.id === id ? replacement : part.value));
}

/** Takes the part of that id out, with all that is in it; a clone goes with its child. References are left as they are. */
export function removeById(cib: Cib, id: string): Cib {
  return changeIdentified(cib, (part) => (part.id === id ? undefined : part.value));
}

/** Sets a property of the cluster, under the name that is there already if it is there; `undefined` takes it away. */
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
 * Sets an attribute in a set of the part of that id: `meta`, `params` or `utilization` of a resource, template or
 * operation, `attributes` or `utilization` of a node. The first set without a rule is changed; where there is none, one is
 * made. The same CIB when there is no such part or it has no such sets.
 */
export function setAttribute(cib: Cib, id: string, field: SetField, name: string, value: string | undefined): Cib {
  const owner = findById(cib, id)?.value as (Readonly<Record<string, unknown>> & { uname?: string }) | undefined;
  const sets = owner?.[field];
  if (owner === undefined || !Array.isArray(sets)) return cib;
  const base = `${owner.uname ?? id}-${suffixOf[field]}`;
  const scope = field === 'meta' ? 'clone' : undefined;
  return replaceById(cib, id, { ...owner, [field]: changedSets(sets, { cib, base, scope, name, value }) });
}

interface PairChange {
  readonly cib: Cib;
  /** Id of the set if one must be made. */
  readonly base: string;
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
  // A set without anything in it says nothing, and nobody would take it out.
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
