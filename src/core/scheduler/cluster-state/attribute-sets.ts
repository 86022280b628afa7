/**
 * Evaluates the CIB's sets of name-value pairs (`<meta_attributes>`, `<instance_attributes>` and others) for
 * `CibReader`. It resolves `id-ref`, skips sets whose rule does not hold, and decides which value wins if several sets
 * define a name.
 */
import type { Cib, NvPair, NvSet, Rule } from '../../cib/model.ts';
import { parseScore } from '../../cib/values.ts';
import { sortedBy } from '../collections.ts';
import { type RuleContext, ruleHolds } from './rules.ts';

/**
 * Finds the target of an `id-ref` anywhere in the configuration. The index is built on first use, because most CIBs
 * have no references.
 */
export class References {
  readonly #cib: Cib;
  #index: Map<string, object> | undefined;

  constructor(cib: Cib) {
    this.#cib = cib;
  }

  get<Kind extends NvSet | NvPair | Rule>(id: string): Kind | undefined {
    this.#index ??= indexed(this.#cib.configuration);
    return this.#index.get(id) as Kind | undefined;
  }
}

function indexed(root: object): Map<string, object> {
  const index = new Map<string, object>();
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    if ('id' in value && typeof value.id === 'string' && !index.has(value.id)) index.set(value.id, value);
    for (const part of Object.values(value)) visit(part);
  };
  visit(root);
  return index;
}

/** Resolves `id-ref`. The set with the highest score comes first, and sets with equal scores keep their order. */
export function setsByScore(sets: readonly NvSet[], references: References): readonly NvSet[] {
  const found = sets.flatMap((set) => (set.idRef === undefined ? set : (references.get<NvSet>(set.idRef) ?? [])));
  return sortedBy(found, ({ score }) => [-(parseScore(score) ?? 0)]);
}

/** Adds the pairs of `sets` to `values` in the order of `setsByScore`, without replacing existing entries. */
export function addPairs(
  values: Map<string, string>,
  sets: readonly NvSet[],
  references: References,
  context: RuleContext,
): void {
  for (const set of setsByScore(sets, references)) {
    if (set.rule !== undefined && !ruleHolds(set.rule, context)) continue;
    for (const written of set.pairs) {
      const pair = written.idRef === undefined ? written : references.get<NvPair>(written.idRef);
      // A pair with an `id-ref` takes the value of its target, but may give it another name.
      const name = written.name ?? pair?.name;
      if (name !== undefined && pair?.value !== undefined && pair.value !== unset && !values.has(name))
        values.set(name, pair.value);
    }
  }
}

/** An old way to ask for the default value. */
const unset = '#default';
