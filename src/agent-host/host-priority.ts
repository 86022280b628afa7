/**
 * The host goes before the daemon: an operation that it was told of begins while the daemon still says what it has decided, and
 * a daemon that runs in circles cannot keep its guardian waiting. Its rehearsal takes longer than an operation, and goes
 * at the daemon's own priority. From there it also takes real-time priority from a daemon that stays busy (realtime-guard.ts).
 */

import { setRealtime } from '../io/system/realtime.ts';
import { checkIntervalMs, createRealtimeGuard } from '../io/system/realtime-guard.ts';
import { restoreNice } from '../io/system/start-priority.ts';
import type { GuardianSettings } from '../ports/agents.ts';
import type { Clock } from '../ports/clock.ts';
import type { Log } from '../ports/log.ts';

export interface HostPriority {
  apply(terms: GuardianSettings): void;
}

const highestPriority = 99;

export function createHostPriority(
  warmedUp: Promise<void>,
  clock: Pick<Clock, 'nowUs'>,
  log: Log['write'],
  daemonPid: () => number | undefined,
): HostPriority {
  const guard = createRealtimeGuard({
    nowUs: () => clock.nowUs(),
    pids: () => ({ daemon: daemonPid(), 'agent host': process.pid }),
    dropped: (subject) => log('error', { code: 'realtime-dropped', fields: { subject } }),
  });
  let checks: NodeJS.Timeout | undefined;
  return {
    apply({ realtime, realtimePriority }) {
      if (!realtime) return restoreNice();
      const done = setRealtime(realtimePriority);
      if (!done.ok) return log('warning', done.problem);
      clearInterval(checks);
      checks = setInterval(guard.check, checkIntervalMs).unref();
      // A user who is allowed just the daemon's priority stays there.
      void warmedUp.then(() => setRealtime(Math.min(highestPriority, realtimePriority + 1)));
    },
  };
}
