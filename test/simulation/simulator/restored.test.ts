/**
 * Tests that the pair recovers without an operator after either disk, or both, is restored from a backup (L1, recovery;
 * L2, agreement).
 */
import { expect, it } from 'vitest';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { makeGroup, nodeNames, plainSetup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';

const groups = [
  makeGroup('vip', nodeNames[0], ['address', 'service'], 0),
  makeGroup('web', nodeNames[1], ['service'], 1),
];

/** Builds a pair whose daemons have restarted several times, so that the generations in the backups are outdated. */
function pairOfSomeDays(seed: number): World {
  const world = new World({ seed, setup: { ...plainSetup, groups }, checkers: allCheckers() });
  for (const machine of world.machines) machine.powerOn();
  for (let day = 1; day <= 6; day++) {
    world.runUntil(day * 8_000_000);
    restart(world, [world.machines[day % 2]!]);
  }
  world.runUntil(world.nowUs + 8_000_000);
  return world;
}

function restart(world: World, machines: readonly Machine[], restored = false): void {
  for (const machine of machines) {
    machine.crash();
    if (restored) expect(machine.disk.restoreBackup()).toBe(true);
  }
  world.runUntil(world.nowUs + 500_000);
  for (const machine of machines) machine.powerOn();
}

function expectPair(world: World): void {
  expect(world.violation).toBeUndefined();
  expect(world.machines.map(({ daemon }) => daemon?.engine.node.peer.presence)).toEqual(['up', 'up']);
  for (const { key, resources } of groups) {
    const running = world.machines.flatMap(({ index }) => world.truth.ofGroup(index, key));
    expect(running).toHaveLength(resources.length);
  }
}

it.each([1, 2, 3])('both at once: the nodes rejoin without an operator (seed %i)', (seed) => {
  const world = pairOfSomeDays(seed);
  restart(world, world.machines, true);
  world.runUntil(world.nowUs + 20_000_000);
  expectPair(world);
});

it.each([1, 2, 3])('one after the other, from different days (seed %i)', (seed) => {
  const world = pairOfSomeDays(seed);
  const [first, second] = world.machines;
  for (const machine of [first, second, second, first]) {
    restart(world, [machine], true);
    world.runUntil(world.nowUs + 20_000_000);
    expectPair(world);
  }
  restart(world, world.machines, true);
  world.runUntil(world.nowUs + 20_000_000);
  expectPair(world);
});
