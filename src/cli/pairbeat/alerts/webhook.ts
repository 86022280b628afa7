/**
 * Posts an alert as JSON to a webhook URL, in the short-lived process src/bin/alert-sender.ts. Chat services display
 * the field `text`. Only the status code of the response is read.
 *
 * `alert` is the event as structured data, `reportedBy` is the sending node, and `sequence` counts the alerts since its
 * daemon started.
 */
import type { Message } from '../../../protocol/alerts.ts';

export async function callWebhook(message: Message, url: string): Promise<void> {
  const { alert, subject, reportedBy, sequence, time, timeoutMs } = message;
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json; charset=utf-8' },
    body: JSON.stringify({ apiVersion: '1', text: subject, reportedBy, sequence, time, alert }),
    // Redirects are not followed, so that the alert reaches only the configured URL.
    redirect: 'manual',
    signal: AbortSignal.timeout(timeoutMs),
  });
  await response.body?.cancel();
  if (!response.ok) throw new Error(`HTTP status ${response.status}`);
}
