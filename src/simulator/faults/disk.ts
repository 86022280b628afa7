/**
 * Simulator faults that test crash safety: a power loss in the middle of a disk write, and a flipped bit in a stored
 * file. Slow and failing disks are in `agents.ts`.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 *
 * A last argument of 0 makes `world.schedule` run an event first among those of the same instant. Without it, the order
 * would be drawn at random, and that draw would change the rest of the run.
 */
import { nodeNames } from '../world/setup.ts';
import { deadtimes, type FaultKind, toUs } from './fault.ts';

interface PlugPulled {
  readonly node: string;
  /** The power fails just before this step of the coming writes, counted from 1. */
  readonly steps: number;
  readonly offMs: number;
  /** If this is set, the daemon is killed and restarted after this delay, so that a write happens. */
  readonly restartMs?: number;
}

export const plugPulled: FaultKind<PlugPulled> = {
  share: 1,
  draw: (draw, pair) => ({
    node: draw.pick(nodeNames),
    steps: draw.between(1, 12),
    offMs: deadtimes(draw, pair, 0.3, 20),
    ...(draw.chance(0.5) ? { restartMs: deadtimes(draw, pair, 0.02, 2) } : {}),
  }),
  inject: (world, { node, steps, offMs, restartMs }) => {
    const machine = world.machines.find(({ name }) => name === node)!;
    if (!machine.powered || machine.disk.plugIsToBePulled) return 'missed';
    // A step is one file operation, such as a write, a rename or an fsync. The machine stays off for `offMs`.
    machine.disk.pullPlugAfter(steps, () => {
      machine.crash();
      world.schedule(toUs(offMs), () => machine.powerOn(), 0);
    });
    if (restartMs !== undefined) {
      machine.killDaemon();
      // `runUnlessFrozen` delays the start while the machine is suspended, and drops it if the machine is off.
      world.schedule(toUs(restartMs), () => machine.runUnlessFrozen(() => machine.startDaemon()), 0);
    }
    // The repair cancels a power loss that has not happened yet.
    return () => machine.disk.noPlugPulled();
  },
};

/** Flips one bit in a state file that has an intact second copy. It misses if there is no such file. */
export const bitRot: FaultKind<{ readonly node: string }> = {
  share: 1,
  draw: (draw) => ({ node: draw.pick(nodeNames) }),
  inject: (world, { node }) => {
    const { disk } = world.machines.find(({ name }) => name === node)!;
    return disk.corrupt() ? undefined : 'missed';
  },
};
