/** An alert as JSON, posted to an address. `text` is what chat programs show; the answer is read no further than its code. */
import type { Message } from '../../../protocol/alerts.ts';

export async function callWebhook(message: Message, url: string): Promise<void> {
  const { alert, subject, reportedBy, sequence, time, timeoutMs } = message;
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json; charset=utf-8' },
    body: JSON.stringify({ apiVersion: '1', text: subject, reportedBy, sequence, time, alert }),
    // Somebody else's address is not told what this one was to be told.
    redirect: 'manual',
    signal: AbortSignal.timeout(timeoutMs),
  });
  await response.body?.cancel();
  if (!response.ok) throw new Error(`it answered ${response.status}`);
}
