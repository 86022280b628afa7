/** The product's guardian on virtual time, for the in-memory agent host. It sends no packets and has no watchdog. */
import { createGuardian, type Guardian, type GuardianSystem } from '../../src/io/agent-host/guardian.ts';
import type { VirtualTime } from './agent-host-twin.ts';

type GuardedHost = Pick<GuardianSystem, 'inventory' | 'executor' | 'servesAddress' | 'isConnected' | 'acted'> & {
  isAlive(): boolean;
};

const nothing = (): void => undefined;

export function twinGuardian(time: VirtualTime, host: GuardedHost): Guardian {
  const after = (delayUs: number, run: () => void): (() => void) => time.after(delayUs, () => host.isAlive() && run());
  return createGuardian({
    ...host,
    clock: time,
    timers: { after, soon: (run) => void after(0, run), afterReading: (run) => run() },
    speech: { begin: nothing, look: nothing, gaveUp: nothing, afterLastWord: (then) => then() },
    notedBeatUs: () => undefined,
    stopTimeoutMs: () => 20_000,
    log: nothing,
    couldNotLetGo: nothing,
    silent: nothing,
    nothingLeft: nothing,
  });
}
