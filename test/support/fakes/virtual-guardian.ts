/** The real guardian on virtual time, for the fake agent host. It sends no packets and has no watchdog. */
import { createGuardian, type Guardian, type GuardianSystem } from '../../../src/agent-host/guardian/guardian.ts';
import type { VirtualTime } from './fake-agent-host.ts';

type GuardedHost = Pick<GuardianSystem, 'inventory' | 'executor' | 'isAddress' | 'isConnected' | 'acted'> & {
  isAlive(): boolean;
};

const nothing = (): void => undefined;

export function guardianOnVirtualTime(time: VirtualTime, host: GuardedHost): Guardian {
  const after = (delayUs: number, run: () => void): (() => void) => time.after(delayUs, () => host.isAlive() && run());
  return createGuardian({
    ...host,
    clock: time,
    timers: { after, soon: (run) => void after(0, run), afterReading: (run) => run() },
    sender: { begin: nothing, sendIfChanged: nothing, stopFailed: nothing, afterFinalReport: (then) => then() },
    sharedKeepaliveUs: () => undefined,
    stopTimeoutMs: () => 20_000,
    log: nothing,
    releaseFailed: nothing,
    deadlinePassed: nothing,
    nothingLeft: nothing,
  });
}
