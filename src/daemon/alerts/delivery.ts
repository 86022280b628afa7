/**
 * Makes one attempt to deliver an alert by mail or webhook. The daemon does not talk to servers itself: it asks the
 * agent host, the separate process that runs programs for it, to run `alert-sender`. The host does not report how a
 * program ended, so the sender leaves a receipt in the run directory (`io/files/alert-receipt.ts`).
 */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { AlertTarget, Configuration } from '../../core/config/configuration.ts';
import { describeAlertTarget } from '../../core/config/messages/effective-values.ts';
import { type Receipt, takeReceipt } from '../../io/files/alert-receipt.ts';
import { productFile } from '../../io/system/product-files.ts';
import type { AgentHost, HookCall } from '../../ports/agents.ts';
import { type Alert, type Message, reportsProblem } from '../../protocol/alerts.ts';
import type { WaitingAlert } from './outbox.ts';

export type MessageTarget = Exclude<AlertTarget, { kind: 'agent' }>;

export interface DeliveryParts {
  readonly configuration: () => Configuration;
  readonly host: Pick<AgentHost, 'runHook'>;
  readonly runDir: string;
}

/** The sender process gets this much more than its own timeout, so that it can report the error before it is killed. */
const graceMs = 2000;

/** Identifies a recipient in queues and file names. It is a hash, because a webhook's URL is a secret. */
export function recipientKey(target: MessageTarget): string {
  const address = target.kind === 'mail' ? target.to : target.url;
  return createHash('sha256').update(address).digest('hex').slice(0, 16);
}

export function attemptDelivery(parts: DeliveryParts, target: MessageTarget, waiting: WaitingAlert): Promise<Receipt> {
  const key = recipientKey(target);
  const receiptFile = join(parts.runDir, 'deliveries', `${key}.${waiting.id}`);
  const message = { ...messageFor(target, waiting, parts.configuration()), receiptFile };
  const call: HookCall = {
    file: process.execPath,
    args: [productFile('dist/bin/alert-sender.js')],
    environment: { PAIRBEAT_ALERT: JSON.stringify(message) },
    timeoutMs: message.timeoutMs + graceMs,
    name: describeAlertTarget(target),
    // The queue's name is the same for every daemon, so this attempt waits for one that the previous daemon began.
    queue: `alert ${key}`,
  };
  // There is no receipt if the sender was killed, or if the agent host was lost or is being replaced.
  const unfinished = { outcome: 'failed', reason: 'the attempt did not finish' } as const;
  return new Promise((resolve) => parts.host.runHook(call, () => resolve(takeReceipt(receiptFile) ?? unfinished)));
}

function prefixOf(alert: Alert): string {
  const isResult = alert.kind === 'work' && alert.phase === 'done';
  if (alert.planned !== undefined && !isResult) return 'PLANNED';
  return reportsProblem(alert) ? 'PROBLEM' : 'OK';
}

/** Uses the current settings, so that a corrected `alert_smtp` also helps the alerts that are waiting. */
function messageFor(
  target: MessageTarget,
  { id, alert, sequence, wallMs }: WaitingAlert,
  { alerting, localNode }: Configuration,
): Message {
  return {
    to: target.kind === 'mail' ? { kind: 'mail', address: target.to } : target,
    smtp: alerting.smtp,
    smtpTls: alerting.smtpTls,
    ...(alerting.smtpLogin === undefined ? {} : { smtpLogin: alerting.smtpLogin }),
    ...(alerting.caFile === undefined ? {} : { caFile: alerting.caFile }),
    sender: alerting.sender,
    timeoutMs: alerting.timeoutMs,
    subject: `${prefixOf(alert)} ${localNode}: ${alert.text}`,
    text: alert.text,
    alert,
    reportedBy: localNode,
    id,
    sequence,
    time: new Date(wallMs).toISOString(),
  };
}
