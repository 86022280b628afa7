/**
 * Sends one alert by mail or webhook, and exits. The daemon has it started for each alert, with the alert as JSON in
 * `PAIRBEAT_ALERT`. On failure it prints the reason without the webhook's URL, which may contain a token, and exits
 * with 1.
 */

import { parseAlertMessage } from '../cli/pairbeat/alerts/alert-message.ts';
import { sendMail } from '../cli/pairbeat/alerts/mail.ts';
import { callWebhook } from '../cli/pairbeat/alerts/webhook.ts';

const parsed = parseAlertMessage(process.env['PAIRBEAT_ALERT'] ?? '');
if (!parsed.ok) throw new Error(`PAIRBEAT_ALERT does not hold a valid alert (${parsed.problem.kind} error)`);
const message = parsed.value;
const { to } = message;
try {
  await (to.kind === 'mail' ? sendMail(message, to.address) : callWebhook(message, to.url));
} catch (error) {
  const { message: errorText, cause } = error as Error;
  // `fetch` only reports "fetch failed". The real reason is in `cause`.
  const reason = cause instanceof Error && cause.message !== '' ? cause.message : errorText;
  // A mail has no secret address, and `\0` matches nothing.
  console.error(reason.replaceAll(to.kind === 'webhook' ? to.url : '\0', 'the address'));
  process.exitCode = 1;
}
