/** When a device is suspected of watching another outlet. */
import { expect, it } from 'vitest';
import { noteOutlet, readWrongOutlet, wrongOutletOfPair } from '../../../../../src/core/node/fencing/wrong-outlet.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { after, attempting, type Change, delayed, leased, nodeWith, silent } from '../node-changes.ts';

const suspects = (power: 'on' | 'off', ...changes: Change[]) =>
  wrongOutletOfPair(after((state) => noteOutlet(state, 'ipmi', power), delayed, ...changes))?.device;

it('suspects a device that reports a live peer as off, until it reports ON', () => {
  expect(suspects('off')).toBe('ipmi');
  expect(suspects('on', { fencing: { wrongOutlets: new Set(['ipmi']) } })).toBeUndefined();
});

it.each<[string, Change]>([
  ['the peer is silent', silent],
  ['the pair has a witness', leased()],
  ['there is no delay', { settings: { fixedDelayMs: 0 } }],
  ['the peer is being fenced', attempting()],
  ['the device has reported ON before', { fencing: { reportedOn: new Set(['ipmi']) } }],
])('suspects nothing if %s', (_, change) => expect(suspects('off', change)).toBeUndefined());

it('suspects a device without a delay too, if the pair falls back on it or is about to', () => {
  expect(suspects('off', { settings: { fixedDelayMs: 0 }, state: { fallback: 'active' } })).toBe('ipmi');
  expect(suspects('off', leased(), { state: { fallback: 'pending' } })).toBe('ipmi');
});

it('reads the suspicion of the peer, and adds nothing to the state without one', () => {
  const read = (fields: Record<string, string>) =>
    after((state) => readWrongOutlet(state, messageOf('status', fields)));
  expect(wrongOutletOfPair(read({ pboutlet: 'pdu' }))).toEqual({ device: 'pdu', node: 'node2', other: 'node1' });
  expect(read({}).fencing).toStrictEqual(nodeWith().fencing);
});
