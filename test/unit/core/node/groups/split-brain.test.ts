import { describe, expect, it } from 'vitest';
import { groupKey } from '../../../../../src/core/base/types.ts';
import type { GroupConfiguration } from '../../../../../src/core/config/configuration.ts';
import { answering, LoneNode, node1, resourceOf } from '../lone-node.ts';

const oneWay = { fields: { pbsees: 'dead' } };

/** Returns a node that took `web` over without fencing, and now receives its owner again, which never stopped it. */
const tookOverWeb = (self: 'node1' | 'node2' = 'node1'): LoneNode => {
  const node = LoneNode.settled({}, self).silent();
  expect(node.states).toBe('running running');
  return node.forget().heard(true);
};

describe('a group that both nodes hold', () => {
  it('is given up by the node that took it over without fencing, addresses first and without an offer', () => {
    const node = LoneNode.settled({}, 'node2').silent();
    expect(node.states).toBe('running running');
    node.heard(true).forget().peerReports({ vip: 'running' });
    const order = node.effects.flatMap(({ type }) =>
      type === 'releaseAddresses' || type === 'operation' ? [type] : [],
    );
    expect(order.slice(0, 2)).toEqual(['releaseAddresses', 'operation']);
    expect(node.operations).toEqual(['stop vip#1', 'stop vip#0']);
    expect(node.logged).toContain('split-yielded');
    expect(node.states).toBe('stopped running');
  });

  it('is kept without interruption by the node that had it before, and announced again at the end', () => {
    const node = LoneNode.settled().forget().peerReports({ vip: 'running*' });
    expect(node.states).toBe('running stopped');
    expect(node.operations).toEqual(['announce vip#0']);
    node.forget().peerReports({ vip: 'stopping' }).peerReports({ vip: 'stopped' });
    expect(node.operations).toEqual(['announce vip#0']);
    expect(node.logged).toContain('split-healed');
  });

  it('is kept by the lower UUID if both or neither took it over without fencing', () => {
    expect(LoneNode.settled().peerReports({ vip: 'running' }).states).toBe('running stopped');
    expect(LoneNode.settled({}, 'node2').peerReports({ web: 'running' }).states).toBe('stopped stopped');
    expect(tookOverWeb('node1').peerReports({ web: 'running*' }).states).toBe('running running');
    expect(tookOverWeb('node2').peerReports({ vip: 'running*' }).states).toBe('stopped running');
  });

  it('is not disputed because of a report from before the peer fell silent', () => {
    const node = tookOverWeb();
    expect(node.states).toBe('running running');
    node.peerReports({ web: 'running' }, { pbto: 99 });
    expect(node.states).toBe('running running');
    node.peerReports({ web: 'running' });
    expect(node.states).toBe('running stopped');
  });

  it('is also resolved while one node is still starting it', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'start web#0': 'hold' });
    node.silent().heard(true).peerReports({ web: 'running' });
    expect(node.states).toBe('running stopping');
    node.result(node.held[0]!, 'done');
    expect(node.states).toBe('running stopped');
  });

  it('is given up after an unfenced takeover if its stop failed on the peer, where it may still run', () => {
    expect(tookOverWeb().peerReports({ web: 'stopFailed' }).states).toBe('running stopped');
    expect(LoneNode.settled().peerReports({ vip: 'stopFailed' }).states).toBe('running stopped');
  });

  it('is recorded as a split brain unless it consists only of addresses', () => {
    const node = LoneNode.settled().peerReports({ vip: 'running*' });
    expect(node.logged).toContain('split-found');
    expect(node.persisted('split.json')).toEqual(['{"groups":["vip"]}']);
    expect(node.state.split).toMatchObject({ groups: ['vip'], healedUs: node.nowUs });
    const address: GroupConfiguration = {
      key: groupKey('ip'),
      index: 0,
      owner: node1,
      resources: [resourceOf('10.0.0.7')],
    };
    const only = LoneNode.settled({ groups: [address] }).peerReports({ ip: 'running*' });
    expect(only.logged).toContain('split-found');
    expect(only.persisted('split.json')).toEqual([]);
  });

  it('is no longer disputed when the peer falls silent', () => {
    const node = LoneNode.settled().peerReports({ vip: 'running*' }).silent();
    expect(node.state.groups[0]!.disputedSinceUs).toBeUndefined();
    expect(node.states).toBe('running running');
  });
});

describe('the flag takenUnfenced', () => {
  const unfencedFlags = (node: LoneNode) => node.state.groups.map(({ takenUnfenced }) => takenUnfenced);

  it('is set by a takeover without fencing, reported, and saved', () => {
    const node = LoneNode.settled().silent();
    expect(unfencedFlags(node)).toEqual([false, true]);
    expect(node.persisted('taken-on-silence.json')).toEqual(['{"groups":["web"]}']);
  });

  it('outlasts a dispute that the peer has not acknowledged, because the peer may only be restarting the group', () => {
    const node = tookOverWeb();
    const unread = { ack: node.state.groups[1]!.heldAtVersion - 1 };
    node
      .peerReports({ web: 'running' }, unread)
      .peerReports({ web: 'stopping' }, unread)
      .peerReports({ web: 'stopped' }, unread);
    expect(unfencedFlags(node)).toEqual([false, true]);
    expect(node.state.groups[1]!.disputedSinceUs, 'or it would not be repaired here').toBeUndefined();
    expect(node.peerReports({ web: 'running' }).states).toBe('running stopped');
  });

  it('is cleared once the peer has acknowledged it and does not hold the group', () => {
    const node = LoneNode.settled().silent().peerRestarts().heard();
    const version = node.state.groups[1]!.heldAtVersion;
    node.peerReports({}, { ack: version - 1 });
    expect(unfencedFlags(node)).toEqual([false, true]);
    node.peerReports({}, { ack: version, fields: { pbsees: 'dead' } });
    expect(unfencedFlags(node)).toEqual([false, true]);
    node.peerReports();
    expect(unfencedFlags(node)).toEqual([false, false]);
    expect(node.persisted('taken-on-silence.json').at(-1)).toBe('{"groups":[]}');
  });
});

describe('a peer behind a one-way link', () => {
  type ReportArguments = Parameters<LoneNode['peerReports']>;

  /** Repeats the report for `durationMs`. */
  const repeatReport = (node: LoneNode, durationMs: number, ...reportLists: ReportArguments): LoneNode => {
    const stepMs = 100;
    node.peerReports(...reportLists);
    for (let passedMs = stepMs; passedMs <= durationMs; passedMs += stepMs)
      node.pass(stepMs).peerReports(...reportLists);
    return node;
  };

  it('makes this node yield after a grace period, whichever had the group first', () => {
    expect(repeatReport(LoneNode.settled(), 200, { vip: 'running*' }, oneWay).states).toBe('running stopped');
    const node = repeatReport(LoneNode.settled(), 300, { vip: 'running*' }, oneWay);
    expect(node.states).toBe('stopped stopped');
    expect(node.logged).toContain('split-yielded');
  });

  it('must keep reporting that, because after a single report the link may be down in both directions', () => {
    expect(LoneNode.settled().peerReports({ vip: 'running*' }, oneWay).pass(5000).states).toBe('running stopped');
  });

  it('that receives us again in time changes nothing', () => {
    const node = repeatReport(LoneNode.settled(), 200, { vip: 'running*' }, oneWay).peerReports({ vip: 'running*' });
    expect(repeatReport(node.pass(100), 200, { vip: 'running*' }, oneWay).states).toBe('running stopped');
  });

  describe('while a split brain is resolved', () => {
    const owner = (): LoneNode => LoneNode.settled({ deadtimeMs: 2000 });

    it('is not accepted on the first keepalive after its stall, which it sent before it read its sockets', () => {
      const node = repeatReport(owner(), 200, { vip: 'running*' }, oneWay);
      expect(node.pass(600).peerReports({ vip: 'running*' }, oneWay).states).toBe('running stopped');
      expect(node.pass(100).peerReports({ vip: 'running*' }, oneWay).states).toBe('stopped stopped');
    });

    it('is not accepted on the keepalives that queued up during a stall of this node', () => {
      const node = owner().peerReports({ vip: 'running*' }, oneWay).pass(600);
      for (let queued = 0; queued < 6; queued++) node.peerReports({ vip: 'running*' }, oneWay);
      expect(node.states).toBe('running stopped');
    });

    it('is accepted after the deadtime even if all its keepalives come with gaps', () => {
      const node = owner().peerReports({ vip: 'running*' }, oneWay);
      for (let count = 0; count < 4; count++) node.pass(500).peerReports({ vip: 'running*' }, oneWay);
      expect(node.states).toBe('running stopped');
      expect(node.pass(500).peerReports({ vip: 'running*' }, oneWay).states).toBe('stopped stopped');
    });

    it('may be about to yield itself, so this node yields only once the peer knows that it is received', () => {
      const node = LoneNode.settled().silent();
      const readDuringTheSplit = { ack: node.state.reportVersion };
      expect(node.heard(true).peerReports({ web: 'running' }, readDuringTheSplit).states).toBe('running running');
      expect(node.peerReports({ web: 'running' }).states).toBe('running stopped');
    });
  });

  it('gets a longer grace period if keepalives are rare', () => {
    const rare = { keepaliveMs: 1000, deadtimeMs: 10_000 };
    expect(repeatReport(LoneNode.settled(rare), 2900, { vip: 'running*' }, oneWay).states).toBe('running stopped');
    expect(repeatReport(LoneNode.settled(rare), 3000, { vip: 'running*' }, oneWay).states).toBe('stopped stopped');
  });

  it('that was restarted sends unaddressed reports, which make this node yield but never permit a start', () => {
    const unaddressed = { pbto: 0, ack: 0, ackGeneration: 0, fields: { pbsees: 'init' } };
    const restarted = () => LoneNode.settled().peerRestarts().heard();
    expect(repeatReport(restarted(), 200, { vip: 'running', web: 'offered' }, unaddressed).states).toBe(
      'running stopped',
    );
    expect(repeatReport(restarted(), 3000, { vip: 'stopped', web: 'offered' }, unaddressed).states).toBe(
      'running stopped',
    );
    const node = repeatReport(restarted(), 300, { vip: 'running', web: 'offered' }, unaddressed);
    expect(node.states).toBe('stopped stopped');
    expect(repeatReport(node, 5000, { vip: 'offered', web: 'offered' }, unaddressed).states).toBe('stopped stopped');
  });

  it('that believes us to be off counts by its unaddressed reports since then, not by earlier ones', () => {
    const { generation, peer } = LoneNode.settled().state;
    const last = peer.report!.version;
    for (const ackGeneration of [0, generation]) {
      const unaddressed = (version: number) => ({ version, ack: 0, ackGeneration, fields: { pbsees: 'dead' } });
      expect(repeatReport(LoneNode.settled(), 3000, { vip: 'running*' }, unaddressed(last)).states).toBe(
        'running stopped',
      );
      expect(repeatReport(LoneNode.settled(), 300, { vip: 'running*' }, unaddressed(last + 1)).states).toBe(
        'stopped stopped',
      );
    }
  });
});

describe('after the owner has returned from a split brain', () => {
  it('a group that was given up stays with the keeper until that node goes', () => {
    const node = tookOverWeb().peerReports({ web: 'running' });
    node.peerReports().pass(1000);
    expect(node.states).toBe('running stopped');
    expect(node.silent().states).toBe('running running');
  });
});
