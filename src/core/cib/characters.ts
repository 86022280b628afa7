/**
 * Finds the characters that XML 1.0 cannot hold, not even as a character reference: most control characters (including
 * NUL), U+FFFE, U+FFFF and unpaired surrogates.
 *
 * The XML writer replaces them with U+FFFD so that its output is always readable. That would silently change a value,
 * such as a password, so the commands that change a CIB call `checkCharacters` first and refuse the change.
 */
import { failure, type Result, success } from '../base/result.ts';
import type { RawElement } from './model.ts';

const illegalCharacter = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff\p{Surrogate}]/u;

/** Returns the offset of the first character that XML cannot hold, or -1. */
export function illegalCharacterOffset(text: string): number {
  return text.search(illegalCharacter);
}

/** Returns the Unicode name of the code at `offset`, such as `U+0000`. */
export function characterCode(text: string, offset: number): string {
  return `U+${text.charCodeAt(offset).toString(16).toUpperCase().padStart(4, '0')}`;
}

/**
 * Checks the attributes and comments of an element and its descendants.
 * @returns the problem `cib-illegal-character` for the first such character. It never quotes the value, which may be a
 * password.
 */
export function checkCharacters(element: RawElement): Result<void> {
  const texts = [...Object.entries(element.attributes), ['text', element.text ?? ''] as const];
  for (const [attribute, text] of texts) {
    const offset = illegalCharacterOffset(text);
    if (offset < 0) continue;
    const label = element.attributes['name'] ?? element.attributes['id'] ?? '';
    const isPrintable = label !== '' && illegalCharacterOffset(label) < 0;
    return failure('cib-illegal-character', {
      character: characterCode(text, offset),
      attribute,
      element: isPrintable ? `${element.name} ${label}` : element.name,
    });
  }
  for (const child of element.children) {
    const checked = checkCharacters(child);
    if (!checked.ok) return checked;
  }
  return success(undefined);
}

/** Checks a transient node attribute, which reaches the CIB's status section without a commit. */
export function checkAttributeCharacters(name: string, value = ''): Result<void> {
  return checkCharacters({ name: 'nvpair', attributes: { name, value }, children: [] });
}
