/** Tests how a restarted daemon treats a peer that only the previous daemon has heard. */
import { describe, expect, it } from 'vitest';
import type { HostHello } from '../../../../../src/core/node/agents.ts';
import type { DaemonEnd, PeerContact } from '../../../../../src/core/node/fencing/predecessor-state.ts';
import { quorumOf } from '../../../../../src/core/node/quorum.ts';
import { protectionOf } from '../../../../../src/core/node/status/protection.ts';
import { waitOf } from '../../../../../src/core/node/status/waits.ts';
import { TwoNodes } from '../two-nodes.ts';
import { evidenceOf, fencing, hasLogged, lastProof, type Pair, pairWith } from './fenced-pair.ts';

const fences = (pair: Pair): string[] => pair.operations.filter((deed) => deed.includes(' fence '));
const nodeOf = (pair: Pair) => pair.members.node1.engine.node;
const fenceThenStart = ['node1 fence node2 with ipmi', 'node1 start web#0'];

function lastContact(pair: Pair): PeerContact | undefined {
  const line = pair.records.findLast((record) => record.startsWith('node1 peer-contact.json '));
  return line === undefined ? undefined : (JSON.parse(line.split(' ')[2]!) as { contact?: PeerContact }).contact;
}

interface Restart {
  readonly end?: DaemonEnd['kind'];
  readonly downMs?: number;
  readonly hello?: Partial<HostHello>;
  readonly meanwhile?: () => void;
  /** The run record shows that the crashed daemon ran until its end. */
  readonly notesAlive?: boolean;
}

/** Ends the daemon of node1 and starts another with the records that the first one wrote. */
function restart(pair: Pair, { end: kind = 'crash', downMs = 10, hello, meanwhile, notesAlive }: Restart = {}): Pair {
  if (kind === 'stop') pair.sendEvent('node1', { type: 'stopRequested' }).run(100);
  const { bootUs: beganUs } = nodeOf(pair);
  const atUs = pair.nowUs;
  pair.members.node1.alive = false;
  meanwhile?.();
  pair.run(downMs);
  pair.timeline.length = 0;
  const peerContact = lastContact(pair);
  const end = kind === 'crash' ? { kind, ...(notesAlive && { aliveUs: atUs }) } : { kind, atUs };
  const predecessor = { beganUs, end, followedUs: pair.nowUs };
  const left = { predecessor, ...(peerContact === undefined ? {} : { peerContact }) };
  return pair.restartDaemon(
    'node1',
    { lastBeatUs: kind === 'stop' ? 0 : atUs, ...hello },
    lastProof(pair, 'node1'),
    left,
  );
}

/** node2 sends nothing any more and keeps its power until a device cuts it. */
function hang(pair: Pair): Pair {
  let isOn = true;
  pair.members.node2.alive = false;
  pair.power = () => (isOn ? 'on' : 'off');
  pair.device = () => {
    isOn = false;
    return { kills: true, says: 'confirmed', afterMs: 20 };
  };
  return pair;
}

/** node1 has tried to fence its hung peer and has no answer yet. The device answers the next call. */
function whileFencing(): Pair {
  const pair = hang(pairWith());
  const { device } = pair;
  pair.device = () => ({ kills: false, says: 'never', afterMs: 0 });
  expect(fences(pair.run(500))).toHaveLength(1);
  pair.device = device;
  return pair;
}

function cutOffHealthyPeer(pair: Pair): void {
  pair.network = () => false;
  pair.device = () => ({ kills: false, says: 'failed', afterMs: 20 });
}

describe('a restarted daemon fences a hung peer', () => {
  it('if the previous daemon crashed before it noticed the silence', () => {
    expect(restart(hang(pairWith()).run(100)).run(600).operations).toEqual(fenceThenStart);
  });

  it('if the peer hangs while no daemon runs', () => {
    const pair = pairWith();
    expect(restart(pair, { meanwhile: () => hang(pair) }).run(600).operations).toEqual(fenceThenStart);
    expect(evidenceOf(pair, 'node1', 'web')).toMatchObject({ kind: 'peerFenced', peerGeneration: 100 });
  });

  it.each(['crash', 'restart', 'stop'] as const)('after a %s during the fence call', (end) => {
    const pair = restart(whileFencing(), { end }).run(600);
    expect(fences(pair)).toHaveLength(1);
    expect(pair.operations[0]).toContain('fence');
    expect(pair.states.split(' | ')[0]).toBe('running running');
    expect(hasLogged(pair, 'node1', 'fencing-resumed')).toBe(true);
  });

  it('if fencing was pending and the agent host has died too', () => {
    const pair = restart(whileFencing(), { downMs: 60_000, hello: { lastBeatUs: 0 } }).run(600);
    expect(fences(pair)).toHaveLength(1);
    expect(pair.states.split(' | ')[0]).toBe('running running');
  });

  it.each([
    [10, 1],
    [400, 0],
  ])('within the deadtime after both processes have died (%i ms: %i attempts)', (downMs, attempts) => {
    const pair = pairWith();
    restart(pair, { downMs, hello: { lastBeatUs: 0 }, notesAlive: true, meanwhile: () => hang(pair) });
    expect(fences(pair.run(600))).toHaveLength(attempts);
  });

  it.each([
    [0, 1],
    [200, 0],
  ])('only until the margin of a lost guardian (guardian_margin %i ms: %i attempts)', (guardianMarginMs, attempts) => {
    const pair = TwoNodes.settled({ fencing, guardianMarginMs });
    restart(pair, { downMs: 150, hello: { lastBeatUs: 0 }, notesAlive: true, meanwhile: () => hang(pair) });
    expect(fences(pair.run(600))).toHaveLength(attempts);
  });

  it('after several crashes in a row', () => {
    const pair = restart(restart(restart(hang(pairWith())).run(100)).run(100));
    expect(pair.run(600).operations).toEqual(fenceThenStart);
  });

  it('only after a deadtime of its own, during which it has quorum and reports the lost peer', () => {
    const pair = restart(whileFencing(), { end: 'stop' }).run(290);
    expect(pair.operations).toEqual([]);
    expect(quorumOf(nodeOf(pair)).isQuorate).toBe(true);
    expect(protectionOf(nodeOf(pair)).code).toBe('protection-peer-lost');
  });
});

describe('a restarted daemon does not fence', () => {
  it('if it hears the peer', () => {
    const pair = restart(pairWith()).run(5000);
    expect(pair.operations).toEqual([]);
    expect(nodeOf(pair).fencing.inherited).toBeUndefined();
  });

  it('if the device switched the peer off and its answer was lost with the daemon', () => {
    const pair = hang(TwoNodes.settled({ fencing, deadtimeMs: 1000 }));
    pair.device = () => ({ kills: true, says: 'never', afterMs: 20 });
    expect(fences(pair.run(1200))).toHaveLength(1);
    pair.power = () => 'off';
    expect(restart(pair).run(600).operations).toEqual(['node1 start web#0']);
  });

  it('if the peer had left', () => {
    const pair = pairWith().sendEvent('node2', { type: 'stopRequested' }).run(500);
    pair.power = () => 'on';
    expect(fences(restart(pair).run(10_000))).toEqual([]);
  });

  it('while the peer still addresses the previous daemon', () => {
    const pair = pairWith({ delayMs: 200 });
    cutOffHealthyPeer(pair);
    pair.network = (from) => from === 'node2';
    expect(fences(restart(pair).run(10_000)).filter((deed) => deed.startsWith('node1'))).toEqual([]);
  });

  it.each<[string, Restart]>([
    ['a stop', { end: 'stop' }],
    ['a crash that is longer ago than the deadtime', { downMs: 400 }],
    ['a crash at an unknown time', { hello: { lastBeatUs: 0 } }],
    ['a crash at which the guardian has acted', { hello: { guardianActed: true }, notesAlive: true }],
    ['a restart during which the guardian has acted', { end: 'restart', hello: { guardianActed: true } }],
    ['a crash at which a lost guardian may have acted', { downMs: 280, hello: { lastBeatUs: 0 }, notesAlive: true }],
  ])('after %s, because the peer may be the rightful owner by now', (_, how) => {
    const pair = pairWith();
    restart(pair, { ...how, meanwhile: () => cutOffHealthyPeer(pair) }).run(10_000);
    expect(pair.operations.filter((deed) => /^node1 (fence|start)/.test(deed))).toEqual([]);
  });

  it.each<[string, Restart]>([
    ['a stop that was no restart', { end: 'stop', downMs: 6000 }],
    ['a crash long ago', { downMs: 301_000 }],
  ])('after %s during the fence call, because an operator may have told the peer to take over', (_, how) => {
    expect(fences(restart(whileFencing(), how).run(10_000))).toEqual([]);
  });

  it('on a record that the previous daemon could not replace', () => {
    const pair = pairWith();
    const outdated = pair.records.filter((record) => record.includes('peer-contact.json'));
    restart(pair, { end: 'stop', meanwhile: () => cutOffHealthyPeer(pair) }).run(100);
    pair.records.push(...outdated);
    expect(fences(restart(pair).run(10_000)).filter((deed) => deed.startsWith('node1'))).toEqual([]);
  });
});

it('a daemon that has inherited nothing names the command that ends its wait behind a one-way link', () => {
  const pair = pairWith();
  cutOffHealthyPeer(pair);
  pair.network = (from) => from === 'node2';
  restart(pair, { hello: { lastBeatUs: 0 } }).restartDaemon('node2', { lastBeatUs: 0 });
  const node = nodeOf(pair.run(10_000));
  expect(waitOf(node, node.groups[0]!)).toEqual({
    reason: 'node2 does not hear this node',
    remedy: expect.stringContaining('"pairbeat confirm-off node2'),
  });
});

it('a live peer in a partition fences before the restarted daemon, even if it delays its own attempt', () => {
  const pair = pairWith({ delayMs: 500 });
  pair.device = () => ({ kills: true, says: 'confirmed', afterMs: 400 });
  pair.network = () => false;
  expect(fences(restart(pair).run(5000))).toEqual(['node2 fence node1 with ipmi']);
});

describe('a node that boots alone', () => {
  const slowToGiveUp = (): Pair => new TwoNodes({ fencing, initdeadMs: 120_000 });

  it('starts its resources without waiting for initdead if the device reports that the peer is off', () => {
    const pair = slowToGiveUp().boot('node1').run(400);
    expect(pair.states.split(' | ')[0]).toBe('running running');
    expect(fences(pair)).toEqual([]);
  });

  it('notices a peer that is switched off during the wait', () => {
    const pair = slowToGiveUp();
    pair.power = () => 'on';
    expect(pair.boot('node1').run(5000).operations).toEqual([]);
    pair.power = () => 'off';
    expect(pair.run(2000).states.split(' | ')[0]).toBe('running running');
  });

  it('listens first, so that a wrong OFF does not start what a running peer holds', () => {
    const pair = slowToGiveUp().boot('node2').run(400);
    pair.power = () => 'off';
    pair.network = () => false;
    pair.boot('node1').run(150);
    pair.network = () => true;
    expect([...pair.run(2000).ranTwice]).toEqual([]);
  });

  it('does not act on an OFF while the peer still addresses an earlier daemon', () => {
    const pair = TwoNodes.settled({ fencing, initdeadMs: 120_000 });
    cutOffHealthyPeer(pair);
    pair.network = (from) => from === 'node2';
    pair.power = () => 'off';
    expect([...pair.restartDaemon('node1').run(5000).ranTwice]).toEqual([]);
  });
});
