/**
 * Computes a digest of a CIB's configuration, so that two configurations can be compared without exchanging them.
 *
 * The digest is taken from a canonical text of the element tree, which does not depend on XML layout or on the order of
 * attributes.
 */
import type { Cib, RawElement } from './model.ts';
import { cibToTree } from './xml.ts';

/**
 * Returns the digest of `<configuration>`. Version numbers and the status section do not affect it; the order of
 * elements does.
 * @param hash - for example SHA-256 in hexadecimal. It is a parameter because the core imports no crypto library.
 */
export function configurationDigest(cib: Cib, hash: (text: string) => string): string {
  const configuration = cibToTree(cib).children.find(({ name }) => name === 'configuration');
  return hash(canonicalText(configuration ?? cibToTree(cib)));
}

/**
 * Returns a text that is equal for two elements exactly if they are equal apart from layout and the order of
 * attributes.
 */
export function canonicalText(element: RawElement): string {
  const parts: string[] = [];
  collect(element, parts);
  return parts.join('');
}

function collect({ name, attributes, children, text }: RawElement, parts: string[]): void {
  parts.push('(', JSON.stringify(name));
  for (const attribute of Object.keys(attributes).sort()) {
    parts.push(' ', JSON.stringify(attribute), '=', JSON.stringify(attributes[attribute]));
  }
  if (text !== undefined) parts.push(' ', JSON.stringify(text));
  for (const child of children) collect(child, parts);
  parts.push(')');
}
