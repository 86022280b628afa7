/** The reboot after a failfast program's death. It syncs nothing, so the daemon is first given time to save the reason in its log. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Problem } from '../../core/base/result.ts';
import { rebootMachine } from '../system/reboot.ts';

/** For the guardian to release the addresses and tell the peer, and for syslog. */
const soonestMs = 200;
/** A daemon or a disk that hangs does not keep the machine. */
const latestMs = 2000;

export interface Failfast {
  /** `failed`: this machine cannot be rebooted. */
  reboot(failed: (problem: Problem) => void): Promise<void>;
  logSaved(): void;
}

/** `askToSaveLog` is false when no daemon is there. */
export function createFailfast(askToSaveLog: () => boolean): Failfast {
  let saved = (): void => undefined;
  return {
    async reboot(failed) {
      const saving = new Promise<void>((resolve) => {
        saved = resolve;
        if (!askToSaveLog()) resolve();
      });
      await Promise.all([delay(soonestMs), Promise.race([saving, delay(latestMs)])]);
      const done = rebootMachine();
      if (!done.ok) failed(done.problem);
    },
    logSaved: () => saved(),
  };
}
