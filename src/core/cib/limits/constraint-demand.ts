/**
 * Computes how many elements the constraints of a CIB amount to, once the scheduler has written out their tags,
 * templates, sets and patterns as constraints on one or two resources.
 */
import type { RawElement } from '../model.ts';
import { parseBoolean, parseScore } from '../values.ts';
import type { ExpandedSizes } from './expanded-size.ts';
import { cached } from './resource-demand.ts';

export function constraintElements(
  section: (name: string) => RawElement[],
  primitives: readonly RawElement[],
  sizes: ExpandedSizes,
): number {
  const members = new Map(section('tags').map(({ attributes, children }) => [attributes['id'], children.length]));
  for (const { template } of primitives.map(({ attributes }) => attributes))
    if (template !== undefined) members.set(template, (members.get(template) ?? 0) + 1);
  const count = (id: string | undefined): number => (id === undefined ? 0 : (members.get(id) ?? 1));
  const countIn = cached(({ children }) => sumOf(children, ({ attributes }) => count(attributes['id'])));
  const topLevel = section('resources').length;

  return sumOf(section('constraints'), (constraint) => {
    const { name, attributes, children } = constraint;
    const sets = children.filter((child) => child.name === 'resource_set').map((set) => sizes.resolved(set));
    const rules = sumOf(children, (child) => (child.name === 'resource_set' ? 0 : sizes.of(child).elements));
    const listed = sumOf(sets, countIn);
    if (name === 'rsc_order' || name === 'rsc_colocation') {
      const { first, then, rsc, 'with-rsc': primary } = attributes;
      return rules + listed + count(first ?? rsc) * count(then ?? primary) + pairsOf(constraint, sets, countIn);
    }
    // A pattern is tried on every resource, and may match them all.
    const matched = attributes['rsc-pattern'] === undefined ? 0 : topLevel;
    return Math.max(1, listed + count(attributes['rsc']) + matched) * (1 + rules);
  });
}

function pairsOf(constraint: RawElement, sets: readonly RawElement[], countIn: (set: RawElement) => number): number {
  const isColocation = constraint.name === 'rsc_colocation';
  // Only one end of a sequential set is linked to its neighbour. An order needs the explicit attribute for that.
  const isChain = ({ attributes }: RawElement): boolean => parseBoolean(attributes['sequential']) ?? isColocation;
  return sumOf([...sets.entries()], ([index, set]) => {
    const next = sets[index + 1];
    const linksAll = parseBoolean(set.attributes['require-all']) === false;
    const linked = (side: RawElement): number => (isChain(side) && !linksAll ? 1 : countIn(side));
    const score = parseScore(set.attributes['score'] ?? constraint.attributes['score']) ?? 0;
    const within = isColocation && isChain(set) && score < 0 ? (countIn(set) * (countIn(set) - 1)) / 2 : 0;
    return within + (next === undefined ? 0 : linked(set) * linked(next));
  });
}

export const sumOf = <Item>(items: readonly Item[], amountOf: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + amountOf(item), 0);
