/**
 * Simulates unplugged client cables in crm mode. The other checkers only verify that a resource runs, which an address
 * without carrier does. This test requires that it runs where clients can reach it, and that it does not move
 * needlessly.
 */
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import { unmetConditions } from '../../../src/simulator/checkers/l1-recovers.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { plainSetup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { chain, cibOf, filesOf, replicated } from './crm-configurations.ts';

const secondUs = 1_000_000;
const environment = { nowS: 0, md5: (text: string) => createHash('md5').update(text).digest('hex') };

it.each([1, 2, 3, 4, 5, 6])('the address runs where clients reach it, seed %i', (seed) => {
  const [scene, address] = seed % 2 === 0 ? [chain(3), 'r0'] : [replicated(), 'vip'];
  const adviser = new PlanService(cibOf(scene, false), environment);
  const world = new World({
    seed,
    setup: { ...plainSetup, ...filesOf(scene), crm: true },
    checkers: allCheckers(),
    planner: (question, nowS) => adviser.answer(question, nowS),
  });
  const pass = (us: number): void => world.runUntil(world.nowUs + us);
  let stops = 0;
  world.addChecker({
    stopped: (_, _node, { group }) => {
      if (group === address) stops += 1;
    },
  });
  for (const machine of world.machines) machine.powerOn();
  pass(10 * secondUs);
  const draw = new Draw(seed, 'cables');
  for (let turn = 0; turn < 10; turn++) {
    const { index, name } = draw.pick(world.machines);
    const wasOut = world.network.unplugged[index] === true;
    const stopsBefore = stops;
    const isGlitch = !wasOut && draw.chance(0.3);
    world.network.plug([name], !wasOut);
    if (isGlitch) {
      pass(draw.between(100_000, 1_500_000));
      world.network.plug([name], false);
    }
    pass(15 * secondUs);
    const reachable = world.machines.filter((machine) => world.network.unplugged[machine.index] !== true);
    const isServed = reachable.some((machine) => world.truth.ofGroup(machine.index, address).length > 0);
    expect([world.violation, unmetConditions(world, false)], `turn ${turn}`).toEqual([undefined, []]);
    expect(isServed, `turn ${turn}`).toBe(reachable.length > 0);
    expect(stops - stopsBefore, `turn ${turn}`).toBeLessThanOrEqual(isGlitch || reachable.length === 0 ? 0 : 1);
  }
});
