/**
 * Sets the agent host's scheduling priority. With `realtime on`, the host runs one real-time level above the daemon. An
 * operation then begins as soon as the daemon has sent it, and a daemon in an endless loop cannot starve its guardian.
 * A new host first rehearses an address start to warm up its code. That takes longer than an operation, so the host
 * stays at the daemon's level until `warmedUp` resolves.
 *
 * The host also takes real-time priority away from the daemon or from itself while that process stays busy, because it
 * would starve every ordinary program (`realtime-guard.ts`).
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs.
 */

import { setNormalPriority, setRealtime } from '../io/system/realtime.ts';
import { createRealtimeGuard, repeatChecks } from '../io/system/realtime-guard.ts';
import { restoreNice } from '../io/system/start-priority.ts';
import type { GuardianSettings } from '../ports/agents.ts';
import type { Clock } from '../ports/clock.ts';
import type { Log } from '../ports/log.ts';

export interface HostPriority {
  apply(guardianSettings: GuardianSettings): void;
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
  let stopChecks = (): void => {};
  let latest: GuardianSettings | undefined;
  return {
    apply(settings) {
      latest = settings;
      const { realtime, realtimePriority } = settings;
      if (!realtime) {
        // The host has nice -20 from its launch, and may have real-time priority from the previous daemon.
        stopChecks();
        setNormalPriority('for this process alone');
        return restoreNice();
      }
      const done = setRealtime(realtimePriority);
      if (!done.ok) return log('warning', done.problem);
      // `apply` may be called again with new settings, and only one timer must run the guard.
      stopChecks();
      stopChecks = repeatChecks(guard.check);
      // If this user may not exceed the daemon's priority, the call fails and the host stays at that level.
      void warmedUp.then(() => {
        if (latest === settings) setRealtime(Math.min(highestPriority, realtimePriority + 1));
      });
    },
  };
}
