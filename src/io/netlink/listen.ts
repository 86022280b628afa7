/**
 * Word of every change of the machine's network and of its packet filter: from the kernel, and every few seconds where it cannot be
 * asked for it.
 */
import { libc } from '../system/libc.ts';
import { subscribeToNetwork, subscribeToPacketFilter } from './notifications.ts';

const pollIntervalMs = 5000;

export function listenToNetwork(changed: () => void): { close(): void } {
  const system = libc();
  const opened =
    system === undefined ? [] : [subscribeToNetwork(system, true, changed), subscribeToPacketFilter(system, changed)];
  const timer = opened.length > 0 && opened.every(({ ok }) => ok) ? undefined : setInterval(changed, pollIntervalMs);
  timer?.unref();
  return {
    close() {
      clearInterval(timer);
      for (const subscription of opened) if (subscription.ok) subscription.value.close();
    },
  };
}
