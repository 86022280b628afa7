/** Tests that each overlap gets its excuse and verdict, and that an excuse reaches no further than its cause. */
import { describe, expect, it } from 'vitest';
import { hasPeerLeaseEnded } from '../../../src/simulator/checkers/definitions.ts';
import { type Overlap, Overlaps } from '../../../src/simulator/checkers/s1-overlaps.ts';
import type { Excuse } from '../../../src/simulator/world/truth.ts';
import type { World } from '../../../src/simulator/world/world.ts';
import { runSituation, type Situation } from './mutation/run-situation.ts';
import { situations } from './mutation/situations.ts';
import { explanationLines, sumsOf } from './overlap-report.ts';
import { act } from './scenario.ts';

const withDevices = situations['fencing: a partition'];
const withWitness = situations['witness: the active node hangs'];
const withoutWatchdog = situations['witness: the active node hangs without a watchdog'];

function settled(kind: Partial<Situation>, overlaps?: Overlaps): World {
  return runSituation({ ...kind, script: 'group web node1 service; until 3s' }, undefined, overlaps);
}

function run(world: World, action: string, seconds: number): void {
  act(world, action.split(' '));
  world.runUntil(world.nowUs + seconds * 1e6);
}

function startSecondCopy({ truth }: World, excuse: Excuse | undefined): void {
  truth.start(1, { ...truth.ofGroup(0, 'web')[0]!, excuse });
}

describe('an overlap', () => {
  it.each<[Excuse, string, Partial<Situation>, string]>([
    ['unprotected start', 'UNPROTECTED (protection-none)', {}, 'cut'],
    ['unprotected start', 'UNPROTECTED (protection-witness-unenforced)', withoutWatchdog, 'node1 freeze'],
    ['suspended machine', 'PROTECTED (protection-witness)', withWitness, 'node1 freeze'],
    ['false confirmation', 'PROTECTED (protection-fenced)', withDevices, 'cut'],
  ])('is explained by "%s" after %s', (excuse, verdict, kind, accident) => {
    const overlaps = new Overlaps();
    const world = settled(kind, overlaps);
    world.fences.behaviour = { is: 'says yes, does nothing', often: 1 };
    run(world, accident, 10);
    run(world, 'node1 off', 1);
    const { sinceUs } = world.truth.ofGroup(1, 'web')[0]!;
    expect(world.violation).toBeUndefined();
    expect(overlaps.all(world)).toMatchObject([{ excuse, verdict, sinceUs, us: 13e6 - sinceUs }]);
  });

  it.each<Excuse>(['unprotected start', 'unenforced lease', 'added without contact'])(
    'is a violation with the excuse "%s" after PROTECTED',
    (excuse) => {
      const world = settled(withWitness);
      run(world, 'cut', 1);
      startSecondCopy(world, excuse);
      expect(world.violation?.text).toContain(`after PROTECTED, and the only excuse is "${excuse}"`);
    },
  );

  it('is a violation too if the failure has shown as CANNOT FAIL OVER first', () => {
    const overlaps = new Overlaps();
    const world = settled(withWitness, overlaps);
    run(world, 'cut node2>node1', 0.6);
    startSecondCopy(world, 'unprotected start');
    expect(overlaps.all(world)[0]?.verdict).toContain('CANNOT FAIL OVER');
    expect(world.violation?.text).toContain('after PROTECTED');
  });

  it('is a violation without an excuse, even in an unprotected pair', () => {
    const overlaps = new Overlaps();
    const world = settled({}, overlaps);
    startSecondCopy(world, undefined);
    expect(world.violation?.checker).toBe('S1');
    expect(overlaps.all(world)).toMatchObject([{ excuse: 'none' }]);
  });

  it('is reported with its seed under its explanation', () => {
    const lie: Overlap = { sinceUs: 0, us: 400_000, resource: 'a', excuse: 'false confirmation', verdict: 'PROTECTED' };
    const sums = [...sumsOf(7, [lie, { ...lie, excuse: 'suspended machine' }]), ...sumsOf(9, [lie, lie])];
    expect(explanationLines(sums)).toEqual([
      '  1.200 s; excuse: false confirmation; verdict before: PROTECTED; seeds: 9 7',
      '  0.400 s; excuse: suspended machine; verdict before: PROTECTED; seeds: 7',
    ]);
  });
});

describe('a false confirmation', () => {
  it('lasts while the nodes are apart, and ends when they have rejoined', () => {
    const world = settled(withDevices);
    const misjudged = (): boolean[] => world.machines.map((each) => world.fences.isFalselyConfirmedOff(each));
    world.fences.behaviour = { is: 'says yes, does nothing', often: 1 };
    run(world, 'cut', 10);
    expect(misjudged()).toEqual([true, true]);
    run(world, 'mend', 10);
    expect(misjudged()).toEqual([false, false]);
    expect(world.machines.map(({ boots }) => boots)).toEqual([1, 1]);
  });

  it.each([
    ['device', [false, false]],
    ['operator', [true, false]],
  ] as const)('of node1 by its %s exempts the nodes from the check of the lease as %j', (source, exempt) => {
    const world = settled(withWitness);
    world.fences.falseConfirmations.record(world.machines[0], source);
    expect(world.machines.map(hasPeerLeaseEnded)).toEqual(exempt);
  });
});
