/**
 * Makes one attempt to send an alert by mail or webhook, and exits. The daemon has it started with the alert as JSON in
 * `PAIRBEAT_ALERT`, and reads the result from the receipt file that the alert names.
 */

import { parseAlertMessage } from '../cli/pairbeat/alerts/alert-message.ts';
import { sendAlert } from '../cli/pairbeat/alerts/send-alert.ts';
import { readReceipt, writeReceipt } from '../io/files/alert-receipt.ts';

const parsed = parseAlertMessage(process.env['PAIRBEAT_ALERT'] ?? '');
if (!parsed.ok) throw new Error(`PAIRBEAT_ALERT does not hold a valid alert (${parsed.problem.kind} error)`);
const message = parsed.value;
const { receiptFile } = message;
if (receiptFile === undefined) {
  // A daemon of an earlier release reads no receipt. The agent host logs the output of a program that fails.
  const failure = await sendAlert(message);
  if (failure !== undefined) {
    console.error(failure.reason);
    process.exitCode = 1;
  }
} else if (readReceipt(receiptFile)?.outcome !== 'delivered') {
  // The receipt exists already if the previous daemon ended during its own attempt.
  writeReceipt(receiptFile, (await sendAlert(message)) ?? { outcome: 'delivered' });
}
