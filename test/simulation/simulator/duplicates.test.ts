/** Crm mode: maintenance ends after an administrator has started second copies of resources by hand. */
import { describe, expect, it } from 'vitest';
import { unmetConditions } from '../../../src/simulator/checkers/l1-recovers.ts';
import { plainSetup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { type CrmScene, chain, filesOf, replicated } from './crm-configurations.ts';
import { filesWith, type MaintenanceKind, plannerFor } from './crm-maintenance.ts';

/** The seed varies the duration of the stops, and when each node applies the commit. */
function endMaintenance(
  scene: CrmScene,
  seed: number,
  copies: readonly string[],
  [home, other]: readonly [number, number] = [0, 1],
) {
  const world = new World({
    seed,
    setup: { ...plainSetup, ...filesOf(scene), crm: true, serviceActionUs: [1000, 60_000] },
    checkers: [],
    ordered: true,
    planner: plannerFor(scene, false),
  });
  const { machines, truth } = world;
  const passMs = (milliseconds: number) => world.runUntil(world.nowUs + milliseconds * 1000);
  const commit = (kind: MaintenanceKind) => {
    for (const machine of seed % 2 === 0 ? machines : machines.toReversed()) {
      machine.write({ ...machine.files, ...filesWith(kind, scene) });
      passMs((seed % 5) * 20);
    }
    passMs(3000);
  };
  const runs = (index: number, key: string) => truth.ofGroup(index, key).length > 0;
  for (const machine of machines) machine.powerOn();
  passMs(4000);
  commit('maintenance-mode');
  for (const instance of [...truth.all(home)]) if (copies.includes(instance.group)) truth.start(other, instance);

  const earlyStops: string[] = [];
  const stopped: string[] = [];
  const originals = [...truth.all(home)];
  world.addChecker({
    effect(_, { machine: { index, files } }, effect) {
      if (effect.type !== 'operation') return;
      const { action, group } = effect.operation;
      if (action !== 'stop') return;
      stopped.push(group);
      for (const [first, then] of files.orders ?? [])
        if (first === group && runs(index, then)) earlyStops.push(`${first} before ${then}`);
    },
  });
  commit('none');
  expect(unmetConditions(world, false)).toEqual([]);
  expect(originals.filter((instance) => truth.find(home, instance.written) !== instance)).toEqual([]);
  return { earlyStops, stopped };
}

const seeds = Array.from({ length: 10 }, (_, index) => index + 1);

describe.each([
  ['a chain', chain(4), ['r3', 'r2', 'r1', 'r0']],
  ['a promoted database', replicated(), ['vip', 'db#promoted']],
])('%s', (_, scene, stopped) => {
  it.each(seeds)('stops in order, and on one node only (seed %i)', (seed) => {
    expect(endMaintenance(scene, seed, stopped)).toEqual({ earlyStops: [], stopped });
  });
});

describe.each([[['r1']], [['r0', 'r1']], [['r0', 'r1', 'r2', 'r3']]])('copies of %j on the coordinator', (copies) => {
  const scene = { ...chain(4), constraints: '<rsc_location id="l" rsc="all" node="node2" score="100"/>' };

  it.each([1, 2, 4, 5])('stop in order, whichever node ends maintenance first (seed %i)', (seed) => {
    const { earlyStops, stopped } = endMaintenance(scene, seed, copies, [1, 0]);
    expect(stopped).toEqual(expect.arrayContaining(copies));
    expect(earlyStops).toEqual([]);
  });
});
