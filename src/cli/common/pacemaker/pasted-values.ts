/**
 * Finds characters in an option's value that come from pasting or from a script with Windows line endings. The shell
 * removes neither typographic quotes nor a carriage return, so a Pacemaker-compatible command would take them as part
 * of the value.
 */

const quoteMark = '[\\u2018-\\u201f]';

/** Matches only at the start or end of a value or word, so that an apostrophe within a word is accepted. */
const pastedQuote = new RegExp(`(?:^|[\\s=])${quoteMark}|${quoteMark}$`);

/**
 * Returns a description and a remedy if the value has such a character. It omits the value, which may be a password.
 */
export function describePastedValue(option: string, value: string): string | undefined {
  if (pastedQuote.test(value))
    return `the value of --${option} contains a typographic quotation mark. Type straight quotes (") instead.`;
  if (value.endsWith('\r'))
    return `the value of --${option} ends with a carriage return. Save the script with Unix line endings.`;
  return undefined;
}
