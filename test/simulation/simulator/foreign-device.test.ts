/** A fence device that controls a machine outside the pair confirms nothing, until it is repaired. */
import { describe, expect, it } from 'vitest';
import { protectionOf } from '../../../src/core/node/status/protection.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import type { FenceSetup } from '../../../src/simulator/world/fence-devices.ts';
import { makeGroup, nodeNames, plainSetup, type Setup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { chain, filesOf } from './crm-configurations.ts';
import { plannerFor } from './crm-maintenance.ts';
import { act } from './scenario.ts';

const bootUs = [900_000_000, 900_000_000] as const;
const fencing: FenceSetup = {
  ...{ devices: 1, shared: false, action: 'off', waitForAll: true, timeoutMs: 5000, delayMs: 0, probeIntervalMs: 0 },
  ...{ latencyUs: [400_000, 400_000], bootUs },
};
const witness = { kind: 'etcd', hasWatchdog: false, latencyUs: [200, 2000], bootUs } as const;

describe.each(['haresources', 'crm'] as const)('in %s mode', (mode) => {
  /** node1 serves, and cannot fence. So only the device of node2 decides. */
  function startPair(changes: Partial<Setup>, isForeign: boolean) {
    const scene = { ...chain(2), constraints: '<rsc_location id="l" rsc="all" node="node1" score="100"/>' };
    const groups = [makeGroup('vip', nodeNames[0], ['address', 'service'], 0)];
    const times = { keepaliveMs: 500, warntimeMs: 1000, deadtimeMs: 2000, initdeadMs: 10_000, guardianMarginMs: 500 };
    const files = mode === 'crm' ? { ...filesOf(scene), crm: true } : { groups };
    const world = new World({
      seed: 1,
      setup: { ...plainSetup, ...times, ...files, fencing, ...changes },
      checkers: allCheckers(),
      planner: plannerFor(scene, true),
      isPlannerReliable: true,
    });
    const [active, standby] = world.machines;
    /** Returns the nodes that run resources afterwards. */
    function pass(seconds: number): string[] {
      world.runUntil(world.nowUs + seconds * 1_000_000);
      expect(world.violation).toBeUndefined();
      return world.machines.filter(({ index }) => [...world.truth.all(index)].length > 0).map(({ name }) => name);
    }
    for (const machine of world.machines) machine.powerOn();
    if (isForeign) world.fences.foreign.add('node2/fence0');
    expect(pass(10)).toEqual(['node1']);
    function split(): void {
      world.fences.unreachable.add('node1/fence0');
      if (world.witness !== undefined) world.witness.lostRequests[0] = 1;
      act(world, ['cut']);
    }
    const verdicts = () => world.machines.map(({ daemon }) => protectionOf(daemon!.engine.node).state);
    return { world, active, standby, pass, split, verdicts };
  }

  it('permits no takeover in a split, and neither node says PROTECTED', () => {
    const { pass, split, verdicts } = startPair({}, true);
    expect(verdicts()).toEqual(['CANNOT FAIL OVER', 'CANNOT FAIL OVER']);
    split();
    expect(pass(120)).toEqual(['node1']);
  });

  it('permits no takeover from a hung node beside a witness', () => {
    const { pass, active, verdicts } = startPair({ witness }, true);
    expect(verdicts()).toEqual(['CANNOT FAIL OVER', 'CANNOT FAIL OVER']);
    active.hang();
    expect(pass(120)).toEqual(['node1']);
  });

  it.each(['daemon', 'machine'])('stays disabled when its %s restarts in the split', (what) => {
    const { pass, split, standby } = startPair({}, true);
    split();
    if (what === 'daemon') standby.killDaemon();
    else standby.crash();
    pass(1);
    if (what === 'daemon') standby.startDaemon();
    else standby.powerOn();
    expect(pass(120)).toEqual(['node1']);
  });

  it.each([true, false])('confirms nothing if the split follows its configuration at once (answers: %s)', (answers) => {
    const { world, pass, split, standby } = startPair({}, false);
    world.fences.foreign.add('node2/fence0');
    if (!answers) world.fences.unreachable.add('node2/fence0');
    standby.writeFenceLines({ devices: 1, areNew: true });
    split();
    pass(10);
    world.fences.unreachable.delete('node2/fence0');
    expect(pass(120)).toEqual(['node1']);
  });

  it('is found by the periodic check if it was right before', () => {
    const { world, pass, split, verdicts } = startPair({ fencing: { ...fencing, probeIntervalMs: 10_000 } }, false);
    world.fences.foreign.add('node2/fence0');
    pass(13);
    expect(verdicts()).toEqual(['CANNOT FAIL OVER', 'CANNOT FAIL OVER']);
    split();
    expect(pass(120)).toEqual(['node1']);
  });

  it('leaves the fencing to a second device', () => {
    const { world, pass, split, active } = startPair({ fencing: { ...fencing, devices: 2 } }, true);
    world.fences.unreachable.add('node1/fence1');
    split();
    expect([pass(10), active.powered]).toEqual([['node2'], false]);
  });

  it('is used again without a command once it reports ON', () => {
    const { world, pass, active, verdicts } = startPair({}, true);
    world.fences.foreign.clear();
    pass(12);
    expect(verdicts()).toEqual(['PROTECTED', 'PROTECTED']);
    active.crash();
    expect(pass(5)).toEqual(['node2']);
  });
});
