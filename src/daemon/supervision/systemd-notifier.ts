/**
 * Sends the daemon's notifications to systemd: `WATCHDOG=1` if the unit has `WatchdogSec=`, and a `STATUS=` line. Both
 * are triggered by keepalives and not by a timer. So a daemon that stops sending keepalives also stops notifying, and
 * systemd restarts it after the agent host has released its resources.
 *
 * The agent host is the separate process that runs resource agents, and stops the resources if the daemon hangs.
 */
import { maskEmbeddedSecrets } from '../../core/base/secret.ts';
import { notifyServiceManager, watchdogIntervalMs } from '../../io/system/notify.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Activity } from '../activity.ts';

export interface SystemdNotifier {
  /** Called after each keepalive. */
  keepaliveSent(): void;
}

export interface SystemdNotifierOptions {
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly keepaliveMs: number;
  /** Returns the status line. It is called at most once per second, and less often if it is slow. */
  readonly status: () => string;
  /** Without it, the line is also built while nothing changes. */
  readonly activity?: Activity;
  readonly notify?: (state: string) => void;
  /**
   * Half of systemd's watchdog timeout, or undefined if that watchdog is off. If the property is absent altogether, the
   * value comes from the environment that systemd has set.
   */
  readonly intervalMs?: number | undefined;
}

const statusIntervalUs = 1_000_000;
/** Time alone can also change the line, for example when an operation becomes overdue. */
const idleStatusIntervalMs = 30_000;
/** With very many resources the status takes milliseconds. It may use one part in this many of the daemon's time. */
const statusTimeShare = 500;
/** However slow the status is, the line must not freeze for long. */
const statusIntervalMaxUs = 30_000_000;
/** The first call is slow because its code has not been compiled yet. It counts as taking no longer than this. */
const firstStatusMaxUs = 10_000;

export function createSystemdNotifier(options: SystemdNotifierOptions): SystemdNotifier {
  const { clock, keepaliveMs, status } = options;
  const notify = options.notify ?? ((state: string) => notifyServiceManager(state));
  const requestedMs = 'intervalMs' in options ? options.intervalMs : watchdogIntervalMs();
  let lastWatchdogUs = Number.NEGATIVE_INFINITY;
  // Without systemd nobody reads the line, so it is never built.
  const hasReader = options.notify !== undefined || (process.env['NOTIFY_SOCKET'] ?? '') !== '';
  let statusDueUs = hasReader ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  let lastStatus = '';
  let lastTookUs = firstStatusMaxUs;
  // If keepalives are too rare for systemd's timeout, systemd is asked to extend it to four keepalive intervals.
  const neededMs = 2 * keepaliveMs;
  const intervalMs = requestedMs === undefined ? undefined : Math.max(requestedMs, neededMs);
  if (requestedMs !== undefined && intervalMs !== requestedMs) notify(`WATCHDOG_USEC=${neededMs * 2 * 1000}`);

  let mayHaveChanged = true;
  const noteChange = (): number => {
    mayHaveChanged = true;
    return idleStatusIntervalMs;
  };
  if (hasReader) options.activity?.follow({ intervalMs: statusIntervalUs / 1000, run: noteChange });

  const updateStatus = (): void => {
    const beganUs = clock.nowUs();
    const line = status();
    const tookUs = clock.nowUs() - beganUs;
    // On a busy machine any single call may be slow, so the faster of the last two decides.
    const pauseUs = Math.min(Math.min(tookUs, lastTookUs) * statusTimeShare, statusIntervalMaxUs);
    lastTookUs = tookUs;
    statusDueUs = Math.max(statusDueUs, beganUs + pauseUs);
    if (line !== lastStatus) notify(`STATUS=${maskEmbeddedSecrets(line)}`);
    lastStatus = line;
  };

  return {
    keepaliveSent() {
      const nowUs = clock.nowUs();
      // Notifying after half the interval ensures that the next keepalive is never too late.
      if (intervalMs !== undefined && nowUs - lastWatchdogUs >= (intervalMs / 2) * 1000) {
        lastWatchdogUs = nowUs;
        notify('WATCHDOG=1');
      }
      if (nowUs < statusDueUs || !mayHaveChanged) return;
      mayHaveChanged = options.activity === undefined;
      statusDueUs = nowUs + statusIntervalUs;
      // The step that sent this keepalive may still have resources to start, which must not wait for the line.
      setImmediate(updateStatus);
    },
  };
}
