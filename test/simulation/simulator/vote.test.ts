/** Tests in the simulator that the vote ends up with a node that can serve, while the fault is still there. */
import { describe, expect, it } from 'vitest';
import { settingAttribute, sicknessAttribute } from '../../../src/core/health/report.ts';
import { conditionProblems } from '../../../src/core/node/status/condition.ts';
import { protectionOf } from '../../../src/core/node/status/protection.ts';
import { waitOf } from '../../../src/core/node/status/waits.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { makeGroup, nodeNames, plainSetup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { type CrmScene, chain, filesOf } from './crm-configurations.ts';
import { filesWith, type MaintenanceKind, plannerFor } from './crm-maintenance.ts';

import { act } from './scenario.ts';

type Mode = 'haresources' | 'crm';
const modes: readonly Mode[] = ['haresources', 'crm'];

/** The active node is node2, which would lose a tie. */
class Pair {
  readonly world: World;
  readonly idle: Machine;
  readonly active: Machine;
  readonly #scene: CrmScene;

  constructor(kind: 'etcd' | 'qnetd', mode: Mode, isIdleBanned = false, initdeadMs = 10_000, doBothServe = false) {
    const location = isIdleBanned ? 'node="node1" score="-INFINITY"' : 'node="node2" score="100"';
    const constraints = `<rsc_location id="l" rsc="all" ${location}/>`;
    this.#scene = { ...chain(2), constraints };
    const groups = [makeGroup('vip', nodeNames[1], ['address', 'service'], 0)];
    if (doBothServe) groups.push(makeGroup('batch', nodeNames[0], ['service'], 1));
    this.world = new World({
      seed: 1,
      setup: {
        ...plainSetup,
        ...{ keepaliveMs: 1000, warntimeMs: 2000, deadtimeMs: 4000, initdeadMs, guardianMarginMs: 500 },
        ...(mode === 'crm' ? { ...filesOf(this.#scene), crm: true } : { groups }),
        witness: { kind, hasWatchdog: true, latencyUs: [200, 2000], bootUs: [5_000_000, 5_000_000] },
      },
      checkers: allCheckers(),
      planner: plannerFor(this.#scene, true),
      isPlannerReliable: true,
    });
    [this.idle, this.active] = this.world.machines;
    for (const machine of this.world.machines) machine.powerOn();
    expect(this.pass(10).servers).toEqual(doBothServe ? nodeNames : ['node2']);
  }

  get servers(): string[] {
    const { machines, truth } = this.world;
    return machines.filter(({ index }) => [...truth.all(index)].length > 0).map(({ name }) => name);
  }

  pass(seconds: number): this {
    this.world.runUntil(this.world.nowUs + seconds * 1_000_000);
    expect(this.world.violation).toBeUndefined();
    return this;
  }

  /** Stops within 0.1 ms of the condition, which is less than a packet or a request takes. */
  until(isMet: () => boolean): this {
    const endUs = this.world.nowUs + 30_000_000;
    while (!isMet() && this.world.nowUs < endUs) this.world.runUntil(this.world.nowUs + 100);
    expect(isMet()).toBe(true);
    return this;
  }

  /** Lets only the packets of these nodes arrive. */
  heard(...senders: Machine[]): this {
    for (const machine of this.world.machines)
      for (const path of this.world.network.paths[machine.index]!) path.cut = !senders.includes(machine);
    return this;
  }

  /** Lets only these nodes reach the witness. */
  witnessed(...nodes: Machine[]): this {
    for (const machine of this.world.machines)
      this.world.witness!.lostRequests[machine.index] = nodes.includes(machine) ? 0 : 1;
    return this;
  }

  /** The links stay cut. Both leases end, and this node is the first to reach the witness again. */
  splitFavouring(first: Machine): this {
    return this.heard().witnessed().pass(20).witnessed(first).pass(5).witnessed(first, first.other);
  }

  commit(kind: MaintenanceKind, ...nodes: Machine[]): this {
    for (const machine of nodes) machine.write({ ...machine.files, ...filesWith(kind, this.#scene) });
    return this.pass(2);
  }

  failDisk({ daemon }: Machine): this {
    const sickness = { kind: 'failedDisk', cause: 'the disk fails', stage: 'suspect' };
    daemon!.command({ verb: 'attribute', name: settingAttribute, value: '1 on stored', isHidden: true });
    daemon!.command({ verb: 'attribute', name: sicknessAttribute, value: JSON.stringify(sickness), isHidden: true });
    return this.pass(1);
  }

  standby({ daemon }: Machine, isOn: boolean): this {
    daemon!.command({ verb: isOn ? 'standby' : 'takeover', scope: 'all' });
    return this.pass(2);
  }

  stop(machine: Machine): this {
    machine.daemon!.requestStop();
    this.pass(2);
    expect(machine.daemon).toBeUndefined();
    return this;
  }

  start(machine: Machine): this {
    machine.startDaemon();
    return this;
  }

  restart(machine: Machine): this {
    return this.stop(machine).start(machine);
  }

  reboot(machine: Machine): this {
    machine.crash();
    machine.powerOn();
    return this;
  }

  expectReunion(): void {
    const { machines } = this.world;
    expect(
      this.heard(...machines)
        .witnessed(...machines)
        .pass(20).servers,
    ).toHaveLength(1);
    expect(machines.map(protection)).toEqual(['protection-witness', 'protection-witness']);
  }
}

const protection = ({ daemon }: Machine): string => protectionOf(daemon!.engine.node).code;

describe.each(['etcd', 'qnetd'] as const)('with %s', (kind) => {
  it.each(['reachable', 'late', 'away'])('the active node survives maintenance in a split (witness %s)', (witness) => {
    const pair = new Pair(kind, 'crm');
    pair.commit('maintenance-mode', pair.idle, pair.active);
    if (witness === 'away') pair.witnessed().pass(15);
    if (witness === 'late') pair.splitFavouring(pair.idle);
    expect(pair.heard().pass(25).commit('none', pair.active).pass(20).servers).toEqual(['node2']);
  });

  it.each(['standby', 'a ban', 'node maintenance'])('a node leaves the vote to its peer because of %s', (cause) => {
    const pair = new Pair(kind, 'crm', cause === 'a ban');
    if (cause === 'standby') pair.standby(pair.idle, true);
    if (cause === 'node maintenance') pair.commit('maintenance of node1', pair.idle, pair.active);
    expect(pair.splitFavouring(pair.idle).pass(60).servers).toEqual(['node2']);
    pair.expectReunion();
  });

  it.each(['a split', 'a one-way link'])(
    'a node with a failed disk leaves the vote to a serving peer after %s',
    (cut) => {
      const pair = new Pair(kind, 'haresources', false, 10_000, true);
      pair.failDisk(pair.idle).heard(...(cut === 'a split' ? [] : [pair.idle]));
      expect(pair.pass(45).servers).toEqual(['node2']);
    },
  );

  it('the active node with a failed disk keeps serving in a split if its peer is in standby', () => {
    const pair = new Pair(kind, 'crm');
    const { generation } = pair.active.daemon!.engine.node;
    expect(pair.standby(pair.idle, true).failDisk(pair.active).heard().pass(45).servers).toEqual(['node2']);
    expect(pair.active.daemon!.engine.node.generation).toBe(generation);
  });

  it('a lone node in standby gives the vote back once, and serves when the standby ends', () => {
    const pair = new Pair(kind, 'crm');
    pair.standby(pair.idle, true).active.crash();
    const { generation } = pair.pass(45).idle.daemon!.engine.node;
    expect(pair.pass(45).idle.daemon!.engine.node.generation).toBe(generation);
    expect(protection(pair.idle)).toBe('protection-alone-abstains');
    expect(pair.standby(pair.idle, false).pass(25).servers).toEqual(['node1']);
  });

  it('a node that has served alone keeps the vote in standby, because its data is newer', () => {
    const pair = new Pair(kind, 'crm');
    expect(pair.heard().pass(25).standby(pair.active, true).pass(60).servers).toEqual([]);
  });

  describe.each(modes)('in %s mode', (mode) => {
    it('the active node is restarted behind a one-way link', () => {
      const pair = new Pair(kind, mode);
      expect(pair.heard(pair.idle).pass(12).restart(pair.active).pass(35).servers).toHaveLength(1);
      pair.expectReunion();
    });

    it.each(['idle', 'active'] as const)('the %s node has the vote, and hears a peer that hears nothing', (role) => {
      const pair = new Pair(kind, mode);
      const holder = pair[role];
      pair.splitFavouring(holder).reboot(holder.other).heard(holder.other);
      expect(pair.pass(35).servers).toEqual([holder.name]);
      pair.expectReunion();
    });

    it('only the node that still hears its peer reaches the witness', () => {
      const pair = new Pair(kind, mode);
      expect(pair.heard(pair.active).witnessed(pair.idle).pass(45).servers).toEqual(['node1']);
      pair.expectReunion();
    });

    it('the standby keeps serving if the active node shuts down on a slow disk while the witness is away', () => {
      const pair = new Pair(kind, mode).witnessed().pass(15);
      pair.active.disk.faults.slowness = 400;
      pair.active.daemon!.requestStop();
      expect(pair.pass(30).servers).toEqual(['node1']);
      expect(pair.restart(pair.idle).pass(25).servers).toEqual(['node1']);
    });

    it('a broken disk does not prevent that shutdown', () => {
      const pair = new Pair(kind, mode).witnessed().pass(15);
      pair.active.disk.faults.fails = 1;
      pair.active.daemon!.requestStop();
      expect(pair.pass(25).active.daemon).toBeUndefined();
    });

    it.each(['has shut down', 'has lost power'])('the survivor serves after each restart if its peer %s', (how) => {
      const pair = new Pair(kind, mode);
      if (how === 'has shut down') pair.stop(pair.idle).witnessed();
      else pair.idle.crash();
      pair.pass(25);
      for (const _ of [1, 2]) expect(pair.restart(pair.active).pass(25).servers).toEqual(['node2']);
    });
  });
});

it('does not rely on qnetd or a ceded vote after a long stop, in which the peer may have served', () => {
  const pair = new Pair('qnetd', 'haresources');
  pair.stop(pair.idle).stop(pair.active).pass(60).start(pair.active);
  expect(pair.pass(35).servers).toEqual([]);
  expect(pair.restart(pair.active).pass(35).servers).toEqual([]);
});

it.each([2.5, 3])(
  'with etcd, one node serves if the active one restarts %s s after it last heard its peer',
  (seconds) => {
    const pair = new Pair('etcd', 'haresources');
    pair.heard(pair.active).pass(seconds).restart(pair.active);
    expect(pair.pass(30).servers).toHaveLength(1);
    pair.expectReunion();
  },
);

it('with qnetd, the winner of a split serves again if it restarts before it has declared its peer lost', () => {
  const pair = new Pair('qnetd', 'haresources');
  pair.heard().pass(3.5).active.daemon!.requestStop();
  expect(pair.pass(0.1).start(pair.active).pass(30).servers).toEqual(['node2']);
});

it('with qnetd, a survivor serves again after its daemon and its agent host were killed together', () => {
  const pair = new Pair('qnetd', 'haresources');
  const { active } = pair;
  // The daemon inherits nothing, and dies with the vote before its next keepalive and before its peer counts as silent.
  pair.stop(active).pass(10).start(active).pass(1).idle.crash();
  pair.until(() => active.daemon!.engine.node.lease?.hasVote === true).pass(0.05);
  expect(active.daemon!.engine.node.peer.presence).toBe('up');
  active.killDaemon();
  active.killHost(0);
  expect(pair.pass(0.1).start(active).pass(30).servers).toEqual(['node2']);
});

it.each(modes)(
  'with qnetd, the active node serves if both its processes die while its peer is isolated (%s)',
  (mode) => {
    const pair = new Pair('qnetd', mode);
    const { active } = pair;
    pair.heard().witnessed(active).pass(0.3);
    active.killDaemon();
    active.killHost(0);
    expect(pair.pass(1).start(active).pass(60).servers).toEqual(['node2']);
  },
);

it('with etcd, one node serves if the active one restarts while its claim is unanswered', () => {
  const pair = new Pair('etcd', 'haresources');
  const { active, world } = pair;
  // A lost answer to an earlier poll would delay the claim.
  pair.heard(active).until(() => active.daemon!.engine.lease.witness.pending?.request === 'claim');
  world.witness!.lostAnswers[active.index] = 1;
  pair.pass(0.1).stop(active);
  world.witness!.lostAnswers[active.index] = 0;
  expect(pair.start(active).pass(30).servers).toHaveLength(1);
  pair.expectReunion();
});

it('with etcd, one node serves if the active one restarts after a late grant from before its claim', () => {
  const pair = new Pair('etcd', 'haresources');
  const { idle, active } = pair;
  pair.heard(active).pass(2).heard().pass(1.5).heard(idle).pass(0.8).restart(active);
  expect(pair.pass(35).servers).toHaveLength(1);
  pair.expectReunion();
});

describe.each(modes)('etcd still names a former survivor in %s mode', (mode) => {
  it('and is corrected by the node to which it has ceded its vote', () => {
    const pair = new Pair('etcd', mode);
    pair.stop(pair.idle).pass(3).witnessed().start(pair.idle).pass(15).stop(pair.active);
    pair.witnessed(pair.idle).pass(8).reboot(pair.idle);
    expect(pair.pass(35).servers).toEqual(['node1']);
    pair.start(pair.active).expectReunion();
  });

  it('that cannot reach it, and whose failure the active node survives', () => {
    const pair = new Pair('etcd', mode);
    pair.stop(pair.active).pass(3).witnessed(pair.active).start(pair.active).pass(10).standby(pair.idle, true);
    pair.pass(10).idle.crash();
    expect(pair.pass(30).servers).toEqual(['node2']);
  });
});

describe.each(modes)(
  'a survivor that boots does not wait for a peer that is up and cannot hear it, in %s mode',
  (mode) => {
    it.each([false, true])('whether or not the peer has rebooted too (%s)', (hasRebooted) => {
      const pair = new Pair('etcd', mode, false, 120_000);
      pair.heard(pair.idle).pass(12).stop(pair.active);
      if (hasRebooted) pair.reboot(pair.idle);
      const { node } = pair.pass(30).start(pair.active).pass(8).active.daemon!.engine;
      expect(waitOf(node, node.groups[0]!)?.remedy).toBe('Wait. This node then takes over by itself');
      expect(pair.pass(20).servers).toEqual(['node2']);
      pair.expectReunion();
    });
  },
);

describe.each(['haresources', 'crm'] as const)('in %s mode', (mode) => {
  it.each(['fails', 'hangs'])(
    'a booted node takes over from a peer that cannot rejoin, because its disk %s',
    (fault) => {
      const pair = new Pair('etcd', mode);
      act(pair.world, ['node2', `disk-${fault}`]);
      pair.witnessed().idle.crash();
      expect(pair.pass(15).servers).toEqual([]);
      pair.witnessed(pair.idle, pair.active).idle.powerOn();
      expect(pair.pass(45).servers).toEqual(['node1']);
      Object.assign(pair.active.disk.faults, { fails: 0, slowness: 1 });
      // A simulated write that hangs never ends.
      if (fault === 'hangs') pair.reboot(pair.active);
      pair.expectReunion();
    },
  );

  describe('with qnetd, a booted node that has only heard such a survivor', () => {
    const wait = ({ daemon }: Machine) => waitOf(daemon!.engine.node, daemon!.engine.node.groups[0]!)!;
    const pairWithPausedSurvivor = (seconds = 45): Pair => {
      const pair = new Pair('qnetd', mode);
      pair.idle.crash();
      act(pair.pass(40).world, ['node2', 'disk-fails']);
      pair.witnessed().pass(20).witnessed(pair.idle, pair.active).idle.powerOn();
      const hearsPeer = (): boolean => pair.idle.daemon?.engine.node.peer.presence === 'up';
      for (let tries = 0; tries < 300 && !hearsPeer(); tries++) pair.pass(0.1);
      expect(hearsPeer()).toBe(true);
      expect(pair.pass(seconds).servers).toEqual([]);
      return pair;
    };

    it('waits, and both nodes name the disk', () => {
      const { idle, active } = pairWithPausedSurvivor();
      expect(wait(active).remedy).toContain('repair the disk');
      expect(wait(idle).reason).toBe('node2 cannot rejoin until it can write to its disk');
      expect(wait(idle).remedy).toContain('Repair that disk, or power node2 off');
      expect(protection(idle)).toBe('protection-paused');
      expect(conditionProblems(idle.daemon!.engine.node).at(-1)?.problem.code).toBe('condition-peer-paused');
    });

    it.each<[string, (pair: Pair) => unknown]>([
      ['keeps running', () => {}],
      ['crashes', (pair) => [pair.idle.killDaemon(), pair.pass(0.5).start(pair.idle)]],
      ['stalls', (pair) => [pair.idle.freeze(), pair.pass(5).idle.thaw()]],
    ])('still waits after the loss of that peer, if its daemon %s', (_what, disturb) => {
      const pair = pairWithPausedSurvivor();
      pair.active.crash();
      disturb(pair);
      expect(pair.pass(60).servers).toEqual([]);
      expect(wait(pair.idle).remedy).toContain('confirm-off node2');
    });

    it('still waits if both daemons fail right after the first keepalive', () => {
      const pair = pairWithPausedSurvivor(1);
      pair.active.crash();
      pair.idle.killDaemon();
      expect(pair.pass(0.5).start(pair.idle).pass(60).servers).toEqual([]);
    });

    it('still waits after a clean shutdown of that peer, also after its own restart', () => {
      const pair = pairWithPausedSurvivor();
      pair.active.daemon!.requestStop();
      expect(pair.pass(60).servers).toEqual([]);
      expect(wait(pair.idle).remedy).toContain('confirm-off node2');
      expect(pair.restart(pair.idle).pass(60).servers).toEqual([]);
    });
  });

  it.each(['crashes', 'shuts down'])(
    'with qnetd, a booted node that got reports but no lease waits if the survivor %s',
    (how) => {
      const pair = new Pair('qnetd', mode);
      const { idle, active } = pair;
      idle.crash();
      pair.pass(40).heard(idle).idle.powerOn();
      act(pair.pass(6).world, ['node2', 'disk-fails']);
      pair.witnessed(idle).pass(20).heard(idle, active).pass(10);
      if (how === 'crashes') active.crash();
      else active.daemon!.requestStop();
      expect(pair.pass(60).servers).toEqual([]);
    },
  );

  it('with qnetd, a restarted survivor serves again if the peer that had left is heard once and then fails', () => {
    const pair = new Pair('qnetd', mode);
    const { idle, active } = pair;
    // The peer cannot cede its vote and the witness is away, so only the departure gives the right to claim.
    idle.disk.faults.fails = 1;
    pair.witnessed().idle.daemon!.requestStop();
    pair.until(() => idle.daemon === undefined);
    idle.disk.faults.fails = 0;
    pair.restart(active).pass(1).start(idle);
    pair.until(() => active.daemon!.engine.node.peer.presence === 'up').idle.crash();
    expect(pair.pass(10).witnessed(active).pass(40).servers).toEqual(['node2']);
  });

  it('with qnetd, a restarted daemon that hears a paused peer keeps the contact of its predecessor', () => {
    const pair = new Pair('qnetd', mode);
    const { idle, active } = pair;
    act(pair.world, ['node2', 'disk-fails']);
    pair.witnessed().heard().pass(15).idle.killDaemon();
    pair.pass(0.5).start(idle).heard(idle, active).pass(5).active.crash();
    expect(pair.witnessed(idle).pass(60).servers).toEqual(['node1']);
  });
});

it('a booted node recognizes a peer that cannot rejoin and runs unmanaged resources, and leaves them there', () => {
  const pair = new Pair('etcd', 'crm');
  const { idle, active } = pair.commit('maintenance-mode', pair.idle, pair.active);
  act(pair.world, ['node2', 'disk-fails']);
  pair.witnessed().idle.crash();
  pair.pass(15).witnessed(idle, active).idle.powerOn();
  expect(pair.pass(45).servers).toEqual(['node2']);
  expect(conditionProblems(idle.daemon!.engine.node).at(-1)?.problem.code).toBe('condition-peer-paused');
});
