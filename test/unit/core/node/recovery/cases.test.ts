/** Tests what a service's complaint causes in a running pair. `vip` belongs to node1, and fails back there. */

import { expect, it } from 'vitest';
import {
  awaitedAttribute,
  complaintAttribute,
  fitnessAttribute,
  settingAttribute,
  sicknessAttribute,
} from '../../../../../src/core/health/report.ts';
import { holdAfterBoot } from '../../../../../src/core/node/haresources/checks.ts';
import { managerOf } from '../../../../../src/core/node/managers.ts';
import { awaitsConfirmation, settleRecovery } from '../../../../../src/core/node/recovery/cases.ts';
import { complaintsAbout } from '../../../../../src/core/node/recovery/complaint.ts';
import { countOf, writeEntry } from '../../../../../src/core/node/recovery/ledger.ts';
import { stopReasonOf } from '../../../../../src/core/node/recovery/placement.ts';
import { createRecovery } from '../../../../../src/core/node/recovery/recovery-state.ts';
import { recoveryNotes, recoveryProblems, withWaits } from '../../../../../src/daemon/status/recovery-report.ts';
import { published } from '../../checks/attributes.ts';
import { nodeWith } from '../node-changes.ts';
import { type Name, TwoNodes } from '../two-nodes.ts';

const nodeOf = (pair: TwoNodes, name: Name) => pair.members[name].engine.node;
const holder = (pair: TwoNodes): Name => (pair.states.startsWith('running') ? 'node1' : 'node2');
const problems = (pair: TwoNodes, name: Name): string[] =>
  [...withWaits(nodeOf(pair, name), nodeOf(pair, name).nowUs, []), ...recoveryProblems(nodeOf(pair, name))].map(
    ({ code }) => code,
  );
const settled = (): TwoNodes => TwoNodes.settled({ autoFailback: true });

function set(pair: TwoNodes, node: Name, name: string, value: object | undefined): TwoNodes {
  return pair.command(node, {
    verb: 'attribute',
    name,
    isHidden: true,
    ...(value && { value: JSON.stringify(value) }),
  });
}

/** The node that runs `vip` complains about its first resource. */
function complain(pair: TwoNodes, restart = 'never', fitness = {}, isUnconfirmed = false): TwoNodes {
  const name = complaintAttribute(nodeOf(pair, 'node1').groups[0]!.configuration.resources[0]!.written);
  set(pair, holder(pair), fitnessAttribute, { rescues: [], restarts: ['vip'], moves: ['vip'], ...fitness });
  return set(pair, holder(pair), name, { cause: 'the request fails', restart, isUnconfirmed }).run(1000);
}

function check(pair: TwoNodes, node: Name, state: 'passing' | 'failing'): TwoNodes {
  for (const [name, value] of Object.entries(published({ groups: ['vip'], state })))
    pair.command(node, { verb: 'attribute', name, value });
  return pair;
}

const sickness = (pair: TwoNodes, node: Name, stage?: string, kind = 'systemd'): TwoNodes =>
  set(pair, node, sicknessAttribute, stage ? { kind, cause: 'it is sick', stage } : undefined);

it('restarts a service first, and moves it if it may not be restarted', () => {
  const pair = complain(settled(), 'now');
  expect([holder(pair), pair.operations]).toEqual([
    'node1',
    expect.arrayContaining(['node1 stop vip#0', 'node1 start vip#0']),
  ]);
  expect(holder(complain(settled(), 'now', { restarts: [] }))).toBe('node2');
});

it('restarts a service that cannot move every five minutes', () => {
  const pair = complain(settled(), 'later', { moves: [] }).run(298_000);
  expect(pair.operations).toEqual([]);
  expect(pair.run(2000).operations).toContain('node1 start vip#0');
});

it.each([
  ['now', {}, 0],
  ['never', {}, 0],
  ['later', { moves: [] }, 299_000],
])('asks for a confirmation in place of a recovery (%s)', (restart, fitness, dueMs) => {
  const pair = complain(settled(), restart, fitness, true);
  const isAsked = (): boolean => awaitsConfirmation(nodeOf(pair, 'node1'), 'vip');
  expect(isAsked()).toBe(dueMs === 0);
  pair.run(dueMs + 5000);
  expect([isAsked(), pair.operations]).toEqual([true, []]);
  expect(complain(pair, restart, fitness).operations).toContain('node1 stop vip#0');
});

it('asks for no confirmation while no recovery is possible, or the ledger forbids it', () => {
  const stuck = complain(settled(), 'now', { restarts: [], moves: [] }, true).run(600_000);
  expect(awaitsConfirmation(nodeOf(stuck, 'node1'), 'vip')).toBe(false);
  const pair = complain(complain(complain(settled())), 'never', {}, true).run(590_000);
  expect([awaitsConfirmation(nodeOf(pair, 'node1'), 'vip'), problems(pair, 'node2')]).toEqual([
    false,
    ['recovery-waits'],
  ]);
  pair.run(20_000);
  expect([awaitsConfirmation(nodeOf(pair, 'node1'), 'vip'), holder(pair)]).toEqual([true, 'node1']);
});

it('keeps a service off the node that it has left, until a cleanup on either node', () => {
  const pair = complain(settled(), 'later').run(60_000);
  expect([holder(pair), problems(pair, 'node1'), problems(pair, 'node2')]).toEqual([
    'node2',
    ['recovery-left'],
    ['recovery-left'],
  ]);
  pair.command('node2', { verb: 'cleanup' }).run(1000);
  expect([holder(pair), problems(pair, 'node1')]).toEqual(['node1', []]);
});

it('moves a service twice at once, and blames no node when it fails again', () => {
  const pair = complain(complain(settled()));
  expect([holder(pair), countOf(nodeOf(pair, 'node2'), 'vip')]).toEqual(['node1', 2]);
  complain(pair).run(595_000);
  expect([holder(pair), problems(pair, 'node2')]).toEqual(['node1', ['recovery-waits']]);
  expect(holder(pair.run(5000))).toBe('node2');
});

it('counts a move that is under way at a cleanup as the first', () => {
  const pair = complain(settled());
  check(check(pair, 'node1', 'passing').run(100), 'node2', 'failing')
    .command('node2', { verb: 'cleanup' })
    .run(1000);
  expect(pair.operations).toContain('node1 start vip#0');
  expect(countOf(nodeOf(pair, 'node1'), 'vip')).toBe(1);
});

it('fails back only an hour after the second move', () => {
  const pair = TwoNodes.settled({ autoFailback: true, keepaliveMs: 10_000, deadtimeMs: 30_000, initdeadMs: 60_000 });
  check(pair, 'node2', 'passing');
  const states = ['failing', 'passing', 'failing', 'passing'] as const;
  const holders = states.map((state) => holder(check(pair, 'node1', state).run(20_000)));
  expect(holders).toEqual(['node2', 'node1', 'node2', 'node2']);
  expect(holder(pair.run(3_550_000))).toBe('node2');
  const node = nodeOf(pair, 'node2');
  expect(JSON.stringify(recoveryNotes(node, node.nowUs))).toContain('does not fail back for 1 min');
  expect(holder(pair.run(20_000))).toBe('node1');
});

it('counts the moves of all sources together, and keeps the count through the restart of either node', () => {
  const pair = complain(settled());
  check(pair, 'node1', 'passing');
  check(pair, 'node2', 'failing');
  expect(holder(pair.run(1000))).toBe('node1');
  for (const name of ['node2', 'node1'] as const) pair.restartDaemon(name).run(3000);
  expect(holder(complain(pair).run(20_000))).toBe('node1');
  expect(problems(pair, 'node1')).toEqual(['recovery-waits']);
});

it("lets a host's symptom delay the recovery of its service for 30 s only", () => {
  const pair = complain(sickness(settled(), 'node1', 'sick')).run(28_000);
  expect(holder(pair)).toBe('node1');
  expect(holder(pair.run(2000))).toBe('node2');
});

it("does not wait for a host's symptom again after a restart that has not helped", () => {
  const pair = complain(sickness(settled(), 'node1', 'sick'), 'now').run(30_000);
  expect(pair.operations).toContain('node1 start vip#0');
  const [{ written }] = nodeOf(pair, 'node1').groups[0]!.configuration.resources;
  set(pair, 'node1', complaintAttribute(written), undefined).run(8000);
  expect(holder(complain(pair, 'later'))).toBe('node2');
});

it('restarts no service on a host with a symptom while the service may not move', () => {
  const pair = sickness(complain(complain(settled())), 'node1', 'suspect', 'hungDisk');
  const before = pair.operations.length;
  expect(complain(pair, 'now').run(60_000).operations.slice(before)).toEqual([]);
  expect(sickness(pair, 'node1').run(1000).operations.slice(before)).toContain('node1 start vip#0');
});

it('moves a service to a host that has only just recovered, but not to a sick one', () => {
  const isOn = settled().command('node2', { verb: 'attribute', name: settingAttribute, value: '1 on', isHidden: true });
  const pair = complain(sickness(isOn, 'node2', 'sick').run(100)).run(20_000);
  expect(holder(pair)).toBe('node1');
  expect(holder(sickness(pair, 'node2', 'recovering').run(1000))).toBe('node2');
});

it('leaves the move from a sick host to the arbiter, although a hold of the preferred node ends', () => {
  const pair = settled();
  for (const name of ['node1', 'node2'] as const)
    pair.command(name, { verb: 'attribute', name: settingAttribute, value: '1 on', isHidden: true });
  check(check(pair, 'node2', 'passing'), 'node1', 'failing').run(1000);
  sickness(pair, 'node2', 'sick', 'memory').run(100);
  expect(holder(check(pair, 'node1', 'passing').run(20_000))).toBe('node2');
  set(pair, 'node1', fitnessAttribute, { rescues: ['vip'], restarts: [], moves: [] }).run(1000);
  expect([holder(pair), countOf(nodeOf(pair, 'node1'), 'vip')]).toEqual(['node1', 2]);
});

it('does not fail back during a complaint that moves nothing, until that ends or a cleanup', () => {
  const waiting = (): TwoNodes => {
    const pair = check(check(settled(), 'node2', 'passing'), 'node1', 'failing').run(1000);
    return check(complain(pair, 'never', { moves: [] }), 'node1', 'passing').run(20_000);
  };
  const pair = waiting();
  expect(holder(pair)).toBe('node2');
  const [{ written }] = nodeOf(pair, 'node1').groups[0]!.configuration.resources;
  expect(holder(set(pair, 'node2', complaintAttribute(written), undefined).run(1000))).toBe('node1');
  expect(holder(waiting().command('node1', { verb: 'cleanup' }).run(1000))).toBe('node1');
});

it('does not fail back from a failing check to a node that has not published its checks yet', () => {
  const pair = check(settled().crash('node1').run(5000), 'node2', 'failing').boot('node1').run(3000);
  expect(holder(pair)).toBe('node2');
  expect(holder(check(pair, 'node1', 'passing').run(1000))).toBe('node1');
  expect(countOf(nodeOf(pair, 'node1'), 'vip')).toBe(1);
});

it('leaves a service where an administrator has put it, after a complaint that moved nothing', () => {
  const pair = settled().command('node1', { verb: 'standby', scope: 'all' }).run(1000);
  const [{ written }] = nodeOf(pair, 'node1').groups[0]!.configuration.resources;
  complain(pair, 'never', { moves: [] });
  expect(holder(set(pair, 'node2', complaintAttribute(written), undefined).run(30_000))).toBe('node2');
});

it('rescues from a sick host whose copy of another group has failed to stop after a split brain', () => {
  const state = nodeWith({
    groups: {
      vip: { atPeer: { ownership: 'running' } },
      web: { is: 'running', set: { disputedSinceUs: 1 }, atPeer: { ownership: 'stopFailed' } },
    },
  });
  const sick = JSON.stringify({ kind: 'failedDisk', cause: 'its disk fails', stage: 'sick' });
  state.attributes.incoming = { generation: state.peer.generation, upTo: 1 };
  state.attributes.hidden.set(settingAttribute, '1 on');
  state.attributes.peerHidden = new Map([
    [settingAttribute, '1 on'],
    [sicknessAttribute, sick],
  ]);
  expect([...complaintsAbout(state, 'peer').keys()]).toEqual(['peer host']);
});

it("waits at most a deadtime after its boot for the peer's holds, whose messages may all be lost", () => {
  const state = nodeWith({
    groups: { vip: { atPeer: { ownership: 'stopped' } } },
    state: { recovery: createRecovery() },
  });
  state.attributes.peer = new Map([[awaitedAttribute, '1']]);
  const holdAt = (ageUs: number) =>
    holdAfterBoot(Object.assign(state, { bootUs: state.nowUs - ageUs }), state.groups[0]!);
  const deadtimeUs = state.options.deadtimeMs * 1000;
  expect(holdAt(deadtimeUs - 1)).toBe('wait');
  expect([...state.timers.armed.values()]).toContain(state.nowUs + 1);
  expect(holdAt(deadtimeUs)).toBeUndefined();
});

it('gives the reason of a stop for each service by itself', () => {
  const pair = settled();
  const reasons = (): string[] => ['vip', 'web'].map((key) => stopReasonOf(nodeOf(pair, 'node1'), key));
  sickness(pair, 'node2', 'suspect').run(100);
  expect(reasons()).toEqual(['planned', 'planned']);
  set(pair, 'node1', fitnessAttribute, { rescues: [], restarts: [], moves: ['vip'] });
  const [{ written }] = nodeOf(pair, 'node1').groups[0]!.configuration.resources;
  set(pair, 'node1', complaintAttribute(written), { cause: 'it fails', restart: 'never' });
  expect(reasons()).toEqual(['complaint', 'planned']);
  pair.crash('node2').run(5000);
  expect(reasons()).toEqual(['alone', 'alone']);
});

it('recovers nothing for a request in a stall of both hosts, but moves a group for its check', () => {
  const pair = sickness(sickness(settled(), 'node1', 'sick', 'hungDisk'), 'node2', 'sick', 'hungDisk');
  expect(complain(pair, 'now').run(120_000).operations).toEqual([]);
  for (const [node, state] of [
    ['node2', 'passing'],
    ['node1', 'failing'],
  ] as const)
    for (const [name, value] of Object.entries(published({ groups: ['vip'], state })))
      pair.command(node, { verb: 'attribute', name, value });
  expect(holder(pair.run(1000))).toBe('node2');
});

it('restarts a service although systemd is silent on both hosts', () => {
  const pair = sickness(sickness(settled(), 'node1', 'sick'), 'node2', 'sick');
  expect(complain(pair, 'now').run(31_000).operations).toContain('node1 start vip#0');
});

it('keeps the entry of a group that gets a new first member', () => {
  const member = (id: string) => ({
    id,
    agent: 'Dummy',
    call: id,
    startTimeoutMs: 1,
    stopTimeoutMs: 1,
    within: ['site'],
  });
  const state = nodeWith({
    crm: { resources: ['web', 'app'].map(member), stopOrder: { app: { dependsOn: ['web'] } } as never },
  });
  writeEntry(state, 'web', { count: 3, lastUs: state.nowUs });
  settleRecovery(state, managerOf(state));
  expect([countOf(state, 'app'), countOf(state, 'web')]).toEqual([3, 0]);
});

it("reads the peer's complaint about a renamed unit under its former name", () => {
  const state = nodeWith({
    groups: { shop: { atPeer: { ownership: 'running' } } },
    report: { crm: { formerNames: { shop: 'web' } } as never },
  });
  Object.assign(state.groups[0]!.configuration.resources[0]!, { kind: 'call' });
  state.attributes.incoming = { generation: state.peer.generation, upTo: 1 };
  state.attributes.peerHidden = new Map([[complaintAttribute('web'), '{"cause":"it fails","restart":"never"}']]);
  expect([...complaintsAbout(state, 'peer').keys()]).toEqual(['peer service shop']);
});
