/**
 * Sends an alert by SMTP, in the short-lived process src/bin/alert-sender.ts. nodemailer encodes the headers and the
 * text, so a resource name or a script's output cannot inject a header or a recipient.
 */

import { once } from 'node:events';
import { connect } from 'node:net';
import { createTransport } from 'nodemailer';
import { inputBytesMax, readBounded } from '../../../client/bounded-input.ts';
import { maskText } from '../../../core/base/secret.ts';
import { isLocalServer } from '../../../core/config/check/alert-login.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import { plainText } from '../../../messages/plain-text.ts';
import type { Message } from '../../../protocol/alerts.ts';
import type { VerdictReason } from '../../../protocol/cluster-model.ts';
import { Refusal } from './refusal.ts';
import { trustedAuthorities } from './trusted-authorities.ts';

const subjectMax = 150;

export async function sendMail(message: Message, address: string): Promise<void> {
  const { smtp, sender, timeoutMs, subject, sequence } = message;
  const { host, port } = serverOf(smtp);
  const auth = loginOf(message);
  const tls = tlsOptions(message, host);
  // nodemailer would ask DNS first, and read /etc/hosts only after an answer.
  const connection = connect({ host, port }).on('error', () => {});
  const deadline = setTimeout(() => connection.destroy(new Error('no connection in time')), timeoutMs);
  await once(connection, 'connect').finally(() => clearTimeout(deadline));
  const transport = createTransport({
    connection,
    ...(auth && { auth }),
    host,
    port,
    connectionTimeout: timeoutMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
    ...tls,
    disableFileAccess: true,
    disableUrlAccess: true,
  });
  try {
    await transport.sendMail({
      // nodemailer refuses the quotes, name or comma that come with a pasted address.
      from: { name: 'Pairbeat', address: /[^<>",;]+@[^<>",;]+/.exec(sender)?.[0] ?? sender },
      to: { name: '', address },
      subject: `[pairbeat] ${plainText(subject)}`.slice(0, subjectMax),
      text: textOf(message),
      // An alert may arrive late or twice, so its date and ID are those of the event and not of the attempt.
      date: new Date(message.time),
      ...(message.id === undefined
        ? {}
        : { messageId: `<${message.id}.${encodeURIComponent(address)}@pairbeat.invalid>` }),
      headers: { 'Auto-Submitted': 'auto-generated', 'X-Pairbeat-Sequence': String(sequence) },
    });
  } catch (error) {
    // A server may quote the login in its answer, which is logged.
    if (auth !== undefined) (error as Error).message = maskText((error as Error).message, formsOf(auth));
    throw isPermanent(error as SmtpError) ? new Refusal((error as Error).message) : error;
  } finally {
    transport.close();
    connection.destroySoon();
  }
}

interface Login {
  readonly user: string;
  readonly pass: string;
}

function loginOf({ smtpLogin }: Message): Login | undefined {
  if (smtpLogin === undefined) return undefined;
  const [pass = ''] = readText(readBounded(smtpLogin.passwordFile, inputBytesMax.settings)).split(/\r?\n/);
  if (pass === '') throw new Error(`the first line of ${smtpLogin.passwordFile} is empty`);
  return { user: smtpLogin.user, pass };
}

/** Returns the password, also as the mechanisms LOGIN and PLAIN encode it. */
const formsOf = ({ user, pass }: Login): string[] => [
  pass,
  ...[pass, `\0${user}\0${pass}`].map((text) => Buffer.from(text).toString('base64')),
];

function tlsOptions(message: Message, host: string) {
  const { smtpTls = 'opportunistic', smtpLogin } = message;
  if (smtpTls !== 'opportunistic' || smtpLogin !== undefined)
    return {
      ...(smtpTls === 'implicit' ? { secure: true } : { requireTLS: true }),
      tls: { rejectUnauthorized: true, ...trustedAuthorities(message) },
    };
  // Loopback needs no TLS. A remote server gets TLS if it offers it, and its certificate is not verified.
  return { ignoreTLS: isLocalServer(host), tls: { rejectUnauthorized: false } };
}

interface SmtpError {
  readonly code?: string;
  readonly responseCode?: number;
}

/**
 * A reply of 5xx is final (RFC 5321, 4.2.1). The exceptions are not about the mail: the reply to STARTTLS, which could be
 * forged by anybody on the path, and a refused login, after which a corrected password delivers the waiting alerts.
 */
const isPermanent = ({ code, responseCode = 0 }: SmtpError): boolean =>
  responseCode >= 500 && code !== 'ETLS' && code !== 'EAUTH';

/** Splits `HOST`, `HOST:PORT` or `[IPV6]:PORT`. The default port is 25. */
export function serverOf(smtp: string): { readonly host: string; readonly port: number } {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(smtp) ?? [];
  // An IPv6 address without brackets has no port.
  return { host: bracketed ?? plain ?? smtp, port: port === undefined ? 25 : Number(port) };
}

const reasonLines = ({ text, advice }: VerdictReason): string[] => [
  plainText(text),
  ...(advice === '' ? [] : [`-> ${plainText(advice)}`]),
  '',
];

function textOf({ text, reportedBy, time, sequence, alert }: Message): string {
  return [
    ...(alert.kind === 'verdict' && alert.reasons.length > 0
      ? [
          ...(alert.incident === undefined ? [] : [plainText(alert.incident), '']),
          ...alert.reasons.flatMap(reasonLines),
        ]
      : [plainText(text), '']),
    `Reported by ${reportedBy} at ${time} (${alert.kind}; alert ${sequence}).`,
    'For the current state, run: pairbeat status',
    '',
  ].join('\n');
}
