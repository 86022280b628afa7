/**
 * Simulates `heartbeat -R`: the daemon prepares with the product's own procedure, exits, and a new one adopts the
 * running resources from the agent host, the separate process that runs resource agents.
 */
import { usPerMs } from '../../core/base/types.ts';
import type { Daemon } from './daemon.ts';
import { guardianMarginOf } from './guardian.ts';

/** The time by which the agent host extends the watchdog's timeout. */
const restartSeconds = 30;

/** `startMs` is the time that the new daemon needs to start. */
export function restartInPlace(daemon: Daemon, startMs: number): void {
  const { machine, engine } = daemon;
  const { world } = machine;
  const steps = daemon.core.restartSteps({
    engine,
    configuration: () => ({
      timing: machine.files,
      tuning: { guardianMarginMs: guardianMarginOf(machine, machine.files.deadtimeMs) },
    }),
    advertise: (deadtimeMs) => daemon.reconfigure({ ...machine.files, deadtimeMs }),
    setGuardianDeadtime: (deadtimeMs) => machine.host?.setDeadtime(deadtimeMs),
    lengthenLease: (leaseMs) =>
      daemon.feed({ to: 'lease', event: { type: 'restartPlanned', nowUs: machine.clock(), leaseMs } }),
  });
  const goOn = (): void => {
    const next = steps.next();
    world.longestDeadtimeMs = Math.max(world.longestDeadtimeMs, engine.node.options.deadtimeMs);
    if (next.done !== true) return void world.schedule(next.value * usPerMs, () => daemon.deliver('control', goOn));
    daemon.restart = next.value.ok ? 'done' : undefined;
    if (!next.value.ok) return world.trace(machine, 'reply', () => (next.value.ok ? '' : next.value.problem.code));
    world.trace(machine, 'exit', () => 'restarts in place');
    world.count('daemon restarted in place');
    machine.host?.leasing?.enforcer.restartBegins(restartSeconds);
    machine.daemonExited(true);
    const { boots } = machine;
    world.schedule(startMs * usPerMs, () =>
      machine.runUnlessFrozen(() => machine.boots === boots && machine.startDaemon()),
    );
  };
  daemon.restart = 'preparing';
  daemon.deliver('control', goOn);
}
