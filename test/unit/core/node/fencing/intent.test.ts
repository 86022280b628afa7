/** Tests that two nodes do not power each other off, and that a single order is not held up. */
import { describe, expect, it } from 'vitest';
import { type Name, TwoNodes } from '../two-nodes.ts';
import { fencing, hasLogged, type Pair } from './fenced-pair.ts';

const names = ['node1', 'node2'] as const;
const otherThan = (name: Name): Name => (name === 'node1' ? 'node2' : 'node1');
const order = (pair: Pair, on: Name, node = otherThan(on)): Pair =>
  pair.command(on, { verb: 'fence', node, action: 'reset' });
const fencers = ({ operations }: Pair): string[] =>
  operations.filter((deed) => deed.includes(' fence ')).map((deed) => deed.slice(0, 5));
const survivors = ({ members }: Pair): Name[] => names.filter((name) => members[name].alive);

/** In a split of this pair, node1 fences first. */
function pairWithDevice(afterMs = 2000, delayMs = 3000): Pair {
  const timers = { keepaliveMs: 2000, deadtimeMs: 10_000, initdeadMs: 20_000 };
  const pair = TwoNodes.settled({ ...timers, fencing: { ...fencing, timeoutMs: 60_000, delayMs } }).run(5000);
  pair.device = () => ({ kills: true, says: 'confirmed', afterMs, verified: true });
  return pair;
}

function hear(pair: Pair, ...senders: Name[]): Pair {
  pair.network = (from) => senders.includes(from);
  return pair;
}

describe.each(names)('an order on %s', (first) => {
  const second = otherThan(first);

  it('reaches the device after one round trip', () => {
    expect(fencers(order(pairWithDevice(), first).run(5))).toEqual([first]);
  });

  it.each([0, 0.05, 1, 1900])('and one on the peer %d ms later leave one node, which serves', (gapMs) => {
    const pair = order(order(pairWithDevice(), first).run(gapMs), second).run(10_000);
    const winner = gapMs < 1 ? 'node1' : first;
    expect([fencers(pair), survivors(pair)]).toEqual([[winner], [winner]]);
    expect(pair.states).toContain('running running');
    expect(hasLogged(pair, otherThan(winner), 'fencing-waits-for-peer')).toBe(true);
  });

  it('and one on the peer leave one node if each names its own node', () => {
    expect(survivors(order(order(pairWithDevice(), first, first), second, second).run(10_000))).toHaveLength(1);
  });

  it('and one on the peer leave one node if the links have just failed', () => {
    expect(survivors(order(order(hear(pairWithDevice()), first), second).run(20_000))).toEqual(['node1']);
  });

  it('and one on the peer leave one node if the links return while both devices work', () => {
    const pair = order(order(hear(pairWithDevice(8000, 0)), first), second).run(2500);
    expect(fencers(pair)).toHaveLength(2);
    expect(survivors(hear(pair, ...names).run(20_000))).toEqual(['node1']);
  });

  it('is repeated sooner than the next keepalive if its announcement is lost', () => {
    const pair = order(hear(pairWithDevice()), first).run(10);
    expect(fencers(hear(pair, ...names).run(300))).toEqual([first]);
  });

  it.each([
    ['hangs', []],
    ['receives nothing', [second]],
  ])('fences a peer that %s before the deadtime', (_how, senders) => {
    const pair = order(hear(pairWithDevice(), ...senders), first);
    expect(fencers(pair.run(first === 'node1' ? 2010 : 5010))).toEqual([first]);
  });

  it("proceeds once the peer's own attempt has failed", () => {
    const pair = pairWithDevice();
    pair.device = (name) => ({ kills: name === first, says: name === first ? 'confirmed' : 'failed', afterMs: 1000 });
    expect(fencers(order(order(pair, second).run(10), first).run(5900))).toEqual([second]);
    expect(survivors(pair.run(1200))).toEqual([first]);
  });

  it("waits for the late effect of an attempt of the peer's previous daemon", () => {
    const pair = pairWithDevice(20_000);
    order(pair, second).run(10).restartDaemon(second).run(10_000);
    expect(fencers(order(pair, first).run(9000))).toEqual([second]);
  });

  it('waits for the late effect of an attempt of a peer that has shut down', () => {
    const pair = order(order(pairWithDevice(20_000), second).run(10), first);
    expect(fencers(pair.sendEvent(second, { type: 'stopRequested' }).run(25_000))).toEqual([second]);
    expect(fencers(pair.run(10_000))).toEqual([second, first]);
  });

  it('lets a peer that does not hear this node finish its fencing', () => {
    const pair = hear(pairWithDevice(6000), second).run(10_100);
    expect(survivors(order(pair, first).run(20_000))).toEqual([second]);
  });

  it('fences such a peer if its device hangs', () => {
    const pair = hear(pairWithDevice(), second);
    pair.device = (name) => ({ kills: name === first, says: name === first ? 'confirmed' : 'never', afterMs: 100 });
    expect(survivors(order(pair.run(15_000), first).run(10_200))).toEqual([first]);
  });
});

it('holds an order back while an attempt from a healed split may still take effect', () => {
  const pair = hear(pairWithDevice(20_000, 15_000)).run(11_000);
  expect(fencers(hear(pair, ...names).run(3000))).toEqual(['node1']);
  expect(fencers(order(pair, 'node2').run(26_000))).toEqual(['node1']);
  expect(fencers(pair.run(5000))).toEqual(['node1', 'node2']);
});

it('waits for fence_delay if the links fail while the peer carries out an order', () => {
  const pair = order(pairWithDevice(12_000), 'node2').run(10);
  expect(survivors(hear(pair).run(30_000))).toEqual(['node2']);
});

it("fails an order if the peer's attempt does not end", () => {
  const timers = { keepaliveMs: 2000, deadtimeMs: 10_000, initdeadMs: 20_000 };
  const pair = TwoNodes.settled({ ...timers, fencing }, { fencing: { ...fencing, timeoutMs: 600_000 } }).run(5000);
  pair.device = () => ({ kills: false, says: 'never', afterMs: 0 });
  order(order(pair, 'node2').run(10), 'node1').run(46_000);
  expect([fencers(pair), pair.members.node1.replies]).toEqual([['node2'], ['1 fence-order-crossed final']]);
});
