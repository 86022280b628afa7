/** Tests packets that are valid except in one respect. None of them may reach the node machine. */
import { describe, expect, it } from 'vitest';
import { nodeName } from '../../../../../src/core/base/types.ts';
import type { AuthenticationMethod } from '../../../../../src/core/config/configuration.ts';
import { encodePacket } from '../../../../../src/core/transport/auth/packet.ts';
import { type Message, messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { transportView } from '../../../../../src/core/transport/machine.ts';
import { arrive, digestOf, linkA, messageIn, ms, nodeEvents, Pair, recordedPair, started, uuids } from '../harness.ts';
import { hashes, keys } from '../support.ts';

/** Returns the next packet of node1, with its sequence number, without delivering it to node2. */
function nextOfNode1(message: Message): { readonly pair: Pair; readonly said: Message; readonly bytes: Uint8Array } {
  const pair = new Pair().start('node1', 'node2').run(ms(500));
  pair.network = () => [];
  pair.send('node1', message);
  const { bytes } = pair.recorded.at(-1)!;
  return { pair, said: messageIn(bytes), bytes };
}

function signed(message: Message, method: AuthenticationMethod, secret?: string): Uint8Array {
  const sealed = encodePacket(message, keys(method, secret), hashes, 'netstring');
  if (!sealed.ok) throw new Error(sealed.problem.code);
  return sealed.value;
}

describe('a shutdown message', () => {
  it('is delivered if the peer sent it', () => {
    const { pair, bytes } = nextOfNode1(messageOf('shutdone'));
    const effects = arrive(pair.members.node2.state, { link: linkA, bytes }, pair.nowUs);
    expect(nodeEvents(effects)).toMatchObject([{ type: 'message' }]);
  });

  it('from a sender without the key has no effect (S15)', () => {
    const { pair, said } = nextOfNode1(messageOf('shutdone'));
    const { state } = pair.members.node2;
    const before = digestOf(state);
    const effects = arrive(state, { link: linkA, bytes: signed(said, 'sha256', 'guessed') }, pair.nowUs);
    expect(nodeEvents(effects)).toEqual([]);
    expect(digestOf(state)).toBe(before);
    expect(transportView(state).counters['bad-mac']).toBe(1);
  });
});

it.each(['crc', 'md5', 'sha1', 'sha512'] as const)(
  'a packet with the right key index and secret, but signed with %s instead of sha256, has no effect (S15)',
  (method) => {
    const { pair, said } = nextOfNode1(messageOf('resource', { n: '1' }));
    const { state } = pair.members.node2;
    const before = digestOf(state);
    const effects = arrive(state, { link: linkA, bytes: signed(said, method) }, pair.nowUs);
    expect(nodeEvents(effects)).toEqual([]);
    expect(digestOf(state)).toBe(before);
    expect(transportView(state).counters['bad-mac']).toBe(1);
  },
);

it('a reinstalled peer with a new UUID is not displaced by a replay of its former identity (S16)', () => {
  const persistedPeers = [
    { node: nodeName('node1'), uuid: uuids.node1, generation: 100 },
    { node: nodeName('node1'), uuid: '33'.repeat(16), generation: 5 },
  ];
  const { recorded, nowUs } = recordedPair();
  const state = started('node2', { persistedPeers }, nowUs);
  const before = digestOf(state);
  const ofNode1 = recorded.filter(({ from }) => from === 'node1');
  for (const delivery of ofNode1) expect(nodeEvents(arrive(state, { ...delivery, link: linkA }, nowUs))).toEqual([]);
  expect(digestOf(state)).toBe(before);
  expect(transportView(state).counters['stale-generation']).toBe(ofNode1.length);
});
