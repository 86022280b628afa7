/**
 * The host goes before the daemon: an operation that it was told of begins while the daemon still says what it has decided, and
 * a daemon that runs in circles cannot keep its guardian waiting. Its rehearsal takes longer than an operation, and goes
 * at the daemon's own priority. From there it also takes real-time priority from a daemon that stays busy (realtime-guard.ts).
 */
import type { GuardianTerms } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import { setRealtime } from '../system/realtime.ts';
import { checkIntervalMs, createRealtimeGuard } from '../system/realtime-guard.ts';
import { slowDown } from '../system/start-priority.ts';

export interface HostPriority {
  take(terms: GuardianTerms): void;
}

const highest = 99;

export function createHostPriority(
  rehearsed: Promise<void>,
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
    take({ realtime, realtimePriority }) {
      if (!realtime) return slowDown();
      const done = setRealtime(realtimePriority);
      if (!done.ok) return log('warning', done.problem);
      clearInterval(checks);
      checks = setInterval(guard.check, checkIntervalMs).unref();
      // A user who is allowed just the daemon's priority stays there.
      void rehearsed.then(() => setRealtime(Math.min(highest, realtimePriority + 1)));
    },
  };
}
