/** What could have stood at a place, as the second half of a message. */
import { nearestWord } from '../../../core/config/nearest.ts';
import type { Expected } from './cursor.ts';

/** More than that and nobody reads them. */
const mostNamed = 8;

/** Empty where there is nothing to say. @param written - the word that stands there. */
export function expectedText(expected: readonly Expected[], written = '', keyword?: string): string {
  const named = expected.map(wordsFor).slice(0, mostNamed);
  // Brackets are near to every short word.
  const words = expected.filter((each) => /^\w/.test(each));
  const nearest = nearestWord(written.replace(/:$/, ''), words);
  const help = keyword === undefined ? '' : `  (help: crm help ${keyword})`;
  const list = named.length === 0 ? '' : `expected ${joined(named)}${expected.length > mostNamed ? ', ...' : ''}`;
  const guess = nearest === undefined || nearest === written ? '' : `did you mean "${nearest}"?`;
  const text = [list, guess].filter((part) => part !== '').join('; ');
  return text === '' ? '' : `${text}${help}`;
}

/** `<node>` is a node; a word is itself. */
const wordsFor = (expected: Expected): string => {
  const kind = /^<(.+)>([:=]?)$/.exec(expected);
  if (kind === null) return expected;
  const article = /^[aeiou]/.test(kind[1]!) ? 'an' : 'a';
  return kind[2] === '=' ? `${kind[1]}=VALUE` : `${article} ${kind[1]}${kind[2]}`;
};

const joined = (words: readonly string[]): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
