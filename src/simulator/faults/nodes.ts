/**
 * Simulator faults of machines and their processes: power loss, a killed daemon or agent host, a frozen machine, clock
 * drift, a clean shutdown and a restore from backup. The agent host is the separate process that runs resource agents
 * and outlives the daemon.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime. `world.count` records that the run has reached a situation, for the
 * coverage statistics.
 */

import { clockRateError } from '../../core/config/runtime/lease-timing.ts';
import type { Machine } from '../world/machine.ts';
import type { Setup } from '../world/setup.ts';
import type { World } from '../world/world.ts';
import { deadtimes, drawNodes, type FaultKind, type Repair, roundMs, toUs } from './fault.ts';

export interface OnNodes {
  readonly nodes: readonly string[];
  readonly forMs: number;
}

/**
 * A fault that suspends a process or machine. `order` decides the order in which it handles its timers and queues when
 * it resumes. It is a seed, or a list of the exact random values to use.
 */
interface Pause extends OnNodes {
  readonly order: number | readonly number[];
}

export const powerLoss = nodeFault(0.3, 40, (machine) => {
  if (!machine.powered) return 'missed';
  machine.world.count('power lost');
  machine.crash();
  return () => machine.powerOn();
});

export const daemonKill = nodeFault(0.02, 20, (machine) => {
  if (machine.daemon === undefined) return 'missed';
  machine.world.count('daemon killed');
  machine.killDaemon();
  return () => machine.startDaemon();
});

/** Kills both processes of a machine: the daemon and the agent host. */
export const bothKill = nodeFault(0.02, 20, (machine) => {
  if (machine.daemon === undefined) return 'missed';
  machine.killDaemon();
  // The argument is the delay before a live daemon replaces the host. There is no daemon here, so it has no effect.
  machine.killHost(0);
  return () => machine.startDaemon();
});

/** Kills the agent host. The daemon starts a new one after `restartMs`. */
export const hostKill: FaultKind<{ readonly nodes: readonly string[]; readonly restartMs: number }> = {
  share: 1,
  draw: (draw, pair) => ({ nodes: drawNodes(draw, pair), restartMs: roundMs(draw.between(1000, 100_000) / 1000) }),
  inject: (world, { nodes, restartMs }) =>
    onNodes(world, nodes, (machine) => {
      if (machine.host?.alive !== true) return 'missed';
      world.count('agent host killed');
      machine.killHost(toUs(restartMs));
      return undefined;
    }),
};

/** Freezes the whole machine, like a suspended virtual machine. */
export const freeze = pause((machine) => {
  if (!machine.powered || machine.frozen || machine.isPhysical) return 'missed';
  machine.world.count('machine frozen');
  machine.freeze();
  return () => machine.thaw();
});

/** Suspends only the daemon, as SIGSTOP does. */
export const daemonStop = pause((machine) => {
  const { daemon } = machine;
  if (daemon === undefined || daemon.stopped) return 'missed';
  machine.world.count('daemon stopped');
  daemon.stop();
  return () => daemon.continue();
});

/** With a witness, two clocks that drift in opposite directions must stay within the tolerance of the lease. */
const largestDriftPpm = ({ witness }: Setup): number =>
  witness === undefined ? 20_000 : (1e6 * clockRateError) / (2 + clockRateError);

/** Makes a clock run fast or slow, from the drift of an ordinary clock up to that of a bad virtual machine. */
export const clockDrift: FaultKind<OnNodes & { readonly ppm: number }> = {
  share: 1,
  draw: (draw, pair) => ({
    nodes: drawNodes(draw, pair),
    ppm: Math.round(draw.logUniform(50, largestDriftPpm(pair.setup))) * draw.pick([-1, 1]),
    forMs: deadtimes(draw, pair, 3, 60),
  }),
  inject: (world, { nodes, ppm }) =>
    onNodes(world, nodes, (machine) => {
      machine.drift(ppm);
      world.count(ppm > 0 ? 'clock too fast' : 'clock too slow');
      return () => machine.drift(0);
    }),
};

export const gracefulStop = nodeFault(0.5, 20, (machine) => {
  if (machine.daemon === undefined) return 'missed';
  machine.daemon.requestStop();
  return () => machine.startDaemon();
});

/** Restores the machine's disk from an earlier backup, so that the node loses everything that it has stored since. */
export const stateRestored = nodeFault(0.3, 10, (machine) => {
  if (!machine.powered || machine.daemon === undefined) return 'missed';
  machine.crash();
  // Nothing is restored if there is no backup yet, or if a node runs the oldest release, which cannot readmit a
  // restored peer. The fault is then a plain power loss.
  if (machine.disk.restoreBackup()) machine.world.count('state restored from a backup');
  return () => machine.powerOn();
});

export type Act = (machine: Machine) => Repair | 'missed' | undefined;

/** Defines a node fault that lasts between `low` and `high` deadtimes. */
function nodeFault(low: number, high: number, act: Act): FaultKind<OnNodes> {
  return {
    share: 1,
    draw: (draw, pair) => ({ nodes: drawNodes(draw, pair), forMs: deadtimes(draw, pair, low, high) }),
    inject: (world, { nodes }) => onNodes(world, nodes, act),
  };
}

/** Defines a fault that suspends something, and counts whether the pause outlasted the deadtime. */
function pause(act: Act): FaultKind<Pause> {
  return {
    share: 2,
    draw: (draw, pair) => ({
      nodes: drawNodes(draw, pair),
      forMs: deadtimes(draw, pair, 0.05, 10),
      order: draw.uint32(),
    }),
    inject: (world, { nodes, order }) =>
      onNodes(world, nodes, (machine) => {
        const sinceUs = world.nowUs;
        const isOwner = [...world.truth.all(machine.index)].length > 0;
        const repair = act(machine);
        if (repair === 'missed' || repair === undefined) return repair;
        // This only stores the random source that the machine will use to order its backlog when it resumes.
        machine.drawAfterPause(order);
        return () => {
          const isLong = world.nowUs - sinceUs > machine.files.deadtimeMs * 1000;
          if (!isLong) world.count('pause shorter than the deadtime');
          else if (isOwner) world.count('pause longer than the deadtime while owner');
          repair();
        };
      }),
  };
}

/** Applies `act` to the named nodes and returns the combined repair, or `missed` if it hit none of them. */
export function onNodes(world: World, nodes: readonly string[], act: Act): Repair | 'missed' {
  const repairs: Repair[] = [];
  let hit = 0;
  for (const node of nodes) {
    const machine = world.machines.find(({ name }) => name === node);
    const repair = machine === undefined ? 'missed' : act(machine);
    if (repair === 'missed') continue;
    hit++;
    if (repair !== undefined) repairs.push(repair);
  }
  if (hit === 0) return 'missed';
  if (hit > 1) world.count('both nodes at once');
  return () => {
    for (const repair of repairs) repair();
  };
}
