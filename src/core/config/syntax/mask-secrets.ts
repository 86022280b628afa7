/**
 * Masks the secrets in a line of ha.cf or pairbeat.conf before a finding or a difference displays it. The parser still
 * reads the original text.
 */

import { maskRecipient, maskValue } from '../../base/secret.ts';
import { findDirective } from '../directives.ts';
import { type Line, maxLineLength, sourceOf } from './lexer.ts';

const mask = '********';

/** The beginnings of lines whose remainder is secret: the parameters of a fence device, and the URL of a webhook. */
const beforeSecret = /^(\s*(?:stonith\S*\s+\S+\s+\S+|alert_webhook)\s+)\S.*$/is;

/** A `check` or `notify` line up to its program, whose arguments may hold a password. */
const beforeArguments = /^(\s*(?:check|notify)\s+\S+\s+(?:[\w.-]+=\S*\s+)*(?![\w.-]+=)\S+\s+)\S.*$/s;

/**
 * Returns the line with a masked `source`. The arguments of an unknown directive are masked too, since it may be
 * misspelt.
 */
export function withoutSecrets(line: Line): Line {
  // A longer line is rejected, and only its beginning is shown.
  const source = sourceOf(line).slice(0, maxLineLength + 1);
  const match = beforeSecret.exec(source) ?? beforeArguments.exec(source);
  if (match !== null) return { ...line, source: `${match[1]}${mask}` };
  if (/^\s*env\s/.test(source))
    return { ...line, source: source.replace(/^(\s*env\s+[^\s=]*[=\s]\s*)\S.*$/s, `$1${mask}`) };
  if (/^\s*alert_agent\s/.test(source)) return { ...line, source: withoutAlertSecrets(source) };
  if (/^\s*witness\s/.test(source)) return { ...line, source: withoutWitnessPassword(source) };
  const [, name = '', rest = ''] = /^(\s*[^\s#]+)(.*)$/s.exec(source) ?? [];
  const known =
    (line.file === 'ha.cf' || line.file === 'pairbeat.conf') && findDirective(line.file, name.trim()) !== undefined;
  if (name === '' || known) return line;
  return {
    ...line,
    source: name + rest.replace(/#.*$/, '').replace(/[^\s,]+/g, (word) => (isPlain(word) ? word : mask)),
  };
}

/** Masks the recipient and the secret parameters of an `alert_agent` line. */
export function withoutAlertSecrets(source: string): string {
  const [, head = source, rest = ''] = /^(.*?alert_agent\s+\S+)(.*)$/s.exec(source) ?? [];
  const shown = rest.replace(/(?:"[^"]*"|'[^']*'|\S)+/g, (word) => {
    const [, name, value = ''] = /^([\w-]+)=([^=].*)$/.exec(word) ?? [];
    return name === undefined ? maskRecipient(word) : `${name}=${maskValue(name, value)}`;
  });
  return head + shown;
}

/** A password does not belong in a `witness` line, but users put it before an `@` or after `password=`. */
export const withoutWitnessPassword = (source: string): string =>
  source
    .replace(/^(\s*witness\s+(?:(?:etcd|qnetd)\s+)?(?:\w+:\/\/)?).*@/i, `$1${mask}@`)
    .replace(/\b((?:user|pass)\w*=)\S+/gi, `$1${mask}`);

/** Returns true for numbers, times and booleans, which most directives take and which are unlikely to be passwords. */
const isPlain = (word: string): boolean => /^(?:\d{1,6}(?:\.\d+)?(?:ms|us|s)?|on|off|yes|no|true|false)$/i.test(word);
