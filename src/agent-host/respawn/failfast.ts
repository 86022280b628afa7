/**
 * Reboots the machine after a `failfast` program of ha.cf has died. The reboot does not sync any disk, so the agent
 * host first asks the daemon to write its log, which names the reason, and waits briefly for that.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs.
 */
import type { Problem, Result } from '../../core/base/result.ts';

/** The minimum wait, in which the guardian releases the addresses and informs the peer, and syslog gets the message. */
const minimumDelayMs = 200;
/** The maximum wait, so that a hung daemon or disk cannot prevent the reboot. */
const maximumDelayMs = 2000;

export interface FailfastSystem {
  /** Asks the daemon to write its log to disk. Returns false if no daemon is connected. */
  requestLogSync(): boolean;
  rebootMachine(): Result<void>;
}

export interface Failfast {
  /** Calls `failed` if the machine cannot be rebooted. */
  reboot(failed: (problem: Problem) => void): Promise<void>;
  /** Called when the daemon reports that its log is on disk. It ends the wait, though not before the minimum. */
  logSaved(): void;
  /** Returns whether a reboot is imminent. No resource may be started then. */
  isPending(): boolean;
}

const delay = (waitMs: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, waitMs));

export function createFailfast(system: FailfastSystem): Failfast {
  let saved = (): void => undefined;
  // The number of reboots under way, because several programs may die. A reboot that fails no longer counts.
  let pending = 0;
  return {
    async reboot(failed) {
      pending += 1;
      const saving = new Promise<void>((resolve) => {
        saved = resolve;
        if (!system.requestLogSync()) resolve();
      });
      await Promise.all([delay(minimumDelayMs), Promise.race([saving, delay(maximumDelayMs)])]);
      const done = system.rebootMachine();
      if (done.ok) return;
      pending -= 1;
      failed(done.problem);
    },
    logSaved: () => saved(),
    isPending: () => pending > 0,
  };
}
