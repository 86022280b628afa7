/** Tests the lasting standby of haresources mode in the simulator: in chosen situations, and among random faults. */
import { describe, expect, it } from 'vitest';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import { type Checker, isLog } from '../../../src/simulator/checkers/checker.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { makeGroup, nodeNames, type Setup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { withOneRelease } from './draw-upgrades.ts';
import { earlierCore } from './previous/release.ts';
import { skipWithoutEarlierCores } from './previous/skip.ts';
import { pairKinds } from './rolling-upgrade.ts';
import { runPlan } from './run-seed.ts';
import { act } from './scenario.ts';
import { drawPlan } from './swarm.ts';

const { fencing, ...unprotected } = pairKinds['haresources with fencing'];
const { witness } = pairKinds['haresources with a witness'];

/** Returns a pair in which node1 has gone into standby. `vip` prefers node1, and `web` node2. */
function pairWithStandby(more: Partial<Setup> = {}): World {
  const monitoring = { ...unprotected.monitoring, intervalMs: 1000, failuresMax: 1 };
  const setup = { ...unprotected, fencing: undefined, monitoring, autoFailback: true, ...more };
  const world = new World({ seed: 1, setup, checkers: allCheckers(), earlierCore });
  expect(play(world, 'node1 on', 'node2 on')).toEqual(atHome);
  expect(setStandby(world.machines[0], true)).toEqual(onNode2);
  return world;
}

const atHome = [['vip'], ['web']];
const onNode2 = [[], ['vip', 'web']];
const nowhere = [[], []];

/** Performs the steps at once, and returns the groups that really run on each node 40 s later. */
function play(world: World, ...steps: string[]): string[][] {
  for (const step of steps) act(world, step.split(' '));
  world.runUntil(world.nowUs + 40_000_000);
  expect(world.violation).toBeUndefined();
  return world.machines.map(({ index }) => [...new Set([...world.truth.all(index)].map(({ group }) => group))].sort());
}

function setStandby({ daemon, world }: Machine, isOn: boolean, onPeer = false): string[][] {
  daemon?.command({ verb: 'setStandby', isOn, onPeer });
  return play(world);
}

function recordStops(world: World): string[] {
  const stops: string[] = [];
  world.addChecker({ stopped: (_, __, { written }) => void stops.push(written) });
  return stops;
}

describe.each([
  ['without protection', {}],
  // The long boot keeps a fenced node off until the test powers it on.
  ['with fencing', { fencing: { ...fencing, bootUs: [1e9, 1e9] as const } }],
  ['with a witness', { witness }],
])('%s', (_, more) => {
  it('outlasts restarts and a power cut, and ends with a failback', () => {
    const world = pairWithStandby(more);
    const stops = recordStops(world);
    for (const steps of [['kill-daemon', 'start-daemon'], ['stop'], ['start-daemon'], ['off'], ['on']])
      expect(play(world, ...steps.map((step) => `node1 ${step}`))).toEqual(onNode2);
    expect(stops).toEqual([]);
    expect(setStandby(world.machines[1], false, true)).toEqual(atHome);
    play(world, 'node1 off');
    expect(play(world, 'node1 on')).toEqual(atHome);
  });

  it.each(['off', 'stop'])('takes nothing over after "node2 %s", until it is online', (verb) => {
    const world = pairWithStandby(more);
    expect(play(world, `node2 ${verb}`)).toEqual(nowhere);
    expect(world.machines[1].daemon).toBeUndefined();
    expect(setStandby(world.machines[0], false)).toEqual([['vip', 'web'], []]);
  });

  it('lets the peer start everything after a power cut of both', () => {
    const world = pairWithStandby(more);
    play(world, 'node1 off', 'node2 off');
    expect(play(world, 'node1 on', 'node2 on')).toEqual(onNode2);
  });

  it('leaves the service on the peer in a partition', () => {
    expect(play(pairWithStandby(more), 'cut')).toEqual(onNode2);
  });

  it('runs nothing while both nodes are in standby', () => {
    const [node1, node2] = pairWithStandby(more).machines;
    expect(setStandby(node2, true)).toEqual(nowhere);
    expect(setStandby(node1, false)).toEqual([['vip', 'web'], []]);
  });
});

it("leaves the witness's vote to a peer that returns without contact", () => {
  const world = pairWithStandby({ witness: pairKinds['haresources with fencing and a witness'].witness });
  play(world, 'node2 off', 'cut');
  expect(play(world, 'node2 on')).toEqual(onNode2);
});

it('gets no group by a handover or from ipfail', () => {
  const world = pairWithStandby({ pingNodes: ['192.0.2.1'], ipfail: true, deadpingMs: 4000 });
  const stops = recordStops(world);
  for (const step of ['node1 takeover all', 'node2 standby all', 'node2 loses-outside']) play(world, step);
  expect(stops).toEqual([]);
});

it('makes the peer recover a failing group by itself', () => {
  const world = pairWithStandby();
  const stops = recordStops(world);
  for (let count = 0; count < 3; count++) expect(play(world, 'node2 dies vip#1')).toEqual(onNode2);
  expect(stops).not.toContain(unprotected.groups[0]?.resources[0].written);
  play(world, 'node2 breaks vip#1 start', 'node2 dies vip#1');
  play(world, 'node2 mended');
  expect(play(world)).toEqual(onNode2);
});

it('gives the peer a line that a reload adds for the node in standby', () => {
  const world = pairWithStandby();
  world.files = { ...world.files, groups: [...world.files.groups, makeGroup('db', nodeNames[0], ['service'], 2)] };
  for (const machine of world.machines) machine.write(world.files);
  expect(play(world)).toEqual([[], ['db', 'vip', 'web']]);
});

it('is stored once a failed disk works again', () => {
  const world = pairWithStandby();
  setStandby(world.machines[0], false);
  play(world, 'node1 disk-fails');
  setStandby(world.machines[0], true);
  for (const verb of ['disk-works', 'off', 'on']) expect(play(world, `node1 ${verb}`)).toEqual(onNode2);
});

it('works with a peer of release 1.0.0', (context) => {
  skipWithoutEarlierCores(context);
  const world = pairWithStandby({ versions: ['present', '1.0.0'] });
  const stops = recordStops(world);
  for (const step of ['node1 off', 'node1 on', 'node2 standby all']) play(world, step);
  expect(setStandby(world.machines[0], true, true)).toEqual(onNode2);
  expect(stops).toEqual([]);
  play(world, 'node2 off');
  expect(play(world, 'node2 on')).toEqual(onNode2);
});

it('ends when a peer of release 1.0.0 gives a group up, which that peer never retries', (context) => {
  skipWithoutEarlierCores(context);
  const world = pairWithStandby({ versions: ['present', '1.0.0'] });
  expect(play(world, 'node2 breaks vip#1 start', 'node2 dies vip#1')).toEqual(atHome);
});

it.each([2, 4, 5, 6])('breaks no invariant among the faults of seed %i', { timeout: 300_000 }, (seed) => {
  const plan = withOneRelease(drawPlan(seed));
  const draw = new Draw(seed, 'standby');
  const commands = Array.from({ length: 40 }, () => ({
    kind: 'operator',
    atMs: draw.between(0, plan.faultsForMs),
    verb: draw.chance(0.4) ? 'beginStandby' : 'endStandby',
    nodes: [draw.pick(nodeNames)],
  }));
  let begun = 0;
  const startsNothing: Checker = {
    effect(world, { engine, machine }, effect) {
      if (isLog(effect, 'standby-begun')) begun++;
      if (isLog(effect, 'group-starting') && engine.node.standby === true)
        world.violate('L1', `${machine.name} starts a group in standby`);
    },
  };
  const { violation } = runPlan({ ...plan, faults: [...plan.faults, ...commands] }, { moreCheckers: [startsNothing] });
  expect(violation).toBeUndefined();
  expect(begun).toBeGreaterThan(0);
});
