/** Prints the XML comments of an object as the comment lines above its statement. */
import { escapeLine } from '../../../core/base/control-characters.ts';
import type { RawElement } from '../../../core/cib/model.ts';

/**
 * Operators may write comments, and root loads this text in `edit`. So every line begins with `#`, and none ends with
 * a backslash, which would continue it into the statement.
 */
export const commentLines = ({ children }: RawElement): string =>
  children
    .flatMap(({ name, text = '' }) => (name === '#comment' ? text.split(/\r?\n/) : []))
    .map((line) => `${/^[ \t]*#/.test(line) ? '' : '#'}${escapeLine(line)}${/\\\s*$/.test(line) ? ' #' : ''}\n`)
    .join('');
