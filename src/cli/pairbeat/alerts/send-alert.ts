/**
 * Makes one attempt to send an alert by mail or webhook, in the short-lived process src/bin/alert-sender.ts, and tells
 * whether another attempt is worthwhile. The reason of a failure is logged, so it never has more of a URL than its host.
 */
import { plainText } from '../../../messages/plain-text.ts';
import type { Message } from '../../../protocol/alerts.ts';
import { Refusal } from './refusal.ts';

const reasonMax = 300;

/** Resolves to undefined if the alert was delivered. */
export async function sendAlert(
  message: Message,
): Promise<{ readonly outcome: 'failed' | 'refused'; readonly reason: string } | undefined> {
  const { to } = message;
  try {
    // Each way of sending is loaded only when it is used, because the sender runs during a failover.
    if (to.kind === 'mail') await (await import('./mail.ts')).sendMail(message, to.address);
    else await (await import('./webhook.ts')).callWebhook(message, to.url);
    return undefined;
  } catch (error) {
    // If a host has several addresses and all fail, the error has only a code.
    const { message: text, code = 'unknown error' } = error as NodeJS.ErrnoException;
    const reason = plainText(text || code).slice(0, reasonMax);
    return { outcome: error instanceof Refusal ? 'refused' : 'failed', reason };
  }
}
