/** Tells one alert to one person or program, and ends: the agent host runs it like a hook (src/daemon/alerts). */

import { sendMail } from '../cli/pairbeat/alerts/mail.ts';
import { callWebhook } from '../cli/pairbeat/alerts/webhook.ts';
import type { Message } from '../protocol/alerts.ts';

const message = JSON.parse(process.env['PAIRBEAT_ALERT'] ?? '') as Message;
const { to } = message;
try {
  await (to.kind === 'mail' ? sendMail(message, to.address) : callWebhook(message, to.url));
} catch (error) {
  const { message: errorText, cause } = error as Error;
  // `fetch failed` says little; its cause does.
  const reason = cause instanceof Error && cause.message !== '' ? cause.message : errorText;
  console.error(reason.replaceAll(to.kind === 'webhook' ? to.url : '\0', 'the address'));
  process.exitCode = 1;
}
