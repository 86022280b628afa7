/** Tests that a restarted daemon in crm mode stops no running resource, whatever its planner does. */
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import { unmetConditions } from '../../../src/simulator/checkers/l1-recovers.ts';
import { plainSetup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { chain, cibOf, filesOf, movable, replicated } from './crm-configurations.ts';

const scenes = { 'a chain': chain(3), 'a promoted clone': replicated(), 'something that migrates': movable() };
const planners = {
  'is quick': { answers: true, configuredInMs: 0 },
  'is slow': { answers: true, configuredInMs: 30_000 },
  'never answers': { answers: false, configuredInMs: 0 },
  'refuses the configuration': { answers: false, configuredInMs: Number.POSITIVE_INFINITY },
};
const inSeconds = (seconds: number): number => seconds * 1_000_000;

function pairOf(scene: (typeof scenes)[keyof typeof scenes]) {
  const environment = { nowS: 0, md5: (text: string) => createHash('md5').update(text).digest('hex') };
  const adviser = new PlanService(cibOf(scene, false), environment);
  const ways = { answers: true, configuredInMs: 0 };
  const stops: string[] = [];
  const world = new World({
    seed: 1,
    setup: { ...plainSetup, ...filesOf(scene), crm: true },
    checkers: allCheckers(),
    ordered: true,
    planner: (question, nowS) => (ways.answers ? adviser.answer(question, nowS) : undefined),
    configuredInMs: () => ways.configuredInMs,
  });
  world.addChecker({
    effect(_, { machine: { name } }, effect) {
      if (effect.type === 'operation' && effect.operation.action !== 'status')
        stops.push(`${name} ${effect.operation.action} ${effect.operation.group}`);
    },
    stopped: (_, node, { group }) => void stops.push(`node${node + 1} without ${group}`),
  });
  for (const machine of world.machines) machine.powerOn();
  world.runUntil(inSeconds(10));
  expect(unmetConditions(world, false)).toEqual([]);
  stops.length = 0;
  return { world, ways, stops };
}

for (const [what, scene] of Object.entries(scenes))
  for (const [does, way] of Object.entries(planners))
    it.each([0, 1] as const)(`${what} keeps running when the planner ${does}, on machine %i`, (at) => {
      const { world, ways, stops } = pairOf(scene);
      Object.assign(ways, way);
      const machine = world.machines[at];
      machine.killDaemon();
      world.runUntil(world.nowUs + 50_000);
      machine.startDaemon();
      world.runUntil(world.nowUs + inSeconds(60));
      expect(world.violation).toBeUndefined();
      expect(stops).toEqual([]);
    });
