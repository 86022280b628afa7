/**
 * Builds the hint below a syntax error of `crm configure`, for example `expected params, meta or op; did you mean
 * "params"?`.
 *
 * The input is the list of acceptable words that the parser recorded in its `Cursor`.
 */
import { nearestWord } from '../../../core/config/syntax/nearest.ts';
import type { Expected } from './cursor.ts';

/** The maximum number of alternatives in a hint. A longer list would not be read. */
const listedMax = 8;

/**
 * Returns the hint, or an empty string if there is nothing to suggest.
 * @param typed - the offending word.
 * @param keyword - the statement whose help the hint refers to.
 */
export function expectedText(expected: readonly Expected[], typed = '', keyword?: string): string {
  const named = expected.map(describeExpected).slice(0, listedMax);
  // Brackets are left out, because they are one edit away from every short word.
  const words = expected.filter((item) => /^\w/.test(item));
  const nearest = nearestWord(typed.replace(/:$/, ''), words);
  const help = keyword === undefined ? '' : `  (help: crm help ${keyword})`;
  const list = named.length === 0 ? '' : `expected ${joined(named)}${expected.length > listedMax ? ', ...' : ''}`;
  const guess = nearest === undefined || nearest === typed ? '' : `did you mean "${nearest}"?`;
  const text = [list, guess].filter((part) => part !== '').join('; ');
  return text === '' ? '' : `${text}${help}`;
}

/** Turns `<node>` into "a node" and `<parameter>=` into "parameter=VALUE". A literal word stays as it is. */
const describeExpected = (expected: Expected): string => {
  const kind = /^<(.+)>([:=]?)$/.exec(expected);
  if (kind === null) return expected;
  const article = /^[aeiou]/.test(kind[1]!) ? 'an' : 'a';
  return kind[2] === '=' ? `${kind[1]}=VALUE` : `${article} ${kind[1]}${kind[2]}`;
};

const joined = (words: readonly string[]): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
