/** An alert as a mail. The library encodes headers and text: what a name or a script says can add neither a header nor a recipient. */
import { createTransport } from 'nodemailer';
import { plainText } from '../../../messages/plain-text.ts';
import type { Message } from '../../../protocol/alerts.ts';

const subjectMax = 150;

export async function sendMail(message: Message, address: string): Promise<void> {
  const { smtp, sender, timeoutMs, subject, sequence } = message;
  const { host, port } = serverOf(smtp);
  const transport = createTransport({
    host,
    port,
    connectionTimeout: timeoutMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
    // On this machine nobody listens; elsewhere it is encrypted where the server offers that, whoever signed its certificate.
    ignoreTLS: isLoopback(host),
    tls: { rejectUnauthorized: false },
    disableFileAccess: true,
    disableUrlAccess: true,
  });
  try {
    await transport.sendMail({
      from: { name: 'Pairbeat', address: sender },
      to: { name: '', address },
      subject: `[pairbeat] ${plainText(subject)}`.slice(0, subjectMax),
      text: textOf(message),
      headers: { 'Auto-Submitted': 'auto-generated', 'X-Pairbeat-Sequence': String(sequence) },
    });
  } finally {
    transport.close();
  }
}

export function serverOf(smtp: string): { readonly host: string; readonly port: number } {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(smtp) ?? [];
  // An IPv6 address without brackets has no port.
  return { host: bracketed ?? plain ?? smtp, port: port === undefined ? 25 : Number(port) };
}

const isLoopback = (host: string): boolean => /^(?:localhost|127\.[\d.]+|::1)$/i.test(host);

function textOf({ text, reportedBy, time, sequence, alert }: Message): string {
  return [
    plainText(text),
    '',
    `Reported by ${reportedBy}, ${time}, alert ${sequence} since its start (${alert.kind}).`,
    'How the pair is: pairbeat status',
    '',
  ].join('\n');
}
