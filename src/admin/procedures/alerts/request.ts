/** Reads the recipients and the mail server as users type or paste them. A refusal never quotes a URL, which may be a secret. */
import { domainToASCII } from 'node:url';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { MessageTarget } from '../../../daemon/alerts/delivery.ts';
import { plainText } from '../../../messages/plain-text.ts';
import { unquoted } from '../settings/pasted.ts';
import type { Relay } from './settings.ts';

const urlLengthMax = 4000;
const misuse = (reason: string): Result<never> => failure('usage', { reason });

export function readMailAddress(typed: string): Result<string> {
  const bare = (/<([^<>]*)>$/.exec(unquoted(typed))?.[1] ?? unquoted(typed)).replace(/^mailto:/i, '');
  const [, local = '', domain = ''] = /^([\w.!$%&'*+/=?^`{|}~-]{1,64})@([^\s@/#?%\\]{1,253})$/.exec(bare) ?? [];
  const ascii = domainToASCII(domain);
  if (/^[a-z\d][a-z\d.-]*$/.test(ascii)) return success(`${local}@${ascii}`);
  const shown = /[/:]/.test(typed) ? 'A recipient' : `'${plainText(typed).slice(0, 100)}'`;
  return misuse(`${shown} is neither a mail address such as ops@example.com nor a URL that begins with https://.`);
}

function readWebhook(typed: string): Result<MessageTarget> {
  if (typed.length > urlLengthMax) return misuse(`The URL of a webhook may have ${urlLengthMax} characters.`);
  if (/[\s#]/.test(typed) || !URL.canParse(typed))
    return misuse(
      'The URL of the webhook is not valid. Write a space as %20 and # as %23, and in a password / as %2F.',
    );
  return success({ kind: 'webhook', url: new URL(typed).href });
}

/** One word may list several mail addresses, with commas or semicolons between them. */
export function readTargets(words: readonly string[]): Result<MessageTarget[]> {
  const targets: MessageTarget[] = [];
  for (const word of words.map(unquoted).map((one) => one.replace(/^<(https?:.*)>$/i, '$1'))) {
    if (/^https?:\/\//i.test(word)) {
      const webhook = readWebhook(word);
      if (!webhook.ok) return webhook;
      targets.push(webhook.value);
      continue;
    }
    for (const part of word.replace(/[,;\s]+$/, '').split(/[,;]/)) {
      const to = readMailAddress(part);
      if (!to.ok) return to;
      targets.push({ kind: 'mail', to: to.value });
    }
  }
  return success(targets);
}

/** Reads `[smtp[s]://]HOST[:PORT]`. A server that wants a login usually listens on the submission port. */
export function readRelay(typed: string, mode: Relay['tls'], hasLogin: boolean): Result<Relay> {
  const text = unquoted(typed).toLowerCase().replace(/\/+$/, '');
  if (text.includes('@'))
    return misuse('--smtp takes no user or password. Use --smtp-user, which asks for the password.');
  const [, scheme, host, digits] =
    /^(?:(smtps?):\/\/)?(\[[\da-f:.]+\]|\w[\w.-]{0,252})(?::(\d{1,5}))?$/.exec(text) ?? [];
  if (host === undefined || Number(digits) > 65_535 || Number(digits) === 0)
    return misuse('--smtp takes HOST or HOST:PORT, such as mail.example.com:587. Write an IPv6 address in brackets.');
  if (scheme === 'smtps' && (mode ?? 'implicit') !== 'implicit')
    return misuse(`smtps:// contradicts --smtp-tls ${mode}.`);
  if (hasLogin && mode === 'opportunistic')
    return misuse('A password is sent only over verified TLS. For a private certificate authority, add --ca-file.');
  const tls = mode ?? (scheme === 'smtps' || digits === '465' ? 'implicit' : undefined);
  const port = Number(digits ?? (tls === 'implicit' ? 465 : hasLogin ? 587 : 25));
  return success({
    server: `${host}:${port}`,
    ...(tls && { tls }),
    ...(digits === undefined && { hasUsualPort: true }),
  });
}

export function readSmtpUser(typed: string): Result<string> {
  const user = unquoted(typed);
  return /^[^\s#,\p{C}]{1,255}$/u.test(user)
    ? success(user)
    : misuse('--smtp-user takes a name without a space, # or comma.');
}
