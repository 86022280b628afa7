/** The reboot after a failfast program's death. It syncs nothing, so the daemon is first given time to save the reason in its log. */
import type { Problem, Result } from '../../core/base/result.ts';

/** For the guardian to release the addresses and tell the peer, and for syslog. */
const minimumDelayMs = 200;
/** A daemon or a disk that hangs does not keep the machine. */
const maximumDelayMs = 2000;

export interface FailfastSystem {
  /** False: no daemon is there. */
  requestLogSync(): boolean;
  rebootMachine(): Result<void>;
}

export interface Failfast {
  /** `failed`: this machine cannot be rebooted. */
  reboot(failed: (problem: Problem) => void): Promise<void>;
  logSaved(): void;
  /** Nothing may be started meanwhile: it would go down with the machine. */
  isPending(): boolean;
}

const delay = (waitMs: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, waitMs));

export function createFailfast(system: FailfastSystem): Failfast {
  let saved = (): void => undefined;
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
