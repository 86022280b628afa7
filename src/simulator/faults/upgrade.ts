/**
 * A simulator fault that upgrades one node to the present release or downgrades it to the previous one. The run then
 * has a pair with mixed releases, on which the simulator's checkers watch the usual invariants.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 *
 * A last argument of 0 makes `world.schedule` run an event first among those of the same instant. Without it, the order
 * would be drawn at random, and that draw would change the rest of the run.
 */
import { nodeNames, type Setup } from '../world/setup.ts';
import type { Version } from '../world/versions.ts';
import { deadtimes, type FaultKind, toUs } from './fault.ts';

/**
 * With `inPlace`, only the daemon is replaced while its agent host (the process that runs the resource agents) keeps
 * running, and so do the resources. Otherwise the node shuts down and starts again.
 */
export const upgrade: FaultKind<{
  readonly node: string;
  readonly to: Version;
  readonly inPlace: boolean;
  readonly offMs: number;
}> = {
  share: 1,
  // The previous release refuses a configuration with fence devices or a witness.
  applies: ({ fencing, witness }: Setup) => fencing === undefined && witness === undefined,
  draw: (draw, pair) => {
    const inPlace = draw.chance(0.5);
    return {
      node: draw.pick(nodeNames),
      to: draw.pick(['present', 'previous'] as const),
      inPlace,
      offMs: inPlace ? deadtimes(draw, pair, 0.02, 0.5) : deadtimes(draw, pair, 0.5, 10),
    };
  },
  inject: (world, { node, to, inPlace, offMs }) => {
    const machine = world.machines.find(({ name }) => name === node)!;
    const { daemon } = machine;
    if (daemon === undefined || machine.version === to) return 'missed';
    // The previous release forever refuses a peer whose disk was restored from a backup.
    if (to === 'previous' && world.machines.some(({ disk }) => disk.wasRestored)) return 'missed';
    world.count(to === 'previous' ? 'went back to the previous release' : 'upgraded to the present release');
    // This selects the release of the next daemon that starts on the machine.
    machine.version = to;
    if (inPlace) machine.killDaemon();
    else daemon.requestStop();
    const start = (): void => {
      // The old daemon may still be there, for example because a failed stop keeps it from shutting down. The start is
      // then tried again later. On a frozen machine, `runUnlessFrozen` delays the start until it resumes.
      if (machine.daemon === daemon) world.schedule(toUs(offMs), start, 0);
      else machine.runUnlessFrozen(() => machine.startDaemon());
    };
    world.schedule(toUs(offMs), start, 0);
    return undefined;
  },
};
