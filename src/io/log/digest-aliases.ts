/**
 * Hides digests in logs and reports. The nodes identify configurations, agent calls and resources by unkeyed digests
 * that cover passwords, so a reader could test guesses against them.
 */
import { createHmac, randomBytes } from 'node:crypto';

const key = randomBytes(32);

/** Eight or more hexadecimal digits that are not part of a word. A UUID is matched first, so that it can be kept. */
const uuidOrDigest = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|(?<![\da-z])[\da-f]{8,}(?![\da-z])/g;

/**
 * Replaces each digest by an alias of the same length. Within one process, equal digests get equal aliases, also if one is
 * shortened. `decimals` says what a word without a letter is: text has numbers, but the strings in a journal have IDs.
 */
export function withDigestAliases(text: string, decimals: 'numbers' | 'digests' = 'numbers'): string {
  return text.replace(uuidOrDigest, (word) => {
    const isNumber = /^\d+$/.test(word) && (decimals === 'numbers' || word.length % 8 !== 0);
    if (isNumber || word.includes('-')) return word;
    return createHmac('sha512', key).update(word.slice(0, 16)).digest('hex').slice(0, word.length);
  });
}
