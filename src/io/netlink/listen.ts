/**
 * Calls a function whenever the machine's devices, addresses, routes or packet filter rules change. The agent host uses
 * it to refresh resources that depend on them. If the kernel's netlink notifications are unavailable, it calls the
 * function every five seconds instead.
 */
import { libc } from '../system/libc.ts';
import { subscribeToNetwork, subscribeToPacketFilter } from './notifications.ts';

const pollIntervalMs = 5000;

export function listenToNetwork(changed: () => void): { close(): void } {
  const system = libc();
  // `true` includes changes of routes.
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
