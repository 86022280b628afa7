/** Simulates single, scripted failures in crm mode with all checkers active. */
import { describe, expect, it } from 'vitest';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import { unmetConditions } from '../../../src/simulator/checkers/l1-recovers.ts';
import { plainSetup, type Setup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { type CrmScene, filesOf, movable, replicated, withLoneService } from './crm-configurations.ts';
import { adviserFor } from './crm-runs.ts';

const seconds = (count: number): number => count * 1_000_000;
const slowFencing: Setup['fencing'] = {
  devices: 1,
  shared: false,
  action: 'off',
  timeoutMs: 30_000,
  delayMs: 0,
  waitForAll: false,
  probeIntervalMs: 0,
  latencyUs: [seconds(10), seconds(10)],
  bootUs: [seconds(1), seconds(1)],
};

function running(scene: CrmScene, more: Partial<Setup> = {}) {
  const setup: Setup = { ...plainSetup, ...filesOf(scene), crm: true, stopRetryMax: 1, ...more };
  const adviser = adviserFor(scene, { setup });
  const planner = adviser.answer.bind(adviser);
  const world = new World({ seed: 1, setup, checkers: allCheckers(), ordered: true, planner });
  for (const machine of world.machines) machine.powerOn();
  world.runUntil(seconds(5));
  expect(unmetConditions(world, false)).toEqual([]);
  const calls: string[] = [];
  world.watchEffects((effect) => {
    if (effect.type === 'operation') calls.push(`${effect.operation.action} ${effect.operation.group}`);
  });
  const runs = (at: number, key: string): boolean => world.truth.ofGroup(at, key).length > 0;
  const pass = (count: number): void => {
    world.runUntil(world.nowUs + seconds(count));
    expect(world.violation).toBeUndefined();
  };
  return { world, calls, runs, pass, holderOf: (key: string) => world.machines.find(({ index }) => runs(index, key))! };
}

describe('a promotable clone', () => {
  it('is promoted on the survivor after a commit, a hang and a slow fencing during which its monitor answers', () => {
    const monitoring = { ...plainSetup.monitoring, intervalMs: 1000 };
    const { world, runs, pass, holderOf } = running(replicated(), { fencing: slowFencing, monitoring });
    const primary = holderOf('db#promoted');
    world.files = { ...world.files, ...filesOf(replicated()), crmDigest: '1'.repeat(32) };
    for (const machine of world.machines) machine.write(world.files);
    pass(2);
    primary.freeze();
    pass(15);
    expect(runs(primary.other.index, 'db#promoted')).toBe(true);
  });

  it('is not demoted in a loop when its demotion always fails', () => {
    const { calls, pass, holderOf } = running(replicated());
    const primary = holderOf('db#promoted');
    primary.agents.broken.set('db#promoted#0', 'stop');
    for (const key of ['db#promoted', 'db']) primary.agents.die(primary, key, 0);
    primary.daemon?.command({ verb: 'standby', scope: 'all' });
    pass(10);
    expect(calls.filter((call) => call === 'stop db#promoted')).toHaveLength(5);
  });

  it('is promoted while the guardian of the dead daemon still stops an unrelated resource', () => {
    const { runs, pass, holderOf } = running(withLoneService(replicated()), {
      fencing: slowFencing,
    });
    const primary = holderOf('db#promoted');
    expect(holderOf('lone').name).toBe(primary.name);
    primary.agents.slowToStop.add('lone#0');
    primary.killDaemon();
    pass(3);
    expect([runs(primary.index, 'lone'), runs(primary.other.index, 'db#promoted')]).toEqual([true, true]);
    pass(20);
    expect([runs(primary.index, 'lone'), runs(primary.other.index, 'lone')]).toEqual([false, true]);
  });
});

it('a resource whose migrate_to fails is stopped on both nodes and then started', () => {
  const { calls, runs, pass, holderOf } = running(movable());
  const source = holderOf('vm');
  source.agents.faults.startFails = 1;
  source.daemon?.command({ verb: 'standby', scope: 'all' });
  pass(5);
  expect(calls.filter((call) => call.endsWith(' vm'))).toEqual(['migrate_to vm', 'stop vm', 'stop vm', 'start vm']);
  expect(runs(source.other.index, 'vm')).toBe(true);
});
