/** Turns the text of an agent into one line that every user may read. */
import { escapeLine } from './control-characters.ts';
import { maskEmbeddedSecrets } from './secret.ts';

/** A long path must not displace the advice at the end of a text. */
const withoutMiddle = (word: string): string =>
  word.includes('/') ? word.replace(/(?<=^.{38}).*(?=.{39}$)/u, '...') : word;

/** Secrets are masked first, because a shortened one might not be recognized. */
export function publicText(text: string, lengthMax: number): string {
  const line = escapeLine(maskEmbeddedSecrets(text.replace(/\s+/g, ' ').trim()));
  const characters = [
    ...(line.length > lengthMax && line.includes(' ') ? line.replace(/\S{81,}/gu, withoutMiddle) : line),
  ];
  return characters.length > lengthMax ? `${characters.slice(0, lengthMax - 3).join('')}...` : characters.join('');
}
