import { describe, expect, it } from 'vitest';
import { answering, LoneNode } from '../lone-node.ts';

describe('a group', () => {
  it('starts its resources one by one, each with the evidence of the group, and logs the duration', () => {
    const node = new LoneNode();
    node.answer = answering({ 'start vip#0': 'hold' });
    node.boot().heard().peerReports().forget();
    expect(node.held).toHaveLength(1);
    node.nowUs += 25_000;
    node.result(node.held[0]!, 'done');
    expect(node.evidence).toEqual(['vip#1 peerConfirmedStopped']);
    const running = node.ofType('log').find(({ message }) => message.code === 'group-running');
    expect(running?.message.fields).toEqual({ group: 'vip', tookMs: 25 });
  });

  it('logs its evidence, as a warning if it is taken over without fencing', () => {
    const levelOf = (node: LoneNode) =>
      node.ofType('log').find(({ message }) => message.code === 'group-starting')!.level;
    expect(levelOf(new LoneNode().boot().heard().peerReports())).toBe('notice');
    expect(levelOf(LoneNode.settled().silent())).toBe('warning');
  });

  it('that fails to start is stopped, offered as startFailed, and started by the peer', () => {
    const node = new LoneNode();
    node.answer = answering({ 'start vip#1': 'timeout' });
    node.boot().heard().peerReports();
    expect(node.changes).toEqual(['start vip#0', 'start vip#1', 'stop vip#1', 'stop vip#0']);
    expect(node.states).toBe('startFailed stopped');
    expect(node.logged).toEqual(expect.arrayContaining(['operation-failed', 'group-start-failed', 'group-stopped']));
    expect(node.pass(10_000).peerReports({ vip: 'running' }).states).toBe('startFailed stopped');
  });

  it('that failed to start is retried at once when the peer is gone, and then after a pause', () => {
    const node = new LoneNode();
    node.answer = answering({ 'start vip#0': 'failed' });
    node.boot().heard().peerReports().peerReports({ vip: 'startFailed' });
    const starts = () => node.operations.filter((words) => words === 'start vip#0').length;
    expect(starts()).toBe(1);
    expect(node.states.split(' ')[0]).toBe('startFailed');
    node.peerReports().pass(10_000);
    expect(starts()).toBe(1);
    node.silent();
    expect(starts()).toBe(2);
    node.pass(4000);
    expect(starts()).toBe(2);
    node.pass(6000);
    expect(starts()).toBe(3);
    expect(node.states.split(' ')[0]).toBe('startFailed');
  });

  it('retries a failed stop after the configured delay, up to the limit', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'stop vip#1': 'failed' });
    node.command({ verb: 'standby', scope: 'all' }).asks('other', 'vip');
    expect(node.operations).toEqual(['stop vip#1']);
    node.pass(49);
    expect(node.operations).toEqual(['stop vip#1']);
    node.pass(1);
    expect(node.operations).toEqual(['stop vip#1', 'stop vip#1']);
    expect(node.states).toBe('stopFailed stopped');
    expect(node.pass(10_000).operations).toHaveLength(2);
    expect(node.logged).toContain('group-stop-failed');
  });

  it('whose stop failed stays blocked when the peer falls silent or leaves, and over time (S9)', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'stop vip#1': 'failed' });
    node.command({ verb: 'standby', scope: 'all' }).asks('other', 'vip').pass(1000).forget();
    node.answer = answering({});
    node
      .peerReports()
      .silent()
      .pass(10_000)
      .heard(true)
      .peerReports()
      .message({ fields: [{ name: 't', value: 'shutdone' }] });
    expect(node.pass(10_000).states.split(' ')[0]).toBe('stopFailed');
    expect(node.operations.filter((words) => words.includes('vip'))).toEqual([]);
  });

  it('that is offered is not started here before the peer has acknowledged the offer and its withdrawal', () => {
    const node = LoneNode.settled().command({ verb: 'standby', scope: 'all' }).asks('other', 'vip').forget();
    const { offeredAtVersion } = node.state.groups[0]!;
    node.peerReports({}, { ack: offeredAtVersion - 1 });
    expect(node.states).toBe('offered stopped');
    node.peerReports({}, { ack: offeredAtVersion });
    expect(node.states).toBe('stopped stopped');
    const { withdrawnAtVersion } = node.state.groups[0]!;
    expect(withdrawnAtVersion).toBeGreaterThan(offeredAtVersion);
    node.peerReports({}, { ack: withdrawnAtVersion - 1 }).pass(10_000);
    expect(node.operations).toEqual([]);
    node.peerReports({}, { ack: withdrawnAtVersion });
    expect(node.states).toBe('running stopped');
  });
});
