/** The daemon's scheduling priority: real-time if ha.cf asks for it, for as long as neither it nor its agent host stays busy. */
import type { Configuration } from '../../core/config/configuration.ts';
import { setRealtime } from '../../io/system/realtime.ts';
import { checkIntervalMs, createRealtimeGuard } from '../../io/system/realtime-guard.ts';
import { restoreNice } from '../../io/system/start-priority.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { DaemonAlarms } from '../daemon-alarms.ts';

export interface PriorityParts {
  readonly configuration: Pick<Configuration, 'realtime'>;
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly log: Log;
}

/** Called once, when the start is over. */
export function applyPriority(parts: PriorityParts, alarms: DaemonAlarms, hostPid: () => number): void {
  const { configuration, clock, log } = parts;
  if (!configuration.realtime.enabled) return restoreNice();
  const done = setRealtime(configuration.realtime.priority);
  if (!done.ok) {
    log.write('warning', done.problem);
    return restoreNice();
  }
  const guard = createRealtimeGuard({
    nowUs: () => clock.nowUs(),
    pids: () => ({ daemon: process.pid, 'agent host': hostPid() }),
    dropped: (subject) => log.write('error', { code: 'realtime-dropped', fields: { subject } }),
    restored: (subject) => log.write('notice', { code: 'realtime-restored', fields: { subject } }),
  });
  const check = (): void => {
    guard.check();
    alarms.set('realtime-dropped', guard.suspended());
  };
  check();
  setInterval(check, checkIntervalMs).unref();
}
