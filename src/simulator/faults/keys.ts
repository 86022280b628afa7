/**
 * Two simulator faults: a rotation of the keys in authkeys while the pair runs, in the right order or a wrong one, and
 * a jump of the wall clock.
 *
 * In a kind of fault (`fault.ts`), `share` is its weight in the random choice, `draw` picks its parameters, and
 * `inject` applies it and returns the repair, if any, or `missed` if there is no target. `deadtimes(..., low, high)`
 * draws a duration in multiples of the deadtime.
 *
 * A last argument of 0 makes `world.schedule` run an event first among those of the same instant. Without it, the order
 * would be drawn at random, and that draw would change the rest of the run.
 */

import { changeKeys, signingWith, withKey, withOnly, writeKeys } from '../world/keys.ts';
import type { Machine } from '../world/machine.ts';
import { nodeNames } from '../world/setup.ts';
import type { World } from '../world/world.ts';
import { deadtimes, type FaultKind, toUs } from './fault.ts';

type Step = 'add' | 'sign' | 'drop';

/**
 * Rotates the key in three rounds over both nodes: add the new key, sign with it, drop the old one. A step that is
 * refused, or whose node is down, is retried. The daemon should refuse a step that would break the contact to its peer.
 * This fault does not check that itself; it only gives the daemon the occasion.
 */
export const keyRotation: FaultKind<{
  readonly first: string;
  readonly inOrder: boolean;
  readonly everyMs: number;
  readonly forMs: number;
}> = {
  share: 1,
  draw: (draw, pair) => ({
    first: draw.pick(nodeNames),
    inOrder: draw.chance(0.7),
    everyMs: deadtimes(draw, pair, 0.3, 5),
    forMs: deadtimes(draw, pair, 30, 100),
  }),
  inject: (world, { first, inOrder, everyMs }) => {
    if (world.keyRotation !== undefined) return 'missed';
    // `sendIndex` is the number of the key with which a node signs: the `auth` line of authkeys.
    const index = Math.max(...world.machines.map(({ keys }) => keys.sendIndex)) + 1;
    const there = world.machines.find(({ name }) => name === first)!;
    const steps = (['add', 'sign', 'drop'] as const).flatMap((step) =>
      [there, there.other].map((machine) => ({ step, machine })),
    );
    // The wrong order first makes one node sign with the new key (step 2) and drop the old one (step 4), before its
    // peer has the new key.
    const rotation = { index, steps: inOrder ? steps : [steps[2]!, steps[4]!, ...steps] };
    world.keyRotation = rotation;
    const runNextStep = (): void => {
      if (world.keyRotation !== rotation) return;
      const [next] = rotation.steps;
      if (next === undefined) {
        world.keyRotation = undefined;
        return world.count('key rotated');
      }
      // A step in the wrong order is tried only once.
      if (applyStep(next.machine, next.step, index) || rotation.steps.length > steps.length) rotation.steps.shift();
      world.schedule(toUs(everyMs), runNextStep, 0);
    };
    runNextStep();
    return () => endRotation(world);
  },
};

/** Applies one step for the key with this index, and returns whether the daemon accepted it. */
function applyStep(machine: Machine, step: Step, index: number): boolean {
  const { keys } = machine;
  if (step === 'add') return changeKeys(machine, withKey(keys, index));
  const known = keys.keys.some((key) => key.index === index);
  if (step === 'sign') return changeKeys(machine, signingWith(known ? keys : withKey(keys, index), index));
  return changeKeys(machine, withOnly(known ? keys : withKey(keys, index), index));
}

/** Aborts the rotation: both nodes get all keys and sign with the oldest. */
function endRotation(world: World): void {
  const rotation = world.keyRotation;
  if (rotation === undefined) return;
  world.keyRotation = undefined;
  const [first, second] = world.machines;
  const indexes = [...first.keys.keys, ...second.keys.keys].map(({ index }) => index);
  const all = indexes.reduce((keys, index) => withKey(keys, index), first.keys);
  // Unlike `changeKeys`, `writeKeys` bypasses the daemon's check, so this repair cannot be refused.
  for (const machine of world.machines) writeKeys(machine, signingWith(all, Math.min(...indexes)));
}

/**
 * Sets the wall clock to any time in more than a century. The node must not react (S22, no decision depends on the wall
 * clock).
 */
export const wallJump: FaultKind<{ readonly node: string; readonly wallSeconds: number }> = {
  share: 1,
  draw: (draw) => ({ node: draw.pick(nodeNames), wallSeconds: draw.between(1, 4_000_000_000) }),
  inject: (world, { node, wallSeconds }) => {
    const { daemon } = world.machines.find(({ name }) => name === node)!;
    if (daemon === undefined || !daemon.runs) return 'missed';
    const effects: string[] = [];
    const stopWatching = world.watchEffects((effect) => effects.push(effect.type));
    // The daemon's logic learns the wall clock only through this event, which must cause no effect.
    daemon.feed({ to: 'transport', event: { type: 'environment', wallSeconds, loadAverage: '9.99 9.99 9.99 9/9 9' } });
    stopWatching();
    if (effects.length > 0)
      world.violate('S22', `${node}: the wall clock jumps, and the node does ${effects.join(' ')}`);
    return undefined;
  },
};
