import { describe, expect, it } from 'vitest';
import { encodePacket } from '../../../../../src/core/transport/auth/packet.ts';
import { guardianCapability, guardianReport } from '../../../../../src/core/transport/liveness/guardian-report.ts';
import type { GuardianHold, GuardianIdentity } from '../../../../../src/core/transport/liveness/guardian-state.ts';
import { linkA, ms, Pair } from '../harness.ts';
import { hashes, keys } from '../support.ts';

/** Returns a connected pair that reads guardian reports. */
function connected(): Pair {
  return new Pair({ capabilities: [guardianCapability] }).start('node1', 'node2').run(ms(500));
}

function voiceOf(pair: Pair, name: 'node1' | 'node2' = 'node1'): GuardianIdentity {
  const voices = pair.members[name].effects.flatMap((effect) =>
    effect.type === 'guardianIdentity' ? [effect.identity] : [],
  );
  return voices.at(-1)!;
}

/** Delivers a report of node1's guardian to node2. */
function deliverReport(pair: Pair, identity: GuardianIdentity, number: number, holds: readonly GuardianHold[] = []) {
  const word = guardianReport(identity, holds, { number, wallSeconds: 1 });
  const packet = encodePacket(word, keys('sha256'), hashes, 'netstring');
  if (!packet.ok) throw new Error(packet.problem.code);
  const effects = pair.arrive('node2', { from: 'node1', link: linkA, bytes: packet.value });
  return effects.flatMap((effect) => (effect.type === 'toNode' ? [effect.event] : []));
}

const stopping: GuardianHold = { letter: 'p', key: 'db' };

describe('the identity given to the guardian', () => {
  it('names the peer once that reads guardian reports, and a new incarnation after a rejoin', () => {
    const pair = connected();
    const before = voiceOf(pair);
    expect(before.listener).toEqual({ node: 'node2', generation: 100 });
    pair.give('node1', { type: 'rejoin', nowUs: pair.nowUs, generation: 101 });
    expect(voiceOf(pair).incarnation).not.toBe(before.incarnation);
    const silent = new Pair({ capabilities: [] }).start('node1', 'node2').run(ms(500));
    expect(voiceOf(silent).listener).toBeUndefined();
  });

  it('limits the size of datagrams only for a listener that reads parts', () => {
    const pair = new Pair({ capabilities: [guardianCapability, 'parts'] }).start('node1', 'node2').run(ms(500));
    expect([voiceOf(pair).datagramBytes, voiceOf(connected()).datagramBytes]).toEqual([1232, undefined]);
  });

  it('is given again after a key change', () => {
    const pair = connected();
    const authentication = keys('sha512', 'another');
    expect(pair.give('node1', { type: 'keysChanged', authentication }).map(({ type }) => type)).toEqual([
      'guardianIdentity',
    ]);
  });
});

describe('a guardian report', () => {
  it('ends the incarnation that it names: the peer is silent at once, and its packets are rejected', () => {
    const pair = connected();
    const events = deliverReport(pair, voiceOf(pair), 1, [stopping]);
    expect(events[0]).toMatchObject({ type: 'guardianReport', certain: true, holds: [stopping] });
    expect(events.at(-1)?.type).toBe('peerSilent');
    const heard = pair.heard('node2', 'peerHeard').length;
    pair.run(ms(1000));
    expect(pair.heard('node2', 'peerHeard')).toHaveLength(heard);
    expect(deliverReport(pair, voiceOf(pair), 2).map(({ type }) => type)).toEqual(['guardianReport']);
  });

  it('counts once, and an older one not after a newer one', () => {
    const pair = connected();
    deliverReport(pair, voiceOf(pair), 5);
    expect([deliverReport(pair, voiceOf(pair), 5), deliverReport(pair, voiceOf(pair), 4, [stopping])]).toEqual([
      [],
      [],
    ]);
  });

  it('is rejected if it names another incarnation of the same generation', () => {
    const pair = connected();
    expect(deliverReport(pair, { ...voiceOf(pair), incarnation: 'f'.repeat(32) }, 1)).toEqual([]);
  });

  it('is void once a newer incarnation was accepted', () => {
    const pair = connected();
    const identity = voiceOf(pair);
    pair.give('node1', { type: 'rejoin', nowUs: pair.nowUs, generation: 101 });
    pair.run(ms(500));
    expect(deliverReport(pair, identity, 1)).toEqual([]);
  });

  it('for an earlier incarnation of the receiver makes it wait once, and permits nothing', () => {
    const pair = connected();
    const identity = voiceOf(pair);
    pair.pause('node1');
    pair.give('node2', { type: 'rejoin', nowUs: pair.nowUs, generation: 101 });
    expect(deliverReport(pair, identity, 1)).toEqual([]);
    expect(deliverReport(pair, identity, 2, [stopping])).toMatchObject([{ type: 'guardianReport', certain: false }]);
    expect(deliverReport(pair, identity, 2, [stopping])).toEqual([]);
  });
});
