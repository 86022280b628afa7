/**
 * Small helpers for the CIB elements that the statements of `crm configure` create: building an element, reading its
 * ID, converting scores between crmsh's and the CIB's spelling, and comparing elements.
 *
 * Parsers create inner elements without IDs. The draft generates those when the statement is applied.
 */
import { derived } from '../../../core/base/derived.ts';
import type { Attributes, RawElement } from '../../../core/cib/model.ts';
import { append } from '../../../core/scheduler/collections.ts';

export function element(
  name: string,
  attributes: Readonly<Record<string, string | undefined>>,
  children: readonly RawElement[] = [],
): RawElement {
  const given = Object.entries(attributes).filter((pair): pair is [string, string] => pair[1] !== undefined);
  return { name, attributes: Object.fromEntries(given), children };
}

export const idOf = ({ attributes }: { readonly attributes: Attributes }): string => attributes['id'] ?? '';

/**
 * Converts a score as typed to the CIB's spelling: `inf` and `mandatory` become INFINITY, and `advisory` becomes 0.
 * Returns undefined if the text is no score.
 */
export function scoreOf(text: string): string | undefined {
  const word = { mandatory: 'INFINITY', advisory: '0' }[text.toLowerCase()];
  if (word !== undefined) return word;
  const match = /^([+-]?)(inf(?:inity)?|\d+)$/i.exec(text);
  if (match === null) return undefined;
  const [, sign] = match;
  return /^\d/.test(match[2]!) ? `${sign}${match[2]}` : `${sign}INFINITY`;
}

/** Converts a score to the spelling of `show`, in which INFINITY is `inf`. */
export const shortScore = (score: string): string => score.replace(/^([+-]?)INFINITY$/, '$1inf');

export const isId = (text: string): boolean => /^[\p{L}_][\p{L}\p{N}\p{M}_.-]*$/u.test(text);

/** Returns whether a tree contains an element that equals this one, whatever the order of their attributes. */
export function containsElement(tree: RawElement, wanted: RawElement): boolean {
  const text = comparableText(wanted);
  const candidates = elementsIn(tree).get(keyOf(wanted)) ?? [];
  return candidates.some((candidate) => candidate === wanted || comparableText(candidate) === text);
}

const keyOf = (part: RawElement): string => `${part.name} ${idOf(part)}`;

const elementsIn = derived((tree: RawElement): ReadonlyMap<string, readonly RawElement[]> => {
  const found = new Map<string, RawElement[]>();
  const visit = (part: RawElement): void => {
    append(found, keyOf(part), part);
    for (const child of part.children) visit(child);
  };
  visit(tree);
  return found;
});

function comparableText({ name, attributes, children }: RawElement): string {
  const sorted = Object.entries(attributes).sort(([left], [right]) => (left < right ? -1 : 1));
  return `<${name} ${JSON.stringify(sorted)}${children.map(comparableText).join('')}>`;
}
