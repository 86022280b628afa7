/** The daemon is killed, and the daemons that the init system starts after it fail, one after the other. */
import type { Machine } from '../world/machine.ts';
import { deadtimes, drawNodes, type FaultKind, toUs } from './fault.ts';
import { type OnNodes, onNodes } from './nodes.ts';

/**
 * How far a start gets. `connected`: the daemon has greeted the agent host and has sent no packet. `booted`: it has sent its
 * first keepalive and has not heard the peer. A start that fails earlier is not visible outside its process.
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
  strike: (world, { nodes, stage, attempts, everyMs }) =>
    onNodes(world, nodes, (machine) => {
      if (machine.daemon === undefined) return 'missed';
      machine.killDaemon();
      let isMended = false;
      const everyUs = toUs(everyMs);
      for (let attempt = 1; attempt <= attempts; attempt++)
        world.plan(attempt * everyUs, () => isMended || failStart(machine, stage, Math.floor(everyUs / 2)));
      return () => {
        isMended = true;
        machine.startDaemon();
      };
    }),
};

/** `connectedUs`: how long a daemon that does not boot stays connected to the agent host. */
export function failStart(machine: Machine, stage: StartStage, connectedUs: number): void {
  const { world, host } = machine;
  if (!machine.powered || machine.frozen || machine.daemon !== undefined) return;
  world.trace(machine, 'fault', () => `a daemon fails to start once it has ${stage}`);
  if (stage === 'booted') {
    machine.startDaemon();
    machine.killDaemon();
  } else if (host?.alive === true) {
    host.connectWithoutBoot();
    world.plan(connectedUs, () => machine.runUnlessFrozen(() => host.hasStartingDaemon && host.disconnect()));
  }
}
