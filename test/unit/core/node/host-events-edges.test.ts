/** Tests edge cases of agent host events and stalls, each of which catches a mutation that no other test did. */
import { describe, expect, it } from 'vitest';
import { answering, emptyHello, inventoryOf, LoneNode, ms, vip } from './lone-node.ts';

describe('at boot', () => {
  it('there is no split where none is recorded', () => {
    expect(new LoneNode().boot().state.split).toBeUndefined();
  });

  it('an agent host that has never seen a keepalive does not count as guarding, even just after a reboot', () => {
    const node = new LoneNode();
    node.nowUs = ms(200);
    node.boot({ adopted: true, inventory: inventoryOf(vip), lastBeatUs: 0 });
    // The group is held, but whether it may stay depends on a probe and on the peer.
    expect(node.logged).toEqual(['found-left-running']);
    expect(node.operations).toContain('status vip#0');
    expect(node.state.groups[0]!.ownership).toBe('unknown');
  });

  it('the answer about an address of a group that is no longer configured changes nothing', () => {
    const node = new LoneNode();
    node.answer = () => 'hold';
    node.boot();
    const [probe] = node.held;
    node.state.groups.splice(0);
    expect(() => node.result(probe!, 'done')).not.toThrow();
  });
});

describe('a host that comes back', () => {
  const returns = (node: LoneNode): LoneNode => {
    node.dispatch({ type: 'hostLost', reason: 'killed' });
    node.forget().dispatch({ type: 'hostReady', hello: { ...emptyHello, inventory: inventoryOf(vip) } });
    return node;
  };

  it('with a resource of a group whose start had failed stops that group', () => {
    const node = new LoneNode();
    node.answer = answering({ 'start vip#1': 'failed' });
    node.boot().heard().peerReports();
    expect(node.states).toBe('startFailed stopped');
    expect(returns(node).operations).toEqual(['stop vip#1', 'stop vip#0']);
  });

  it('with a resource of an offered group stops that group', () => {
    const node = LoneNode.settled();
    node.command({ verb: 'standby', scope: 'all' }).asks('other', 'vip');
    expect(node.states).toBe('offered stopped');
    expect(returns(node).operations).toEqual(['stop vip#1', 'stop vip#0']);
  });
});

it('a group that is stopping during a stall is released like the others', () => {
  const node = LoneNode.settled();
  node.answer = answering({ 'stop vip#1': 'hold' });
  node.command({ verb: 'standby', scope: 'all' }).asks('other', 'vip');
  expect(node.states).toBe('stopping stopped');
  node.forget().dispatch({ type: 'stall', gapUs: ms(500) });
  const released = node.ofType('releaseAddresses').flatMap(({ operations }) => operations);
  expect(released.map(({ resource }) => resource.written)).toEqual(['10.0.0.1']);
});
