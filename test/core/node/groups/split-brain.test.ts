import { describe, expect, it } from 'vitest';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { GroupConfiguration } from '../../../../src/core/config/configuration.ts';
import { answering, LoneNode, node1, resourceOf } from '../lone-node.ts';

const deaf = { fields: { pbsees: 'dead' } };

/** Took `web` on silence, and hears its owner again, who never stopped. */
const tookWeb = (self: 'node1' | 'node2' = 'node1'): LoneNode => {
  const node = LoneNode.settled({}, self).silent();
  expect(node.states).toBe('running running');
  return node.forget().heard(true);
};

describe('a group that both nodes hold', () => {
  it('is given up by the one who took it on silence: addresses first, then the rest, without an offer', () => {
    const node = LoneNode.settled({}, 'node2').silent();
    expect(node.states).toBe('running running');
    node.heard(true).forget().says({ vip: 'running' });
    const order = node.effects.flatMap(({ type }) =>
      type === 'releaseAddresses' || type === 'operation' ? [type] : [],
    );
    expect(order.slice(0, 2)).toEqual(['releaseAddresses', 'operation']);
    expect(node.operations).toEqual(['stop vip#1', 'stop vip#0']);
    expect(node.logged).toContain('split-yielded');
    expect(node.states).toBe('stopped running');
  });

  it('is kept by the one who had it before, uninterrupted, and announced again at the end', () => {
    const node = LoneNode.settled().forget().says({ vip: 'running*' });
    expect(node.states).toBe('running stopped');
    expect(node.operations).toEqual(['announce vip#0']);
    node.forget().says({ vip: 'stopping' }).says({ vip: 'stopped' });
    expect(node.operations).toEqual(['announce vip#0']);
    expect(node.logged).toContain('split-healed');
  });

  it('is kept by the lower uuid when both or neither took it on silence', () => {
    expect(LoneNode.settled().says({ vip: 'running' }).states).toBe('running stopped');
    expect(LoneNode.settled({}, 'node2').says({ web: 'running' }).states).toBe('stopped stopped');
    expect(tookWeb('node1').says({ web: 'running*' }).states).toBe('running running');
    expect(tookWeb('node2').says({ vip: 'running*' }).states).toBe('stopped running');
  });

  it('is not fought over on the strength of what the peer said before it fell silent', () => {
    const node = tookWeb();
    expect(node.states).toBe('running running');
    node.says({ web: 'running' }, { pbto: 99 });
    expect(node.states).toBe('running running');
    node.says({ web: 'running' });
    expect(node.states).toBe('running stopped');
  });

  it('also while one of the two is still starting it', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'start web#0': 'hold' });
    node.silent().heard(true).says({ web: 'running' });
    expect(node.states).toBe('running stopping');
    node.result(node.held[0]!, 'done');
    expect(node.states).toBe('running stopped');
  });

  it('goes back to a peer whose stop failed, if it was taken on silence: there it may run', () => {
    expect(tookWeb().says({ web: 'stopFailed' }).states).toBe('running stopped');
    expect(LoneNode.settled().says({ vip: 'stopFailed' }).states).toBe('running stopped');
  });

  it('is recorded for an operator when it is more than addresses', () => {
    const node = LoneNode.settled().says({ vip: 'running*' });
    expect(node.logged).toContain('split-found');
    expect(node.persisted('split.json')).toEqual(['{"groups":["vip"]}']);
    expect(node.state.split).toMatchObject({ groups: ['vip'], healedUs: node.nowUs });
    const address: GroupConfiguration = {
      key: groupKey('ip'),
      index: 0,
      owner: node1,
      resources: [resourceOf('10.0.0.7')],
    };
    const only = LoneNode.settled({ groups: [address] }).says({ ip: 'running*' });
    expect(only.logged).toContain('split-found');
    expect(only.persisted('split.json')).toEqual([]);
  });

  it('is no dispute any more when the peer falls silent', () => {
    const node = LoneNode.settled().says({ vip: 'running*' }).silent();
    expect(node.state.groups[0]!.disputedSinceUs).toBeUndefined();
    expect(node.states).toBe('running running');
  });
});

describe('a mark', () => {
  const marks = (node: LoneNode) => node.state.groups.map(({ takenUnfenced }) => takenUnfenced);

  it('is set by a start on silence alone, said, and written down', () => {
    const node = LoneNode.settled().silent();
    expect(marks(node)).toEqual([false, true]);
    expect(node.persisted('taken-on-silence.json')).toEqual(['{"groups":["web"]}']);
  });

  it('outlasts a dispute that the peer has never heard of: it may only be restarting the group', () => {
    const node = tookWeb();
    const unread = { ack: node.state.groups[1]!.heldAtVersion - 1 };
    node.says({ web: 'running' }, unread).says({ web: 'stopping' }, unread).says({ web: 'stopped' }, unread);
    expect(marks(node)).toEqual([false, true]);
    expect(node.state.groups[1]!.disputedSinceUs, 'or it would not be repaired here').toBeUndefined();
    expect(node.says({ web: 'running' }).states).toBe('running stopped');
  });

  it('ends when the peer has read it and does not hold the group', () => {
    const node = LoneNode.settled().silent().peerRestarts().heard();
    const version = node.state.groups[1]!.heldAtVersion;
    node.says({}, { ack: version - 1 });
    expect(marks(node)).toEqual([false, true]);
    node.says({}, { ack: version, fields: { pbsees: 'dead' } });
    expect(marks(node)).toEqual([false, true]);
    node.says();
    expect(marks(node)).toEqual([false, false]);
    expect(node.persisted('taken-on-silence.json').at(-1)).toBe('{"groups":[]}');
  });
});

describe('a peer that we hear but that does not hear us', () => {
  type Saying = Parameters<LoneNode['says']>;

  /** Goes on saying it, from now until `durationMs` later. */
  const insists = (node: LoneNode, durationMs: number, ...saying: Saying): LoneNode => {
    const stepMs = 100;
    node.says(...saying);
    for (let passedMs = stepMs; passedMs <= durationMs; passedMs += stepMs) node.pass(stepMs).says(...saying);
    return node;
  };

  it('cannot be told anything: after a grace time we give way, whoever was first', () => {
    expect(insists(LoneNode.settled(), 200, { vip: 'running*' }, deaf).states).toBe('running stopped');
    const node = insists(LoneNode.settled(), 300, { vip: 'running*' }, deaf);
    expect(node.states).toBe('stopped stopped');
    expect(node.logged).toContain('split-yielded');
  });

  it('must go on saying so: one that says it once may be cut off in both directions by now', () => {
    expect(LoneNode.settled().says({ vip: 'running*' }, deaf).pass(5000).states).toBe('running stopped');
  });

  it('that hears us in time changes nothing', () => {
    const node = insists(LoneNode.settled(), 200, { vip: 'running*' }, deaf).says({ vip: 'running*' });
    expect(insists(node.pass(100), 200, { vip: 'running*' }, deaf).states).toBe('running stopped');
  });

  describe('while a split heals', () => {
    const owner = (): LoneNode => LoneNode.settled({ deadtimeMs: 2000 });

    it('is not believed on the first keepalive after a stall, which it sent before it read its sockets', () => {
      const node = insists(owner(), 200, { vip: 'running*' }, deaf);
      expect(node.pass(600).says({ vip: 'running*' }, deaf).states).toBe('running stopped');
      expect(node.pass(100).says({ vip: 'running*' }, deaf).states).toBe('stopped stopped');
    });

    it('is not believed on the keepalives that queued up during a stall of this node', () => {
      const node = owner().says({ vip: 'running*' }, deaf).pass(600);
      for (let queued = 0; queued < 6; queued++) node.says({ vip: 'running*' }, deaf);
      expect(node.states).toBe('running stopped');
    });

    it('is believed after the deadtime even if all its keepalives come with gaps', () => {
      const node = owner().says({ vip: 'running*' }, deaf);
      for (let count = 0; count < 4; count++) node.pass(500).says({ vip: 'running*' }, deaf);
      expect(node.states).toBe('running stopped');
      expect(node.pass(500).says({ vip: 'running*' }, deaf).states).toBe('stopped stopped');
    });

    it('may be about to yield itself, so this node yields only when the peer knows that it is heard', () => {
      const node = LoneNode.settled().silent();
      const readDuringTheSplit = { ack: node.state.reportVersion };
      expect(node.heard(true).says({ web: 'running' }, readDuringTheSplit).states).toBe('running running');
      expect(node.says({ web: 'running' }).states).toBe('running stopped');
    });
  });

  it('gets longer grace when keepalives are rare', () => {
    const rare = { keepaliveMs: 1000, deadtimeMs: 10_000 };
    expect(insists(LoneNode.settled(rare), 2900, { vip: 'running*' }, deaf).states).toBe('running stopped');
    expect(insists(LoneNode.settled(rare), 3000, { vip: 'running*' }, deaf).states).toBe('stopped stopped');
  });

  it('and was restarted: what it says aloud, though not to us, is enough to give way to, never to start on', () => {
    const aloud = { pbto: 0, ack: 0, ackGeneration: 0, fields: { pbsees: 'init' } };
    const restarted = () => LoneNode.settled().peerRestarts().heard();
    expect(insists(restarted(), 200, { vip: 'running', web: 'offered' }, aloud).states).toBe('running stopped');
    expect(insists(restarted(), 3000, { vip: 'stopped', web: 'offered' }, aloud).states).toBe('running stopped');
    const node = insists(restarted(), 300, { vip: 'running', web: 'offered' }, aloud);
    expect(node.states).toBe('stopped stopped');
    expect(insists(node, 5000, { vip: 'offered', web: 'offered' }, aloud).states).toBe('stopped stopped');
  });

  it('and holds us for off: what it says aloud since counts as well, what it said before to us does not', () => {
    const { generation, peer } = LoneNode.settled().state;
    const last = peer.report!.version;
    for (const ackGeneration of [0, generation]) {
      const aloud = (version: number) => ({ version, ack: 0, ackGeneration, fields: { pbsees: 'dead' } });
      expect(insists(LoneNode.settled(), 3000, { vip: 'running*' }, aloud(last)).states).toBe('running stopped');
      expect(insists(LoneNode.settled(), 300, { vip: 'running*' }, aloud(last + 1)).states).toBe('stopped stopped');
    }
  });
});

describe('a heal after the owner came back', () => {
  it('leaves what was given up to the keeper until that goes', () => {
    const node = tookWeb().says({ web: 'running' });
    node.says().pass(1000);
    expect(node.states).toBe('running stopped');
    expect(node.silent().states).toBe('running running');
  });
});
