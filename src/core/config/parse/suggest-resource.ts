/**
 * Suggests the correct spelling of a resource in haresources that was written in the syntax of another program. For
 * example, `/etc/init.d/nginx` gives `nginx`, and `10.0.0.1:24` gives `10.0.0.1/24`. Findings show the result as "Did
 * you mean ...?".
 */
import { readIPv6 } from '../syntax/ipv6.ts';
import { isIPv4Address } from '../syntax/values.ts';

const scriptPath = /^\/etc\/(?:init\.d|rc\.d\/init\.d|ha\.d\/resource\.d)\/([\w.-]+)((?:::.*)?)$/;
const unitPath = /^\/(?:etc|lib|usr\/lib)\/systemd\/system\/([\w@.-]+)$/;

/** Returns the suggestion, or an empty string if there is none. */
export function suggestResource(written: string): string {
  // An unbalanced quote means that this word is part of a quoted text that was split at a space.
  if ((written.match(/["']/g)?.length ?? 0) % 2 === 1) return '';
  const word = written.replace(/^["',;]+|["',;]+$/g, '');
  const [address = '', ...rest] = word.split('/');
  if (isIPv4Address(address.split(':')[0]!)) return changed(written, word.replaceAll(':', '/'));
  if (readIPv6(address) !== undefined) return [`IPv6addr::${address}`, ...rest].join('/');
  const script = scriptPath.exec(word);
  if (script !== null) return `${script[1]}${script[2]}`;
  const unit = unitPath.exec(word);
  if (unit !== null) return `systemd::${unit[1]}`;
  if (/^[A-Za-z][\w.-]*:[^:]/.test(word) && !word.includes('::')) return word.replaceAll(':', '::');
  return /^[A-Za-z][\w.-]*(::.*)?$/.test(word) ? changed(written, word) : '';
}

const changed = (written: string, word: string): string => (word === written ? '' : word);
