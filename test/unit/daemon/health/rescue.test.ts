/** node1 decides about its peer node2, from its status and with the arbiter (docs/reference/recovery.md). */
import { describe, expect, it } from 'vitest';
import {
  fitnessAttribute,
  reliefAttribute,
  type Sickness,
  type Symptom,
  settingAttribute,
  sicknessAttribute,
} from '../../../../src/core/health/report.ts';
import { managerOf } from '../../../../src/core/node/managers.ts';
import type { OwnershipState } from '../../../../src/core/node/ownership/ownership-state.ts';
import { settleRecovery } from '../../../../src/core/node/recovery/cases.ts';
import type { NodeState } from '../../../../src/core/node/state.ts';
import { replicationAttribute } from '../../../../src/core/replication/report.ts';
import { heldAttribute } from '../../../../src/core/volume/report.ts';
import { fitnessIn } from '../../../../src/daemon/health/fitness.ts';
import type { ClusterModel } from '../../../../src/protocol/cluster-model.ts';
import type { GroupSituation } from '../../core/node/groups/situation.ts';
import { type Change, nodeWith, noFencing, silent } from '../../core/node/node-changes.ts';

type Kind = Symptom['kind'];
type Attributes = Readonly<Record<string, string>>;

/** Unchanged, both hosts are well, node2 runs the unit `web`, and node1 could fence it and run every resource. */
interface Scene {
  readonly own?: Attributes;
  readonly peer?: Attributes;
  readonly groups?: Record<string, GroupSituation>;
  readonly change?: Change;
  /** The resources that node1 could not run. */
  readonly blocked?: readonly string[];
  readonly unmanaged?: string;
  readonly hasNoStatus?: true;
}

const has = (kind: Kind, stage: Sickness['stage'] = 'sick'): Attributes => ({
  [sicknessAttribute]: JSON.stringify({ kind, stage, cause: 'it is sick' }),
});
const sick = (kind: Kind, more: Scene = {}): Scene => ({ peer: has(kind), ...more });
const atPeer = (ownership: OwnershipState, more: GroupSituation = {}): GroupSituation => ({
  atPeer: { ownership },
  ...more,
});
const running = atPeer('running');
const address = atPeer('running', { resource: '192.0.2.1' });
const clone: GroupSituation = { is: 'running', set: { isShared: true } };
const volume = 'ocf:pairbeat:Volume';
const replica = atPeer('running', { ...clone, resource: volume });
const [hung, failed] = [sick('hungDisk'), sick('failedDisk')];
const switchedOff = { [settingAttribute]: '2 off stored' };

function nodeIn({ own, peer, groups = { web: running }, change = {} }: Scene): NodeState {
  const node = nodeWith({ groups }, change);
  const entriesOf = (attributes?: Attributes) => Object.entries({ [settingAttribute]: '1 on stored', ...attributes });
  for (const [name, value] of entriesOf(own)) node.attributes.hidden.set(name, value);
  node.attributes.peerHidden = new Map(entriesOf(peer));
  node.attributes.incoming = { generation: node.peer.generation, upTo: 1 };
  return node;
}

function modelOf({ groups }: NodeState, { blocked = [], unmanaged, hasNoStatus }: Scene): ClusterModel | undefined {
  const resources = groups.map(({ key, ownership }) => ({
    key,
    managed: key !== unmanaged,
    shouldRun: true,
    servingOn: ownership === 'running' ? ['node1'] : [],
    on: {},
    survivesLossOf: { node2: { answer: blocked.includes(key) ? 'no' : 'yes' } },
  }));
  return hasNoStatus ? undefined : ({ resources } as unknown as ClusterModel);
}

/** Gives the arbiter each scene at its time in milliseconds. */
function follow(scenes: Readonly<Record<number, Scene>>) {
  let recovery: NodeState['recovery'];
  let judged: NodeState | undefined;
  const reliefs = Object.entries(scenes).map(([ms, scene]) => {
    const node = Object.assign(nodeIn(scene), { nowUs: Number(ms) * 1000 }, recovery && { recovery });
    const parts = {
      modelOf(asked: NodeState) {
        judged = asked;
        return modelOf(asked, scene);
      },
    };
    // The daemon reads the status only after the core has seen the sickness.
    if (!recovery?.cases.size) settleRecovery(node, managerOf(node));
    node.attributes.hidden.set(fitnessAttribute, JSON.stringify(fitnessIn(node, parts, true) ?? {}));
    settleRecovery(node, managerOf(node));
    ({ recovery } = node);
    const relief = node.attributes.hidden.get(reliefAttribute) ?? 'nothing';
    return relief === 'keep' && scene.peer !== undefined ? 'nothing' : relief;
  });
  return { reliefs, judged };
}

const reliefs = (scenes: Readonly<Record<number, Scene>>): string[] => follow(scenes).reliefs;
const confirmed = (scene: Scene): string | undefined => reliefs({ 0: scene })[0];

describe('the healthy node', () => {
  it('acts as soon as its peer is sick, even if it has just been sick itself', () => {
    expect(reliefs({ 0: {}, 9000: hung })).toEqual(['nothing', 'fence']);
    expect(confirmed({ ...hung, own: has('hungDisk', 'recovering') })).toBe('fence');
  });

  it.each<[string, Scene]>([
    ['its peer is well', {}],
    ['the symptom of its peer is recent', { peer: has('hungDisk', 'suspect') }],
    ['its own probes are late', { ...hung, own: has('hungDisk', 'suspect') }],
    ['it is sick too', { ...hung, own: has('hungDisk') }],
    ['health-failover is off', { ...hung, own: switchedOff }],
    ['it could run no service of its peer', { ...hung, blocked: ['web'] }],
    [
      'it could run only its own service',
      { ...hung, groups: { web: running, db: { is: 'running' } }, blocked: ['web'] },
    ],
    ['another resource is unmanaged', { ...hung, groups: { web: running, db: {} }, unmanaged: 'db' }],
    ['it has no status yet', { ...hung, hasNoStatus: true }],
  ])('does nothing while %s', (_, scene) => expect(confirmed(scene)).toBe('nothing'));

  it('acts for one service, although it could not run another', () => {
    expect(confirmed({ ...hung, groups: { web: running, db: running }, blocked: ['db'] })).toBe('fence');
  });

  const stalled: Scene = { ...hung, own: has('hungDisk', 'suspect') };

  it('waits 5 s after a short stall of its own', () => {
    const decided = reliefs({ 1000: stalled, 12999: hung, 17998: hung, 17999: hung });
    expect(decided.indexOf('fence')).toBe(3);
  });

  it('waits 45 s after a stall that both hosts have had for 12 s', () => {
    const decided = reliefs({ 0: stalled, 6000: stalled, 12000: hung, 56999: hung, 57000: hung });
    expect(decided.indexOf('fence')).toBe(4);
  });
});

describe('a sick active host', () => {
  it.each<[Kind, string, string]>([
    ['failedDisk', 'move', 'move'],
    ['hungDisk', 'fence', 'move'],
    ['memory', 'fence', 'move'],
    ['processes', 'fence', 'nothing'],
    ['deadUnit', 'fence', 'nothing'],
    ['systemd', 'nothing', 'nothing'],
  ])('with the symptom %s gets "%s" with fencing, and "%s" without', (kind, ...expected) => {
    expect([confirmed(sick(kind)), confirmed(sick(kind, { change: noFencing }))]).toEqual(expected);
  });

  it('stops its resources if they are only addresses', () => {
    expect(confirmed(sick('processes', { groups: { ip: address } }))).toBe('move');
    expect(confirmed(sick('processes', { groups: { ip: address, web: running } }))).toBe('fence');
  });

  it('is fenced if its stops take 10 s', () => {
    const decided = reliefs({ 5000: failed, 14999: failed, 15000: failed });
    expect(decided).toEqual(['move', 'move', 'move fence']);
  });

  it('has unlimited time for its stops without fencing', () => {
    const scene = { ...failed, change: noFencing };
    expect(reliefs({ 5000: scene, 60000: scene })).toEqual(['move', 'move']);
  });

  it('is fenced at once if a new symptom keeps its stops from working', () => {
    expect(reliefs({ 5000: failed, 6000: hung })).toEqual(['move', 'fence']);
  });

  it('is left alone once it has stopped everything', () => {
    const stopped = { ...failed, groups: { web: { is: 'starting' } } } as const;
    expect(reliefs({ 5000: failed, 6000: stopped })).toEqual(['move', 'nothing']);
  });

  it.each<[OwnershipState, string]>([
    ['running', 'move'],
    ['stopping', 'move fence'],
  ])('whose resource was %s while it could not follow gets "%s" when it can', (ownership, expected) => {
    const blocked = { ...failed, groups: { web: atPeer(ownership) }, blocked: ['web'] };
    const decided = reliefs({ 5000: failed, 15000: blocked, 16000: failed });
    expect(decided.slice(1)).toEqual(['move', expected]);
  });

  it('is fenced beside a silent systemd only if a unit must start or stop', () => {
    const beside = (group: GroupSituation) => confirmed(sick('systemd', { groups: { web: group } }));
    expect([atPeer('starting'), atPeer('stopping'), atPeer('stopFailed')].map(beside)).toEqual(Array(3).fill('fence'));
    expect(beside({ ...address, ...atPeer('stopping') })).toBe('nothing');
  });
});

describe('a sick passive host', () => {
  it.each<[string, GroupSituation, string]>([
    ['runs nothing', { is: 'running' }, 'nothing'],
    ['runs an instance of a clone', atPeer('running', clone), 'nothing'],
    ['runs a second copy of a resource', atPeer('running', { is: 'running' }), 'nothing'],
    ['is stuck in the start of an instance', atPeer('starting', clone), 'fence'],
    ['is stuck in the stop of an instance', atPeer('stopping', clone), 'fence'],
  ])('that %s gets "%s"', (_, web, expected) => expect(confirmed({ ...hung, groups: { web } })).toBe(expected));

  it('is fenced if a service that this node could run has not started for 10 s', () => {
    const [waiting, busy] = [{ web: {} }, { web: {}, db: { is: 'starting' } }] as const;
    const after10s = (scene: Scene) => reliefs({ 0: scene, 9999: scene, 10000: scene }).join();
    expect(after10s({ ...hung, groups: waiting })).toBe('move,move,move fence');
    for (const scene of [
      { ...hung, groups: busy },
      { ...hung, groups: waiting, blocked: ['web'] },
      sick('systemd', { groups: waiting }),
    ])
      expect(after10s(scene)).toBe('nothing,nothing,nothing');
  });

  const drbd = (state: string, holdsWrites: boolean): Attributes => ({
    [replicationAttribute(volume)]: `state=${state} role=primary`,
    ...(holdsWrites && { [heldAttribute(volume)]: '1' }),
  });

  it.each<[string, Attributes, string]>([
    ['replicates', drbd('synchronous', false), 'nothing'],
    ['holds its writes, but is still connected', drbd('synchronous', true), 'nothing'],
    ['has disconnected, and continues alone', drbd('disconnected', false), 'nothing'],
    ['has disconnected, and still holds its writes', drbd('disconnected', true), 'fence'],
  ])('beside a DRBD primary that %s', (_, own, expected) => {
    expect(confirmed({ ...hung, own, groups: { data: replica } })).toBe(expected);
  });

  it('is not fenced for held writes if its replica has stopped', () => {
    const groups = { data: { ...replica, ...atPeer('stopped') } };
    expect(confirmed({ ...hung, own: drbd('disconnected', true), groups })).toBe('nothing');
  });

  it('is not fenced for held writes if it is well', () => {
    expect(confirmed({ own: drbd('disconnected', true), groups: { data: replica } })).toBe('nothing');
  });
});

describe('the status that shows whether this node could serve', () => {
  const judged = (scene: Scene): NodeState => follow({ 0: scene, 5000: scene }).judged!;

  it('takes a failed stop of the peer for a stop that fencing will end', () => {
    const { peer } = judged({ ...hung, groups: { web: atPeer('stopFailed'), db: running } });
    expect(peer.report?.groups.map(({ ownership }) => ownership)).toEqual(['stopping', 'running']);
  });

  it('counts on a failed fence device, which is retried, but not on one that has lied', () => {
    const device = { repliedUs: 0, detail: '' };
    const devices: NodeState['fencing']['devices'] = new Map([
      ['ipmi', { ...device, state: 'failing' }],
      ['pdu', { ...device, state: 'lied' }],
    ]);
    const { fencing } = judged({ ...hung, change: { fencing: { devices } } });
    expect([...fencing.devices.values()].map(({ state }) => state)).toEqual(['ok', 'lied']);
  });

  it('ignores a replication report only if a promotion score judges the replica', () => {
    const groups = {
      data: replica,
      disk: atPeer('running', { resource: 'drbddisk' }),
      cache: atPeer('running', clone),
    };
    const names = [volume, 'drbddisk', 'cache'].map(replicationAttribute);
    const reports = Object.fromEntries(names.map((name) => [name, 'state=disconnected']));
    const { hidden, peerHidden } = judged({ own: reports, peer: { ...hung.peer, ...reports }, groups }).attributes;
    for (const kept of [hidden, peerHidden]) expect(names.filter((name) => kept.has(name))).toEqual(names.slice(1));
  });
});

describe('a host that was fenced', () => {
  it('gets no resource until it has been back for 45 s', () => {
    const away = { change: silent };
    const decided = reliefs({ 0: hung, 6000: away, 29000: away, 30000: {}, 74999: {}, 75000: {} });
    expect(decided.slice(1)).toEqual(['keep', 'keep', 'keep', 'keep', 'nothing']);
  });

  it.each<[string, Attributes]>([
    ['this host is sick', has('hungDisk')],
    ['health-failover is off', switchedOff],
  ])('may get resources at once if %s', (_, own) => {
    expect(reliefs({ 0: hung, 6000: { own } })).toEqual(['fence', 'nothing']);
  });
});
