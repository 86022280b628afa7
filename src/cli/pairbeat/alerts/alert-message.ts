/**
 * Parses the alert that the daemon passes to the sender process (`src/bin/alert-sender.ts`) in the environment variable
 * `PAIRBEAT_ALERT`. The daemon may be of an older release than the sender, so only the essential properties are
 * required.
 *
 * `to` is the mail address or webhook URL. `smtp` is the mail server, and `sender` the From address. `alert` is the
 * event as structured data, which `subject` and `text` describe for people.
 */
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import type { Message } from '../../../protocol/alerts.ts';

export const parseAlertMessage: JsonParser<Message> = jsonParser({
  type: 'object',
  properties: {
    to: {
      type: 'object',
      properties: { kind: { enum: ['mail', 'webhook'] }, address: { type: 'string' }, url: { type: 'string' } },
      required: ['kind'],
    },
    subject: { type: 'string' },
    text: { type: 'string' },
    timeoutMs: { type: 'number' },
    smtp: { type: 'string' },
    smtpTls: { type: 'string' },
    smtpLogin: {
      type: 'object',
      properties: { user: { type: 'string' }, passwordFile: { type: 'string' } },
      required: ['user', 'passwordFile'],
    },
    caFile: { type: 'string' },
    id: { type: 'string' },
    receiptFile: { type: 'string' },
    sender: { type: 'string' },
    alert: { type: 'object' },
  },
  required: ['to', 'subject', 'text'],
});
