/** What could have stood at a place, as the second half of a message. */
import { nearestWord } from '../../../core/config/syntax/nearest.ts';
import type { Expected } from './cursor.ts';

/** More than that and nobody reads them. */
const listedMax = 8;

/** Empty where there is nothing to say. @param written - the word that stands there. */
export function expectedText(expected: readonly Expected[], typed = '', keyword?: string): string {
  const named = expected.map(describeExpected).slice(0, listedMax);
  // Brackets are near to every short word.
  const words = expected.filter((item) => /^\w/.test(item));
  const nearest = nearestWord(typed.replace(/:$/, ''), words);
  const help = keyword === undefined ? '' : `  (help: crm help ${keyword})`;
  const list = named.length === 0 ? '' : `expected ${joined(named)}${expected.length > listedMax ? ', ...' : ''}`;
  const guess = nearest === undefined || nearest === typed ? '' : `did you mean "${nearest}"?`;
  const text = [list, guess].filter((part) => part !== '').join('; ');
  return text === '' ? '' : `${text}${help}`;
}

/** `<node>` is a node; a word is itself. */
const describeExpected = (expected: Expected): string => {
  const kind = /^<(.+)>([:=]?)$/.exec(expected);
  if (kind === null) return expected;
  const article = /^[aeiou]/.test(kind[1]!) ? 'an' : 'a';
  return kind[2] === '=' ? `${kind[1]}=VALUE` : `${article} ${kind[1]}${kind[2]}`;
};

const joined = (words: readonly string[]): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
