/** Edge cases of split-brain resolution. Each test catches a mutant that no other test caught. */
import { describe, expect, it } from 'vitest';
import { answering, LoneNode } from '../lone-node.ts';

const tookOverWeb = (): LoneNode => LoneNode.settled().silent().forget().heard(true);

describe('a group whose stop failed on the peer', () => {
  it('keeps running here if both nodes took it over without fencing', () => {
    expect(tookOverWeb().peerReports({ web: 'stopFailed*' }).states).toBe('running running');
  });

  it('is not started any further here, even if both nodes took it over without fencing', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'start web#0': 'hold' });
    node.silent().heard(true).peerReports({ web: 'stopFailed*' });
    expect(node.states).toBe('running stopping');
  });
});

describe('a dispute', () => {
  it('ends when the peer does not know the group any more', () => {
    const node = LoneNode.settled().peerReports({ vip: 'running*' });
    expect(node.state.groups[0]!.disputedSinceUs).toBeDefined();
    node.peerReports({}, { groups: [] });
    expect(node.state.groups[0]!.disputedSinceUs).toBeUndefined();
    expect(node.states).toBe('running stopped');
  });

  it('freezes the reported number of live ping nodes until it ends', () => {
    const node = LoneNode.settled().peerReports({ vip: 'running*' });
    expect(node.state.reach.disputed).toBeDefined();
    node.peerReports({ vip: 'stopped' });
    expect(node.state.reach.disputed).toBeUndefined();
  });

  it('is recorded as beginning when the peer fell silent, or stopped receiving us', () => {
    const node = LoneNode.settled().pass(1000).silent();
    const sinceUs = node.state.peer.silentSinceUs;
    node.pass(1000).heard(true).peerReports({ vip: 'running' });
    expect(node.state.split?.sinceUs).toBe(sinceUs);
    const oneWay = LoneNode.settled().peerReports({}, { fields: { pbsees: 'dead' } });
    const oneWaySinceUs = oneWay.nowUs;
    oneWay.pass(100).peerReports({ vip: 'running' }, { fields: { pbsees: 'dead' } });
    expect(oneWay.state.split?.sinceUs).toBe(oneWaySinceUs);
  });
});
