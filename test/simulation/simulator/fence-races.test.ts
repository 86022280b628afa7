/** Tests a fence device against the end of a lease and against the peer's device, also beside release 1.1.0. */
import { describe, expect, it } from 'vitest';
import { witnessReport } from '../../../src/daemon/status/witness-report.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import type { Checker } from '../../../src/simulator/checkers/checker.ts';
import type { FenceSetup } from '../../../src/simulator/world/fence-devices.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { makeGroup, nodeNames, plainSetup, type Setup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { chain, filesOf } from './crm-configurations.ts';
import { plannerFor } from './crm-maintenance.ts';
import { earlierCore } from './previous/release.ts';
import { skipWithoutEarlierCores } from './previous/skip.ts';

const modes = ['haresources', 'crm'] as const;
const bootUs = [900_000_000, 900_000_000] as const;
const witness = { kind: 'etcd', hasWatchdog: true, latencyUs: [200, 2000], bootUs } as const;

function device(seconds: number, changes: Partial<FenceSetup> = {}): FenceSetup {
  const times = { timeoutMs: 300_000, delayMs: 2000, probeIntervalMs: 0, bootUs };
  const latencyUs = [seconds * 1_000_000, seconds * 1_000_000] as const;
  return { devices: 1, shared: false, action: 'off', waitForAll: true, ...times, latencyUs, ...changes };
}

class Pair {
  readonly world: World;
  readonly active: Machine;
  readonly standby: Machine;
  readonly fencers: string[] = [];

  constructor(mode: (typeof modes)[number], changes: Partial<Setup>) {
    const scene = { ...chain(2), constraints: '<rsc_location id="l" rsc="all" node="node1" score="100"/>' };
    const groups = [makeGroup('vip', nodeNames[0], ['address', 'service'], 0)];
    const watcher: Checker = {
      effect: (_world, { machine }, { type }) => type === 'fence' && this.fencers.push(machine.name),
    };
    this.world = new World({
      seed: 1,
      setup: {
        ...plainSetup,
        ...{ keepaliveMs: 500, warntimeMs: 1000, deadtimeMs: 2000, initdeadMs: 10_000, guardianMarginMs: 500 },
        ...(mode === 'crm' ? { ...filesOf(scene), crm: true } : { groups }),
        ...changes,
      },
      earlierCore,
      checkers: [...allCheckers(), watcher],
      planner: plannerFor(scene, true),
      isPlannerReliable: true,
    });
    [this.active, this.standby] = this.world.machines;
    for (const machine of this.world.machines) machine.powerOn();
    expect(this.pass(10).servers).toEqual(['node1']);
  }

  get servers(): string[] {
    const { machines, truth } = this.world;
    return machines.filter(({ index }) => [...truth.all(index)].length > 0).map(({ name }) => name);
  }

  get powered(): string[] {
    return this.world.machines.filter(({ powered }) => powered).map(({ name }) => name);
  }

  pass(seconds: number): this {
    this.world.runUntil(this.world.nowUs + seconds * 1_000_000);
    expect(this.world.violation).toBeUndefined();
    return this;
  }

  order(...machines: Machine[]): this {
    for (const { daemon, other } of machines) daemon!.command({ verb: 'fence', node: other.name, action: 'off' });
    return this;
  }

  /** The standby must be the only node with resources as soon as it has any. */
  expectTakeover(withinSeconds: number): void {
    for (let seconds = 0; seconds < withinSeconds && !this.servers.includes('node2'); seconds++) this.pass(1);
    expect(this.servers).toEqual(['node2']);
  }
}

describe.each(modes)('in %s mode', (mode) => {
  describe('a paused node is off before the takeover', () => {
    it.each(['etcd', 'qnetd'] as const)('with %s and a device that takes 40 s', (kind) => {
      const pair = new Pair(mode, { witness: { ...witness, kind }, fencing: device(40) });
      pair.active.freeze();
      pair.expectTakeover(45);
    });

    it('if its hypervisor reports a lock for longer than fence_wait', () => {
      const pair = new Pair(mode, { witness, fencing: device(2) });
      pair.world.fences.isGuestLocked = true;
      pair.active.freeze();
      expect(pair.pass(120).servers).toEqual(['node1']);
      pair.world.fences.isGuestLocked = false;
      pair.expectTakeover(35);
    });

    it('if the survivor boots while the hypervisor reports saved memory', () => {
      const pair = new Pair(mode, { witness, fencing: device(2) });
      pair.world.fences.isGuestLocked = true;
      pair.active.freeze();
      pair.standby.crash();
      pair.pass(1).standby.powerOn();
      expect(pair.pass(120).servers).toEqual(['node1']);
      pair.world.fences.isGuestLocked = false;
      pair.active.crash();
      pair.expectTakeover(35);
    });

    it('unless the hypervisor that has reported the lock no longer answers', () => {
      const pair = new Pair(mode, { witness, fencing: device(2, { timeoutMs: 10_000 }) });
      pair.world.fences.isGuestLocked = true;
      pair.active.freeze();
      pair.pass(60).world.fences.unreachable.add('fence0');
      pair.active.crash();
      pair.expectTakeover(45);
    });

    it('if only the second device works', () => {
      const pair = new Pair(mode, { witness, fencing: device(15, { devices: 2 }) });
      pair.world.fences.behaviour = { is: 'says no, does nothing', often: 1 };
      pair.active.freeze();
      pair.pass(5).world.fences.heal();
      pair.expectTakeover(30);
    });

    it('if the vote arrives only after the end of its lease', () => {
      const pair = new Pair(mode, { witness, fencing: device(15) });
      pair.world.witness!.lostRequests[1] = 1;
      pair.active.freeze();
      pair.pass(60).world.witness!.lostRequests[1] = 0;
      pair.expectTakeover(30);
    });

    it("if the survivor's daemon restarts during the attempt", () => {
      const pair = new Pair(mode, { witness, fencing: device(20) });
      pair.active.freeze();
      pair.pass(4).standby.killDaemon();
      pair.standby.startDaemon();
      pair.expectTakeover(45);
    });

    it('if only the survivor is a physical host', () => {
      const pair = new Pair(mode, { witness, fencing: device(20), physical: [false, true] });
      pair.active.freeze();
      pair.expectTakeover(25);
    });

    it('if it was a physical host before its last boot', () => {
      const pair = new Pair(mode, { witness, fencing: device(20), physical: [true, true] });
      pair.active.crash();
      pair.active.isPhysical = false;
      pair.active.powerOn();
      expect(pair.pass(30).servers).toEqual(['node1']);
      pair.active.freeze();
      pair.expectTakeover(25);
    });

    it('if it became a guest while the survivor had no vote and did not hear it', () => {
      const pair = new Pair(mode, { witness, fencing: device(15), physical: [true, true] });
      pair.world.witness!.lostRequests[1] = 1;
      pair.active.isPhysical = false;
      pair.active.freeze();
      pair.pass(60).world.witness!.lostRequests[1] = 0;
      pair.expectTakeover(30);
    });

    it('if it runs release 1.1.0', (context) => {
      skipWithoutEarlierCores(context);
      const pair = new Pair(mode, { witness, fencing: device(20), versions: ['1.1.0', 'present'] });
      pair.active.freeze();
      pair.expectTakeover(25);
    });
  });

  it.each([
    ['says nothing, does nothing', 49],
    ['says no, does nothing', 13],
  ] as const)('a node without power whose device %s is taken over within %d s', (is, seconds) => {
    const pair = new Pair(mode, { witness, fencing: device(1, { devices: 2 }) });
    pair.world.fences.behaviour = { is, often: 1 };
    pair.active.crash();
    pair.expectTakeover(seconds);
  });

  describe('after the cord of a physical host is pulled, and its device hangs', () => {
    function pulled(changes: Partial<Setup> = {}): Pair {
      const pair = new Pair(mode, { witness, fencing: device(1), physical: [true, false], ...changes });
      pair.world.fences.behaviour = { is: 'says nothing, does nothing', often: 1 };
      pair.active.crash();
      return pair;
    }

    it.each([
      ['etcd', 12],
      ['qnetd', 14],
    ] as const)('the takeover begins at the end of the lease with %s', (kind, seconds) => {
      const pair = pulled({ witness: { ...witness, kind } });
      pair.expectTakeover(seconds);
      expect(pair.fencers).toEqual(['node2']);
    });

    it('an explicit fence_wait still applies', () => {
      const pair = pulled({ fencing: device(1, { fenceWaitMs: 30_000 }) });
      expect(pair.pass(30).servers).toEqual([]);
      pair.expectTakeover(5);
    });

    it('the takeover does not wait if it runs the previous release', (context) => {
      skipWithoutEarlierCores(context);
      pulled({ versions: ['previous', 'present'] }).expectTakeover(12);
    });

    it('the wait applies if it runs release 1.1.0', (context) => {
      skipWithoutEarlierCores(context);
      const pair = pulled({ versions: ['1.1.0', 'present'] });
      expect(pair.pass(40).servers).toEqual([]);
      pair.expectTakeover(10);
    });

    it('the attempt ends when the host is back', () => {
      const pair = pulled();
      pair.expectTakeover(12);
      pair.active.powerOn();
      expect(pair.pass(5).standby.daemon!.engine.node.fencing.cancelled).toMatchObject({ device: 'fence0' });
      expect(pair.pass(60).powered).toEqual(['node1', 'node2']);
    });
  });

  it.each<[string, Partial<Setup>]>([
    ['devices', { fencing: device(2) }],
    ['devices and a witness', { fencing: device(2), witness }],
  ])('two orders leave one node of a pair with %s', (_name, setup) => {
    const pair = new Pair(mode, setup);
    pair.order(pair.standby, pair.active).pass(20);
    expect([pair.fencers.length, pair.powered.length, pair.servers]).toEqual([1, 1, pair.powered]);
  });

  it.for([0, 1])('an order on node %d waits for nothing if the releases differ', (index, context) => {
    skipWithoutEarlierCores(context);
    const pair = new Pair(mode, { fencing: device(2), versions: ['1.1.0', 'present'] });
    const machine = pair.world.machines[index]!;
    expect(pair.order(machine).pass(0.1).fencers).toEqual([machine.name]);
    expect(pair.pass(10).servers).toEqual([machine.name]);
  });
});

it.each([
  [[true, true], undefined],
  [[true, false], 45_000],
  [[false, false], 45_000],
] as const)('both nodes report the wait for each of the hosts (physical: %s)', (physical, fenceWaitMs) => {
  const { world } = new Pair('haresources', { witness, fencing: device(1), physical });
  for (const machine of world.machines) {
    const report = witnessReport(machine.daemon!.engine, undefined, machine.clock())!;
    const skips = nodeNames.map((node) => report.nodes.find(({ name }) => name === node)!.skipsFenceWait === true);
    expect([report.fenceWaitMs, skips]).toEqual([fenceWaitMs, physical]);
  }
});

it.each(['before', 'after'])('an order just %s a failed stop on the same node leaves one node', (when) => {
  const pair = new Pair('crm', { fencing: device(20) });
  const { active } = pair;
  if (when === 'before') pair.order(active);
  active.agents.broken.set('r1#0', 'stop');
  active.daemon!.command({ verb: 'standby', scope: 'all' });
  expect(pair.pass(10).standby.daemon!.engine.node.fencing.mustFencePeer).toBe(true);
  if (when === 'after') pair.order(active);
  expect(pair.pass(30).powered).toEqual([when === 'before' ? 'node1' : 'node2']);
});
