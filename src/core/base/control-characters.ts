/**
 * Makes visible the characters with which a user's text could move the cursor of a terminal, or reorder a line. They
 * are written as in JSON (`\u009b`), so a JSON document keeps its meaning.
 */

/** The control characters except tab and line feed, the Unicode line separators, and the overrides of direction. */
const controls = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028-\u202e\u2066-\u2069]/g;

const jsonEscape = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

export const hasControls = (text: string): boolean => text.search(controls) >= 0;

/** Keeps the ends of lines, including CR LF. */
export const escapeControls = (text: string): string =>
  text.replace(controls, (character, at: number) => (text.startsWith('\r\n', at) ? character : jsonEscape(character)));

/** Also escapes the ends of lines, so that a value cannot pose as a further line of the output. */
export const escapeLine = (text: string): string => escapeControls(text.replaceAll('\n', jsonEscape));

/** Uses character references instead, for a value in XML. */
export const escapeXmlControls = (text: string): string =>
  text.replace(controls, (character) => `&#${character.charCodeAt(0)};`);
