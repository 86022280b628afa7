/**
 * Simulator faults on the network: an attacker who does not know the key (`../world/adversary.ts`), a path that drops
 * large packets, and a link that flaps. A path is one direction of one link, and `episode(world, paths, begin, end)`
 * applies the settings `begin` to paths and returns a repair that applies `end`.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 *
 * A last argument of 0 makes `world.schedule` run an event first among those of the same instant. Without it, the order
 * would be drawn at random, and that draw would change the rest of the run.
 */
import { type Attack, attacks } from '../world/adversary.ts';
import { nodeNames } from '../world/setup.ts';
import { deadtimes, type FaultKind, roundMs, toUs } from './fault.ts';
import { allPaths, episode, nodeIndex, pathOf, somePaths } from './network.ts';

/** Sends a number of attack packets to one node, cycling through the chosen attacks. */
export const adversary: FaultKind<{
  readonly to: string;
  readonly tricks: readonly Attack[];
  readonly packets: number;
  readonly everyMs: number;
}> = {
  share: 3,
  draw: (draw, pair) => ({
    to: draw.pick(nodeNames),
    tricks: draw.shuffled(attacks).slice(0, draw.between(1, 3)),
    packets: Math.round(draw.logUniform(1, 100)),
    everyMs: deadtimes(draw, pair, 0.005, 0.5),
  }),
  inject: (world, { to, tricks: chosen, packets, everyMs }) => {
    let count = 0;
    const play = (): void => {
      if (count >= packets) return;
      world.adversary.play(chosen[count % chosen.length]!, nodeIndex(to));
      if (++count < packets) world.schedule(toUs(everyMs), play, 0);
    };
    play();
    return () => {
      count = packets;
    };
  },
};

/** Drops packets above a size and passes smaller ones, like a path with too low an MTU. */
export const sizeLoss: FaultKind<{
  readonly paths: readonly string[];
  readonly largestBytes: number;
  readonly forMs: number;
}> = {
  share: 1,
  draw: (draw, pair) => ({
    paths: somePaths(draw, pair),
    largestBytes: Math.round(draw.logUniform(250, 1200)),
    forMs: deadtimes(draw, pair, 1, 30),
  }),
  inject: (world, { paths, largestBytes }) =>
    episode(world, paths, { largestBytes }, { largestBytes: Number.POSITIVE_INFINITY }),
};

/** Cuts and restores the paths alternately. */
export const flapping: FaultKind<{
  readonly paths: readonly string[];
  readonly cutMs: number;
  readonly wholeMs: number;
  readonly forMs: number;
}> = {
  share: 1,
  draw: (draw, pair) => ({
    paths: draw.chance(0.6) ? allPaths(pair.setup) : somePaths(draw, pair),
    cutMs: roundMs(draw.logUniform(0.2, 3) * pair.setup.deadtimeMs),
    wholeMs: roundMs(draw.logUniform(0.2, 3) * pair.setup.deadtimeMs),
    forMs: deadtimes(draw, pair, 3, 40),
  }),
  inject: (world, { paths, cutMs, wholeMs }) => {
    let over = false;
    const toggle = (cut: boolean): void => {
      if (over) return;
      for (const path of paths) Object.assign(pathOf(world, path) ?? {}, { cut });
      world.schedule(toUs(cut ? cutMs : wholeMs), () => toggle(!cut), 0);
    };
    toggle(true);
    return () => {
      over = true;
      for (const path of paths) Object.assign(pathOf(world, path) ?? {}, { cut: false });
    };
  },
};
