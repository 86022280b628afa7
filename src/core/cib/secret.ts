/**
 * Applies the definition of a secret (`base/secret.ts`) to a CIB. Secrets are in the attribute `value` of two elements:
 * an nvpair (a parameter, attribute or property) and the recipient of an alert.
 */
import { maskedValue, maskRecipient, maskValue, secretsInRecipient, secretsInValue } from '../base/secret.ts';
import type { RawElement } from './model.ts';

/** Returns the element's `value` as it may be shown. */
export function shownValueOf({ name, attributes }: Pick<RawElement, 'name' | 'attributes'>): string | undefined {
  const { value } = attributes;
  if (value === undefined) return undefined;
  if (name === 'recipient') return maskRecipient(value);
  if (name === 'nvpair') return maskValue(attributes['name'], value);
  // A rule that compares a secret node attribute with a value contains the secret.
  return name === 'expression' ? maskValue(attributes['attribute'], value) : value;
}

/** Returns the element with all secrets in it masked, at any depth. */
export function maskTree(element: RawElement): RawElement {
  const value = shownValueOf(element);
  const attributes = value === undefined ? element.attributes : { ...element.attributes, value };
  return { ...element, attributes, children: element.children.map(maskTree) };
}

/** Returns all secrets in the element, at any depth, for `maskText`. */
export function secretsInTree({ name, attributes, children }: RawElement): readonly string[] {
  return [...secretsInAttributes(name, attributes), ...children.flatMap(secretsInTree)];
}

function secretsInAttributes(element: string, attributes: RawElement['attributes']): readonly string[] {
  const { name, attribute, value } = attributes;
  if (value === undefined) return [];
  return element === 'recipient' ? secretsInRecipient(value) : secretsInValue(name ?? attribute, value);
}

/**
 * Returns whether `submitted` is only the masked form of the value of `known`. Users submit what they have read, so
 * that means "unchanged". An older daemon masks with more stars.
 */
export function isMaskedFormOf(submitted: string | undefined, known: RawElement): boolean {
  if (submitted === undefined || known.attributes['value'] === undefined || !submitted.includes(maskedValue))
    return false;
  return /^\*+$/.test(submitted) || submitted === shownValueOf(known);
}

const valueTag = /<(nvpair|recipient|expression)((?:\s+[\w:.-]+\s*=\s*(?:"[^"]*"|'[^']*'))*)/g;
const xmlAttribute = /([\w:.-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;

/** Masks the secrets in XML text, which may be a fragment or damaged. Everything else stays as it is written. */
export function maskXmlText(text: string): string {
  return text.replace(valueTag, (tag, name: string, rest: string) => {
    const attributes = attributesIn(rest);
    const shown = shownValueOf({ name, attributes });
    if (shown === attributes['value']) return tag;
    const replaced = rest.replace(xmlAttribute, (whole, key) =>
      key === 'value' ? `value="${escaped(shown!)}"` : whole,
    );
    return `<${name}${replaced}`;
  });
}

/** Returns the secrets in XML text, which may be a fragment or damaged. */
export const secretsInXmlText = (text: string): readonly string[] =>
  Array.from(text.matchAll(valueTag)).flatMap(([, name, rest]) => secretsInAttributes(name!, attributesIn(rest!)));

const attributesIn = (text: string): Record<string, string> =>
  Object.fromEntries(
    Array.from(text.matchAll(xmlAttribute), ([, name, double, single]) => [name!, unescaped(double ?? single!)]),
  );

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

const unescaped = (text: string): string =>
  text.replace(/&(?:(amp|lt|gt|quot|apos)|#(\d{1,5}|x[\da-fA-F]{1,4}));/g, (_, name?: string, code?: string) =>
    name === undefined ? String.fromCodePoint(Number(`0${code}`)) : entities[name]!,
  );

const escaped = (text: string): string => text.replace(/[&<"\n]/g, (character) => `&#${character.charCodeAt(0)};`);
