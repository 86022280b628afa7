/** Small things that every statement makes: elements of a CIB without ids, which are added when the statement takes effect. */
import type { Attributes, RawElement } from '../../../core/cib/model.ts';

export function element(
  name: string,
  attributes: Readonly<Record<string, string | undefined>>,
  children: readonly RawElement[] = [],
): RawElement {
  const given = Object.entries(attributes).filter((pair): pair is [string, string] => pair[1] !== undefined);
  return { name, attributes: Object.fromEntries(given), children };
}

export const idOf = ({ attributes }: { readonly attributes: Attributes }): string => attributes['id'] ?? '';

/** `inf` in any spelling is INFINITY, and so is "mandatory"; "advisory" is 0. */
export function scoreOf(text: string): string | undefined {
  const word = { mandatory: 'INFINITY', advisory: '0' }[text.toLowerCase()];
  if (word !== undefined) return word;
  const match = /^([+-]?)(inf(?:inity)?|\d+)$/i.exec(text);
  if (match === null) return undefined;
  const [, sign] = match;
  return /^\d/.test(match[2]!) ? `${sign}${match[2]}` : `${sign}INFINITY`;
}

/** As people write it. */
export const shortScore = (score: string): string => score.replace(/^([+-]?)INFINITY$/, '$1inf');

export const isId = (text: string): boolean => /^[\p{L}_][\p{L}\p{N}\p{M}_.-]*$/u.test(text);

/** The same for elements that say the same, in whichever order their attributes stand; that of a child is a part of its parent's. */
export function comparableText({ name, attributes, children }: RawElement): string {
  const sorted = Object.entries(attributes).sort(([left], [other]) => (left < other ? -1 : 1));
  return `<${name} ${JSON.stringify(sorted)}${children.map(comparableText).join('')}>`;
}
