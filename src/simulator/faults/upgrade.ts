/**
 * A simulator fault that upgrades one node to the present release or downgrades it to an earlier one. The run then
 * has a pair with mixed releases, on which the simulator's checkers watch the usual invariants.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 *
 * A last argument of 0 makes `world.schedule` run an event first among those of the same instant. Without it, the order
 * would be drawn at random, and that draw would change the rest of the run.
 */
import { restartInPlace } from '../world/restart-in-place.ts';
import { nodeNames, type Setup } from '../world/setup.ts';
import type { Version } from '../world/versions.ts';
import { deadtimes, type FaultKind, toUs } from './fault.ts';

export const allowsOldestRelease = ({ fencing, witness, crm }: Setup): boolean =>
  fencing === undefined && witness === undefined && crm !== true;

/**
 * With `inPlace`, only the daemon is replaced while its agent host (the process that runs the resource agents) keeps
 * running, and so do the resources. Otherwise the node shuts down and starts again.
 */
export const upgrade: FaultKind<{
  readonly node: string;
  readonly to: Version;
  readonly inPlace: boolean;
  /** Whether a daemon that is replaced in place prepares for it, as after `heartbeat -R`. Otherwise it is killed. */
  readonly isPrepared?: boolean;
  readonly offMs: number;
}> = {
  share: 1,
  draw: (draw, pair) => {
    const inPlace = draw.chance(0.5);
    return {
      node: draw.pick(nodeNames),
      to: draw.pick(['present', 'oldest'] as const),
      inPlace,
      offMs: inPlace ? deadtimes(draw, pair, 0.02, 0.5) : deadtimes(draw, pair, 0.5, 10),
    };
  },
  inject: (world, { node, to, inPlace, isPrepared, offMs }) => {
    const machine = world.machines.find(({ name }) => name === node)!;
    const { daemon } = machine;
    if (daemon === undefined || daemon.restart !== undefined || machine.version === to) return 'missed';
    if (to === 'oldest' && !allowsOldestRelease(world.setup)) return 'missed';
    // The oldest release forever refuses a peer whose disk was restored from a backup.
    if (to === 'oldest' && world.machines.some(({ disk }) => disk.wasRestored)) return 'missed';
    world.count(to === 'present' ? 'upgraded to the present release' : 'went back to the previous release');
    // This selects the release of the next daemon that starts on the machine.
    machine.version = to;
    if (inPlace && isPrepared === true) return void restartInPlace(daemon, offMs);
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
