/** Turns the text of an agent into one line that every user may read. */
import { escapeLine } from './control-characters.ts';
import { maskEmbeddedSecrets } from './secret.ts';

/** Secrets are masked first, because a shortened one might not be recognized. */
export function publicText(text: string, lengthMax: number): string {
  const characters = [...escapeLine(maskEmbeddedSecrets(text.replace(/\s+/g, ' ').trim()))];
  return characters.length > lengthMax ? `${characters.slice(0, lengthMax - 3).join('')}...` : characters.join('');
}
