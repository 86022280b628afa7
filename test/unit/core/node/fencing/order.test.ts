/** Tests `stonith_admin --reboot NODE`, an administrator's order to fence a node. */
import { describe, expect, it } from 'vitest';
import type { FenceAction } from '../../../../../src/core/node/fencing/settings.ts';
import { stageOf } from '../../../../../src/core/node/state.ts';
import { TwoNodes } from '../two-nodes.ts';
import { evidenceOf, fencing, hasLogged, type Pair, pairWith } from './fenced-pair.ts';

const fences = (pair: Pair): string[] => pair.operations.filter((deed) => deed.includes(' fence '));
const wants = (pair: Pair, node: string, action: FenceAction = 'reset'): Pair =>
  pair.command('node1', { verb: 'fence', node, action });
const replies = (pair: Pair): string[] => pair.members.node1.replies;

describe('a live node that is ordered to be fenced', () => {
  it('is confirmed off before its groups start, and then the order is answered', () => {
    const pair = wants(pairWith(), 'node2').run(3000);
    expect(pair.operations).toEqual(['node1 fence node2 with ipmi', 'node1 start web#0']);
    expect(evidenceOf(pair, 'node1', 'web')).toMatchObject({ kind: 'peerFenced', action: 'reset' });
    expect(replies(pair).at(-1)).toBe('1 ok final');
    expect([...pair.ranTwice]).toEqual([]);
  });

  it('stays off if the action was off', () => {
    const pair = wants(pairWith(), 'node2', 'off').run(3000);
    expect(evidenceOf(pair, 'node1', 'web')).toMatchObject({ kind: 'peerFenced', action: 'off' });
  });

  it('keeps running if every device fails once, and the order fails', () => {
    const pair = pairWith();
    pair.device = () => ({ kills: false, says: 'failed', afterMs: 20 });
    wants(pair, 'node2').run(60_000);
    expect(pair.operations).toEqual(['node1 fence node2 with ipmi']);
    expect(replies(pair).at(-1)).toBe('1 fence-order-failed final');
  });

  it('is taken back as a member when it returns, and not fenced again', () => {
    const pair = wants(pairWith(), 'node2').run(3000);
    pair.boot('node2').run(20_000);
    expect(fences(pair)).toHaveLength(1);
    expect(pair.members.node1.engine.node.peer.presence).toBe('up');
  });
});

it('fences a peer that it has never heard, without waiting for initdead', () => {
  const pair = pairWith({}, 'off').boot('node1').run(10);
  expect(stageOf(pair.members.node1.engine.node)).toBe('joining');
  wants(pair, 'node2').run(300);
  expect(replies(pair).at(-1)).toBe('1 ok final');
  expect(fences(pair)).toEqual(['node1 fence node2 with ipmi']);
  expect(evidenceOf(pair, 'node1', 'web')).toMatchObject({ kind: 'peerFenced' });
});

it('is fenced by the peer if it gives the order itself', () => {
  const pair = wants(pairWith(), 'node1').run(3000);
  expect(pair.operations.slice(0, 2)).toEqual(['node2 fence node1 with ipmi', 'node2 start vip#0']);
  expect(hasLogged(pair, 'node2', 'fence-ordered')).toBe(true);
});

it('gets no success for an order about itself while it runs, but does get a failure', () => {
  const pair = pairWith();
  pair.device = () => ({ kills: false, says: 'failed', afterMs: 500 });
  wants(pair, 'node1').run(300);
  expect(replies(pair)).toEqual([]);
  pair.run(60_000);
  expect(replies(pair)).toEqual(['1 fence-order-failed final']);
});

it('is refused without a device, and for unknown nodes', () => {
  expect(replies(wants(pairWith({ devices: [] }), 'node2').run(100)).at(-1)).toBe('1 fence-order-no-device final');
  expect(replies(wants(pairWith(), 'node3').run(100)).at(-1)).toBe('1 node-unknown final');
});

it('has the attempts and the ordering user recorded in the history', () => {
  const pair = wants(pairWith(), 'node2').run(3000);
  expect(pair.members.node1.engine.node.fencing.history).toMatchObject([
    { device: 'ipmi', action: 'reset', outcome: 'confirmed', who: 'root' },
  ]);
});

describe('with a long deadtime, a live node that is fenced', () => {
  function slowPair(kills = true): Pair {
    const pair = TwoNodes.settled({ fencing, deadtimeMs: 30_000, initdeadMs: 60_000 });
    pair.device = () => ({ kills, says: 'confirmed', afterMs: 20, verified: true });
    return pair;
  }

  it('is not taken over while it cannot stop, if the device was wrong', () => {
    const pair = slowPair(false);
    pair.outcome = (name, { action }) => (name === 'node2' && action === 'stop' ? 'failed' : 'done');
    wants(pair, 'node2').run(5000);
    expect(pair.operations).not.toContain('node1 start web#0');
  });

  it('is taken over once its keepalives have ceased, and is declared silent only once', () => {
    const pair = wants(slowPair(), 'node2').run(900);
    expect(pair.operations).toEqual(['node1 fence node2 with ipmi']);
    expect(pair.run(1500).operations).toContain('node1 start web#0');
    expect(hasLogged(pair.run(40_000), 'node1', 'peer-silent')).toBe(false);
  });

  it('is taken back if it returns within that deadtime', () => {
    const pair = wants(slowPair(), 'node2').run(3000).boot('node2').run(5000);
    expect(pair.members.node1.engine.node.peer.presence).toBe('up');
    expect(fences(pair)).toHaveLength(1);
  });
});
