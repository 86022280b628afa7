import { expect, it } from 'vitest';
import type { TransportEffect } from '../../../../src/core/transport/effects.ts';
import { createTransport, step, type TransportState } from '../../../../src/core/transport/machine.ts';
import { linkA, ms, nodeEvents, optionsFor, started, typesOf, uuids } from './harness.ts';

const replaced = { uuids: [uuids.node2], port: 694 };
const packetsIn = (effects: readonly TransportEffect[]) =>
  effects.flatMap((effect) => (effect.type === 'transmit' ? effect : []));
const receive = (state: TransportState, bytes: Uint8Array): TransportEffect[] =>
  step(state, { type: 'datagram', nowUs: ms(1001), link: linkA, bytes, source: '10.0.0.9:40000' });

function boot(localUuid: string): { host: TransportState; keepalive: Uint8Array } {
  const host = createTransport(optionsFor('node2', { localUuid }));
  return { host, keepalive: packetsIn(step(host, { type: 'start', nowUs: ms(1000) }))[0]!.bytes };
}

it('never accepts a replaced host, even while no other peer is there', () => {
  const survivor = started('node1', { replaced });
  const effects = receive(survivor, boot(uuids.node2).keepalive);
  expect(effects.map(({ type }) => type)).toEqual(['log', 'transmit']);
  expect(survivor.peer).toEqual(started('node1').peer);
});

it('answers at the source and with fewer bytes, so that the replaced host starts nothing', () => {
  const { host, keepalive } = boot(uuids.node2);
  const [answer] = packetsIn(receive(started('node1', { replaced }), keepalive));
  expect(answer?.to).toBe('10.0.0.9:694');
  expect(answer!.bytes.length).toBeLessThan(keepalive.length);
  const effects = receive(host, answer!.bytes);
  expect(nodeEvents(effects)).toContainEqual(expect.objectContaining({ type: 'refusedHere', isDuplicate: true }));
  expect(effects.map(({ type }) => type)).not.toContain('persistPeerGeneration');
});

it('accepts the new host, on which a replay of the answer has no effect', () => {
  const survivor = started('node1', { replaced });
  const [answer] = packetsIn(receive(survivor, boot(uuids.node2).keepalive));
  const { keepalive } = boot('33'.repeat(16));
  expect(receive(survivor, keepalive).map(({ type }) => type)).toContain('persistPeerGeneration');
  const other = started('node2', { localUuid: '33'.repeat(16), entropy: 'another', generation: 101 });
  expect(typesOf(receive(other, answer!.bytes))).not.toContain('refusedHere');
});
