/**
 * Sends the daemon's notifications to systemd: `WATCHDOG=1` if the unit has `WatchdogSec=`, and a `STATUS=` line. Both
 * are triggered by keepalives and not by a timer. So a daemon that stops sending keepalives also stops notifying, and
 * systemd restarts it after the agent host has released its resources.
 *
 * The agent host is the separate process that runs resource agents, and stops the resources if the daemon hangs.
 */
import { notifyServiceManager, watchdogIntervalMs } from '../../io/system/notify.ts';
import type { Clock } from '../../ports/clock.ts';

export interface SystemdNotifier {
  /** Called after each keepalive. */
  keepaliveSent(): void;
}

export interface SystemdNotifierOptions {
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly keepaliveMs: number;
  /** Returns the status line. It is called at most once per second. */
  readonly status: () => string;
  readonly notify?: (state: string) => void;
  /**
   * Half of systemd's watchdog timeout, or undefined if that watchdog is off. If the property is absent altogether, the
   * value comes from the environment that systemd has set.
   */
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
  // If keepalives are too rare for systemd's timeout, systemd is asked to extend it to four keepalive intervals.
  const neededMs = 2 * keepaliveMs;
  const intervalMs = requestedMs === undefined ? undefined : Math.max(requestedMs, neededMs);
  if (requestedMs !== undefined && intervalMs !== requestedMs) notify(`WATCHDOG_USEC=${neededMs * 2 * 1000}`);

  return {
    keepaliveSent() {
      const nowUs = clock.nowUs();
      // Notifying after half the interval ensures that the next keepalive is never too late.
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
