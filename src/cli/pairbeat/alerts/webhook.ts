/**
 * Posts an alert as JSON to a webhook URL, in the short-lived process src/bin/alert-sender.ts. Chat services display
 * the field `text`. Only the status code of the response is read, and redirects are not followed, so that the alert
 * reaches only the configured URL. `fetch` is not used, because it refuses some ports, such as 10080.
 *
 * `alert` is the event as structured data, `reportedBy` is the sending node, and `sequence` numbers its alerts. `id` is
 * the same in every attempt.
 */
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { Message } from '../../../protocol/alerts.ts';
import { Refusal } from './refusal.ts';
import { trustedAuthorities } from './trusted-authorities.ts';

export async function callWebhook(message: Message, address: string): Promise<void> {
  if (!URL.canParse(address)) throw new Refusal('the URL is not valid');
  const status = await post(message, new URL(address));
  if (status >= 200 && status < 300) return;
  throw isPermanent(status) ? new Refusal(`HTTP status ${status}`) : new Error(`HTTP status ${status}`);
}

/** 301 and 308 are permanent redirects. 408 (timeout) and 429 (too many requests) ask for another attempt. */
function isPermanent(status: number): boolean {
  if (status === 301 || status === 308) return true;
  return status >= 400 && status < 500 && status !== 408 && status !== 429;
}

/** Resolves to the status code. */
function post(message: Message, url: URL): Promise<number> {
  const { alert, subject, reportedBy, id, sequence, time, timeoutMs } = message;
  const body = JSON.stringify({ apiVersion: '1', text: subject, reportedBy, id, sequence, time, alert });
  const headers = { 'content-type': 'application/json; charset=utf-8', 'user-agent': 'pairbeat', ...credentials(url) };
  const withoutCredentials = Object.assign(new URL(url), { username: '', password: '' });
  const options = { method: 'POST', headers, agent: false, signal: AbortSignal.timeout(timeoutMs) };
  const request =
    url.protocol === 'https:'
      ? httpsRequest(withoutCredentials, { ...options, ...trustedAuthorities(message) })
      : httpRequest(withoutCredentials, options);
  return new Promise((resolve, reject) => {
    request.on('response', (response) => {
      resolve(response.statusCode ?? 0);
      response.destroy();
    });
    request.on('error', (error) => reject(options.signal.aborted ? new Error('no answer in time') : error));
    request.end(body);
  });
}

/** Returns the header for Basic authentication (RFC 7617), if the URL has a user or a password. */
function credentials({ username, password }: URL): { readonly authorization?: string } {
  if (username === '' && password === '') return {};
  // `decodeURIComponent` would throw at a `%` that begins no escape, which a password may well contain.
  const bytes = `${username}:${password}`.replace(/%([0-9a-f]{2})/gi, (_escape, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
  return { authorization: `Basic ${Buffer.from(bytes, 'latin1').toString('base64')}` };
}
