/**
 * Finds characters in a line of the crm shell that were almost certainly not meant.
 *
 * Web pages and word processors replace straight quotes and hyphens with typographic ones, and insert invisible
 * characters. In a value such as `interval=”20s”` they would be committed, and the monitor would never run. The shell
 * refuses such a line instead of guessing. Inside straight quotes they are ordinary text, except for the characters
 * that XML cannot hold.
 */
import { characterCode, illegalCharacterOffset } from '../../../core/cib/characters.ts';

export interface UnexpectedCharacter {
  readonly message: string;
  /** The offset in the line, from 0. */
  readonly at: number;
  readonly length: 1;
}

const quoteMarks = '[\\u2018-\\u201f\\u2032\\u2033\\u2039\\u203a«»´\\uff02\\uff07]';
const dashes = '[\\u2010-\\u2015\\u2212]';

const checks: readonly { readonly pattern: RegExp; readonly kind: string; readonly advice: string }[] = [
  {
    // Only at the start or end of a word or value, so that an apostrophe within a word is accepted.
    pattern: new RegExp(`(?<=^|[\\s=:])${quoteMarks}|${quoteMarks}(?=\\s|$)`),
    kind: 'Typographic quotation mark',
    advice: 'type a straight quote (") instead',
  },
  { pattern: new RegExp(dashes), kind: 'Typographic dash', advice: 'type a hyphen (-) instead, or quote the value' },
  { pattern: /[\u00ad\u200b\u200e\u200f\u2060]/, kind: 'Invisible character', advice: 'type the word again' },
];

/** Returns the first unexpected character of a line, if there is one. Comment lines are not checked. */
export function findUnexpectedCharacter(line: string): UnexpectedCharacter | undefined {
  if (line.trimStart().startsWith('#')) return undefined;
  const illegal = illegalCharacterOffset(line);
  if (illegal >= 0) {
    const message = `Character ${characterCode(line, illegal)} cannot be stored in the configuration; remove it`;
    return { message, at: illegal, length: 1 };
  }
  if (!/[\u0080-\uffff]/.test(line)) return undefined;
  // Quoted text is overwritten instead of removed, so that the offsets stay the same.
  const unquoted = line.replace(/\\.|"[^"\\]*(?:\\.[^"\\]*)*"|'[^']*'/gs, (text) => '_'.repeat(text.length));
  for (const { pattern, kind, advice } of checks) {
    const at = unquoted.search(pattern);
    if (at >= 0) return { message: `${kind} ${characterCode(line, at)} in column ${at + 1}; ${advice}`, at, length: 1 };
  }
  return undefined;
}
