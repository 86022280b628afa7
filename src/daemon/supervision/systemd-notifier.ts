/**
 * systemd's eyes on the daemon: WATCHDOG=1 when it asked for it (WatchdogSec=, WATCHDOG_USEC), and a line of STATUS.
 * Both are sent when a keepalive has gone out, by no timer: a daemon that hangs falls silent here too, and is restarted
 * after the agent host has released what it held.
 */
import { notifyServiceManager, watchdogIntervalMs } from '../../io/system/notify.ts';
import type { Clock } from '../../ports/clock.ts';

export interface SystemdNotifier {
  /** A keepalive has gone out. */
  keepaliveSent(): void;
}

export interface SystemdNotifierOptions {
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly keepaliveMs: number;
  /** One line; asked for at most once a second. */
  readonly status: () => string;
  readonly notify?: (state: string) => void;
  /** Half of what systemd waits; undefined when it does not. */
  readonly intervalMs?: number | undefined;
}

const statusIntervalUs = 1_000_000;

export function createSystemdNotifier(options: SystemdNotifierOptions): SystemdNotifier {
  const { clock, keepaliveMs, status } = options;
  const notify = options.notify ?? ((state: string) => notifyServiceManager(state));
  const requestedMs = 'intervalMs' in options ? options.intervalMs : watchdogIntervalMs();
  let lastWatchdogUs = Number.NEGATIVE_INFINITY;
  let statusUs = Number.NEGATIVE_INFINITY;
  let lastStatus = '';
  // Keepalives that are rarer than systemd expects a sign of life: it is asked for more patience.
  const neededMs = 2 * keepaliveMs;
  const intervalMs = requestedMs === undefined ? undefined : Math.max(requestedMs, neededMs);
  if (requestedMs !== undefined && intervalMs !== requestedMs) notify(`WATCHDOG_USEC=${neededMs * 2 * 1000}`);

  return {
    keepaliveSent() {
      const nowUs = clock.nowUs();
      // Half of the interval: the sign is early enough whichever keepalive brings it.
      if (intervalMs !== undefined && nowUs - lastWatchdogUs >= (intervalMs / 2) * 1000) {
        lastWatchdogUs = nowUs;
        notify('WATCHDOG=1');
      }
      if (nowUs - statusUs < statusIntervalUs) return;
      statusUs = nowUs;
      const line = status();
      if (line !== lastStatus) notify(`STATUS=${line}`);
      lastStatus = line;
    },
  };
}
