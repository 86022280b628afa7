/**
 * Sets the daemon's scheduling priority, which is real-time unless ha.cf says `realtime off`. If the daemon or its
 * agent host uses the CPU continuously, it loses that priority for a while and an alarm is raised, so that it cannot
 * starve the machine.
 *
 * The agent host is the separate process that runs resource agents.
 */
import type { Configuration } from '../../core/config/configuration.ts';
import { setRealtime } from '../../io/system/realtime.ts';
import { createRealtimeGuard, repeatChecks } from '../../io/system/realtime-guard.ts';
import { restoreNice } from '../../io/system/start-priority.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { DaemonAlarms } from '../daemon-alarms.ts';

export interface PriorityParts {
  readonly configuration: Pick<Configuration, 'realtime'>;
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly log: Log;
}

/**
 * Called once, at the end of the start. The daemon starts with a raised nice priority, which `restoreNice` undoes if
 * the daemon stays under normal scheduling. The nice value has no effect on a real-time process.
 */
export function applyPriority(parts: PriorityParts, alarms: DaemonAlarms, hostPid: () => number): void {
  const { configuration, clock, log } = parts;
  if (!configuration.realtime.enabled) return restoreNice();
  const done = setRealtime(configuration.realtime.priority);
  if (!done.ok) {
    log.write('warning', done.problem);
    return restoreNice();
  }
  // Each `check` measures the CPU use of both processes, and takes real-time priority away or gives it back.
  const guard = createRealtimeGuard({
    nowUs: () => clock.nowUs(),
    pids: () => ({ daemon: process.pid, 'agent host': hostPid() }),
    dropped: (subject) => log.write('error', { code: 'realtime-dropped', fields: { subject } }),
    restored: (subject) => log.write('notice', { code: 'realtime-restored', fields: { subject } }),
  });
  repeatChecks(() => {
    const nextInMs = guard.check();
    // The alarm is raised for each process that has lost the priority at present, and cleared for the others.
    alarms.set('realtime-dropped', guard.suspended());
    return nextInMs;
  });
}
