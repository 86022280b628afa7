/** Crm mode: unmanaged resources survive the end of their daemon, and the peer does not start them while they may run. */

import { describe, expect, it } from 'vitest';
import { protectionOf } from '../../../src/core/node/status/protection.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import { unmetConditions } from '../../../src/simulator/checkers/l1-recovers.ts';
import type { FenceSetup } from '../../../src/simulator/world/fence-devices.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { plainSetup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { type CrmScene, chain, filesOf, movable, replicated } from './crm-configurations.ts';
import { filesWith, type MaintenanceKind, maintenancePlan, plannerFor, runMaintenance } from './crm-maintenance.ts';

const devices: FenceSetup = {
  devices: 1,
  shared: false,
  action: 'off',
  timeoutMs: 1000,
  delayMs: 1500,
  waitForAll: true,
  probeIntervalMs: 0,
  latencyUs: [50_000, 50_000],
  bootUs: [1_000_000, 1_000_000],
};

class Pair {
  readonly world: World;
  readonly node1: Machine;
  readonly node2: Machine;
  /** The starts, stops and fence actions, in order. */
  readonly actions: string[] = [];
  readonly #scene: CrmScene;
  configuredInMs = 0;

  constructor(scene: CrmScene, hasFencing: boolean, kind: MaintenanceKind = 'maintenance-mode') {
    this.#scene = scene;
    this.world = new World({
      seed: 1,
      setup: { ...plainSetup, ...filesOf(scene), crm: true, fencing: hasFencing ? devices : undefined },
      checkers: allCheckers(),
      ordered: true,
      planner: plannerFor(scene, hasFencing),
      configuredInMs: () => this.configuredInMs,
    });
    [this.node1, this.node2] = this.world.machines;
    for (const machine of this.world.machines) machine.powerOn();
    this.pass(4).commit(kind).pass(1);
    this.world.addChecker({
      effect: (_, { machine }, effect) => {
        if (effect.type === 'fence') this.actions.push(`${machine.name} fences`);
        if (effect.type === 'operation' && effect.operation.action === 'start')
          this.actions.push(`${machine.name} starts ${effect.operation.group}`);
      },
      stopOrdered: (_, { name }, group) => void this.actions.push(`${name} stops ${group}`),
    });
  }

  commit(kind: MaintenanceKind, on: readonly Machine[] = this.world.machines): this {
    for (const machine of on) machine.write({ ...machine.files, ...filesWith(kind, this.#scene) });
    return this;
  }

  pass(seconds: number): this {
    this.world.runUntil(this.world.nowUs + seconds * 1_000_000);
    expect(this.world.violation).toBeUndefined();
    return this;
  }

  cut(isCut: boolean): this {
    for (const path of this.world.network.paths.flat()) path.cut = isCut;
    return this;
  }

  runningOn({ index }: Machine): string[] {
    return [...this.world.truth.all(index)].map(({ group }) => group).sort();
  }

  /** Moves a resource as an administrator would by hand. */
  move(group: string, from: Machine, to: Machine | undefined): this {
    const [instance] = this.world.truth.ofGroup(from.index, group);
    this.world.truth.stop(from.index, instance!.written);
    if (to !== undefined) this.world.truth.start(to.index, instance!);
    return this;
  }

  /** Ends maintenance everywhere, and expects a healthy pair. */
  end(): this {
    expect(unmetConditions(this.commit('none').pass(6).world, false)).toEqual([]);
    return this;
  }
}

/** The faults by name. Each returns its repair. */
const accidents: Readonly<Record<string, (machine: Machine) => () => void>> = {
  stop(machine) {
    machine.daemon?.requestStop();
    return () => machine.startDaemon();
  },
  crash(machine) {
    machine.killDaemon();
    return () => machine.startDaemon();
  },
  stall({ daemon }) {
    daemon?.stop();
    return () => daemon?.continue();
  },
  'crash with the agent host'(machine) {
    machine.killDaemon();
    machine.killHost(0);
    return () => machine.startDaemon();
  },
};
const orderly = ['stop', 'crash', 'stall'];
const alarmsOf = ({ daemon }: Machine): string[] => [...(daemon?.engine.node.alarms.keys() ?? [])];

describe.each([true, false])('with fencing: %s', (hasFencing) => {
  for (const [name, strike] of Object.entries(accidents))
    it.each([
      [[0], 0.1],
      [[0], 4],
      [[1], 4],
      [[0, 1], 4],
    ])(`in maintenance mode nothing is touched by a ${name} on machines %j for %d s`, (indexes, seconds) => {
      const pair = new Pair(replicated(), hasFencing);
      const mends = indexes.map((index) => strike(pair.world.machines[index]!));
      pair.pass(seconds);
      for (const mend of mends) mend();
      expect(pair.pass(3).end().actions).toEqual([]);
    });

  for (const kind of [
    'maintenance of node1',
    'maintenance of the first group or clone',
    'is-managed=false by default',
  ] as const)
    it.each(orderly)(`with ${kind} nothing is touched by a %s`, (name) => {
      const pair = new Pair(chain(3), hasFencing, kind);
      expect(pair.runningOn(pair.node1)).toEqual(['r0', 'r1', 'r2']);
      const mend = accidents[name]!(pair.node1);
      pair.pass(4);
      mend();
      expect(pair.pass(3).end().actions).toEqual([]);
    });

  it.each(orderly)('a managed resource moves at a %s, and the unmanaged one stays', (name) => {
    const pair = new Pair(movable(), hasFencing, 'none');
    accidents['stop']!(pair.node2);
    pair.pass(2).commit('is-managed=false for the last primitive').node2.startDaemon();
    const [home] = pair.pass(3).world.machines.filter((machine) => pair.runningOn(machine).includes('vm'));
    if (home === pair.node2) pair.node2.daemon?.command({ verb: 'standby', scope: 'all' });
    pair.pass(2).node2.daemon?.command({ verb: 'takeover', scope: 'all' });
    expect(pair.runningOn(pair.node1)).toEqual(['vip', 'vm']);
    accidents[name]!(pair.node1);
    pair.pass(4);
    expect([pair.runningOn(pair.node1), pair.runningOn(pair.node2)]).toEqual([['vip'], ['vm']]);
  });

  for (const [shape, scene] of Object.entries({ 'earlier members': chain(3), 'promoted instance': replicated() }))
    it.each(orderly)(`an unmanaged resource keeps its ${shape} through a %s`, (name) => {
      const pair = new Pair(scene, hasFencing, 'is-managed=false for the last primitive');
      const mend = accidents[name]!(pair.node1);
      expect(pair.pass(4).runningOn(pair.node1)).toHaveLength(3);
      expect(alarmsOf(pair.node2)).not.toContain('may-run-on-absent-peer');
      mend();
      expect(pair.pass(3).end().actions).toEqual([]);
    });

  it.each(orderly)('an unmanaged member that does not run lets the earlier members move at a %s', (name) => {
    const pair = new Pair(chain(3), hasFencing, 'is-managed=false for the last primitive');
    pair.move('r2', pair.node1, undefined).node1.daemon?.command({ verb: 'cleanup', group: 'r2', reprobe: true });
    accidents[name]!(pair.pass(1).node1);
    expect(pair.pass(4).runningOn(pair.node2)).toEqual(['r0', 'r1']);
  });

  it('a partition in maintenance mode changes nothing', () => {
    const pair = new Pair(replicated(), hasFencing).cut(true).pass(5);
    expect(alarmsOf(pair.node1).includes('fencing-suspended')).toBe(hasFencing);
    expect(pair.cut(false).pass(2).end().actions).toEqual([]);
  });

  it('a daemon that starts without its configuration keeps what was unmanaged', () => {
    const pair = new Pair(replicated(), hasFencing);
    const mend = accidents['stop']!(pair.node1);
    pair.pass(2).configuredInMs = 3000;
    mend();
    expect(pair.pass(6).end().actions).toEqual([]);
  });

  it.each([
    ['runs a managed instance', 'maintenance of node1', [0]],
    ['starts without its configuration too', 'maintenance-mode', [0, 1]],
  ] as const)(
    'a daemon without its configuration keeps an unmanaged clone instance if the peer %s',
    (_, kind, indexes) => {
      const pair = new Pair(replicated(), hasFencing, kind);
      const mends = indexes.map((index) => accidents['stop']!(pair.world.machines[index]!));
      pair.pass(2).configuredInMs = 3000;
      for (const mend of mends) mend();
      expect(pair.pass(6).end().actions).toEqual([]);
    },
  );

  it('maintenance ends while the node is stopped: its resources are not started, and are kept when it returns', () => {
    const pair = new Pair(replicated(), hasFencing);
    const mend = accidents['stop']!(pair.node1);
    pair.pass(1).commit('none', [pair.node2]).pass(5);
    expect(alarmsOf(pair.node2)).toContain('may-run-on-absent-peer');
    mend();
    expect(pair.pass(0.01).end().actions).toEqual([]);
    expect(alarmsOf(pair.node2)).not.toContain('may-run-on-absent-peer');
  });

  it('the administrator confirms that the stopped node is off, and its resources are started', () => {
    const pair = new Pair(replicated(), hasFencing);
    accidents['stop']!(pair.node1);
    pair.pass(1).commit('none', [pair.node2]).pass(2).node1.crash();
    expect(pair.pass(2).actions).toEqual([]);
    pair.node2.daemon?.command({ verb: 'confirmOff', node: 'node1' });
    expect(pair.pass(3).runningOn(pair.node2)).toEqual(['db', 'db#promoted', 'vip']);
  });

  it('only the node that leaves knows of the maintenance: the peer starts nothing', () => {
    const pair = new Pair(chain(2), hasFencing, 'none');
    pair.commit('maintenance-mode', [pair.node1]).pass(0.001);
    accidents['stop']!(pair.node1);
    expect(pair.pass(5).actions).toEqual([]);
  });

  it.each([true, false])('a resource that was moved by hand stays there; daemons restarted: %s', (isRestarted) => {
    const pair = new Pair(chain(1), hasFencing);
    pair.move('r0', pair.node1, pair.node2);
    if (isRestarted) {
      const mend = accidents['stop']!(pair.node2);
      pair.pass(1);
      mend();
    }
    expect(pair.pass(3).actions).toEqual([]);
    expect(pair.end().runningOn(pair.node1).length + pair.runningOn(pair.node2).length).toBe(1);
    expect(pair.actions).not.toContain('node1 stops r0');
  });

  it('a resource that was stopped by hand is started only when maintenance ends', () => {
    const pair = new Pair(chain(2), hasFencing);
    const mend = accidents['stop']!(pair.node1);
    pair.pass(1).move('r1', pair.node1, undefined);
    mend();
    expect(pair.pass(3).actions).toEqual([]);
    expect(pair.end().actions).toEqual(['node1 starts r1']);
  });
});

it.each(['stop', 'crash', 'crash with the agent host'])(
  'without fencing, the survivor remembers across its own reboot what a %s left running',
  (name) => {
    const pair = new Pair(chain(2), false);
    accidents[name]!(pair.node1);
    pair.pass(2).commit('none', [pair.node2]).pass(2).node2.crash();
    pair.node2.powerOn();
    expect(pair.pass(6).actions).toEqual([]);
    expect(alarmsOf(pair.node2)).toContain('may-run-on-absent-peer');
  },
);

it.each(['crash', 'stall', 'crash with the agent host'])(
  'a peer lost by a %s is fenced when maintenance ends',
  (name) => {
    const pair = new Pair(replicated(), true);
    accidents[name]!(pair.node1);
    expect(pair.pass(4).actions).toEqual([]);
    pair.commit('none', [pair.node2]).pass(5);
    expect(pair.actions).toEqual(['node2 fences', 'node2 starts db#promoted', 'node2 starts vip']);
  },
);

it('the administrator fences a node that was stopped in maintenance, and its resources are started', () => {
  const pair = new Pair(replicated(), true);
  accidents['stop']!(pair.node1);
  pair.pass(1).commit('none', [pair.node2]).pass(2);
  pair.node2.daemon?.command({ verb: 'fence', node: 'node1', action: 'off' });
  expect(pair.pass(4).actions).toEqual(['node2 fences', 'node2 starts db#promoted', 'node2 starts vip']);
});

it('a node that ends maintenance during a partition fences the peer that is still in maintenance', () => {
  const pair = new Pair(replicated(), true).cut(true).pass(3);
  pair.commit('none', [pair.node2]).pass(5);
  expect(pair.actions).toEqual(['node2 fences', 'node2 starts db#promoted', 'node2 starts vip']);
});

it.each([1, 2, 3])('run %i with random maintenance and faults keeps every invariant', (seed) => {
  expect(runMaintenance(maintenancePlan(seed)).violation).toBeUndefined();
});

describe('stonith-enabled=false, with devices from ha.cf', () => {
  const off = 'stonith-enabled=false';
  const phaseOf = ({ daemon }: Machine) => daemon?.engine.node.fencing.phase.value;

  it.each(['waiting', 'attempting'])('ends a request that is %s', (phase) => {
    const pair = new Pair(chain(1), true, 'none');
    const [active, standby] =
      pair.runningOn(pair.node1).length > 0 ? [pair.node1, pair.node2] : [pair.node2, pair.node1];
    pair.cut(true).commit(off, [active]);
    for (let steps = 0; steps < 1000 && phaseOf(standby) !== phase; steps++) pair.pass(0.01);
    expect(phaseOf(standby)).toBe(phase);
    const effects: string[] = [];
    pair.world.addChecker({ effect: (_world, _daemon, { type }) => void effects.push(type) });
    pair.commit(off, [standby]).pass(4);
    expect(effects.filter((type) => /^(endF|f)ence$/.test(type))).toEqual(phase === 'waiting' ? [] : ['endFence']);
    expect(pair.runningOn(standby)).not.toEqual([]);
  });

  it.each([0, 500])('lets a node that boots alone start, if it gets the CIB after %i ms', (configuredInMs) => {
    const pair = new Pair(chain(1), true, 'none').cut(true);
    pair.configuredInMs = configuredInMs;
    for (const machine of pair.world.machines) machine.crash();
    for (const machine of pair.commit(off).world.machines) machine.powerOn();
    pair.pass(10);
    expect(pair.actions.filter((action) => action.endsWith('fences'))).toEqual([]);
    expect(pair.runningOn(pair.node2)).not.toEqual([]);
  });

  it.each(['lost', 'never seen'])('stops no clone, role or address when it ends while the peer is %s', (peer) => {
    const pair = new Pair(replicated(), true, off);
    const [lost, survivor] = pair.runningOn(pair.node1).includes('vip')
      ? [pair.node1, pair.node2]
      : [pair.node2, pair.node1];
    lost.crash();
    if (peer === 'never seen') survivor.crash();
    survivor.powerOn();
    expect(pair.pass(10).runningOn(survivor)).toEqual(['db', 'db#promoted', 'vip']);
    pair.actions.length = 0;
    expect(pair.commit('none').pass(6).actions).toEqual(peer === 'lost' ? [`${survivor.name} fences`] : []);
  });

  it('makes both nodes say UNPROTECTED as soon as one has applied it', () => {
    const pair = new Pair(chain(1), true, 'none');
    const { machines } = pair.commit(off, [pair.node1]).pass(1).world;
    const verdict = { state: 'UNPROTECTED', code: 'protection-fencing-disabled', fields: { node: 'node1' } };
    expect(machines.map(({ daemon }) => protectionOf(daemon!.engine.node))).toMatchObject([verdict, verdict]);
  });
});
