/**
 * A simulator fault in which the daemon is killed, and several daemons that the init system starts afterwards fail
 * during start-up. The guardian must still stop the resources in time. The agent host is the separate process that runs
 * resource agents; its guardian stops the resources if the daemon dies or hangs.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 */
import type { Machine } from '../world/machine.ts';
import { deadtimes, drawNodes, type FaultKind, toUs } from './fault.ts';
import { type OnNodes, onNodes } from './nodes.ts';

/**
 * How far a failing start gets. With `connected`, the daemon has connected to the agent host but sent no packet. With
 * `booted`, it has sent its first keepalive but received none. A start that fails earlier is not visible outside its
 * process.
 */
export type StartStage = 'connected' | 'booted';

interface FailedStarts extends OnNodes {
  readonly stage: StartStage;
  readonly attempts: number;
  readonly everyMs: number;
}

export const failedStarts: FaultKind<FailedStarts> = {
  share: 1,
  draw: (draw, pair) => ({
    nodes: drawNodes(draw, pair),
    stage: draw.pick<StartStage>(['connected', 'booted']),
    attempts: draw.between(1, 5),
    everyMs: deadtimes(draw, pair, 0.05, 2),
    forMs: deadtimes(draw, pair, 1, 20),
  }),
  inject: (world, { nodes, stage, attempts, everyMs }) =>
    onNodes(world, nodes, (machine) => {
      if (machine.daemon === undefined) return 'missed';
      machine.killDaemon();
      let isRepaired = false;
      const everyUs = toUs(everyMs);
      for (let attempt = 1; attempt <= attempts; attempt++)
        world.schedule(attempt * everyUs, () => isRepaired || failStart(machine, stage, Math.floor(everyUs / 2)));
      return () => {
        isRepaired = true;
        machine.startDaemon();
      };
    }),
};

/**
 * Simulates one failing start. `connectedUs` is how long a daemon that does not boot stays connected to the agent host.
 */
export function failStart(machine: Machine, stage: StartStage, connectedUs: number): void {
  const { world, host } = machine;
  if (!machine.powered || machine.frozen || machine.daemon !== undefined) return;
  world.trace(machine, 'fault', () => `a daemon fails to start once it has ${stage}`);
  if (stage === 'booted') {
    machine.startDaemon();
    machine.killDaemon();
  } else if (host?.alive === true) {
    host.connectWithoutBoot();
    // `hasStartingDaemon` is false if a real daemon has connected meanwhile, which must not be disconnected. On a
    // suspended machine, `runUnlessFrozen` delays the disconnection until it resumes.
    world.schedule(connectedUs, () => machine.runUnlessFrozen(() => host.hasStartingDaemon && host.disconnect()));
  }
}
