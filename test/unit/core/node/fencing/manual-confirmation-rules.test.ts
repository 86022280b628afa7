/** The answers to `confirm-off`, one situation at a time. */
import { expect, it } from 'vitest';
import type { FencePower } from '../../../../../src/core/node/fencing/settings.ts';
import { confirmPeerOff, settleFencing } from '../../../../../src/core/node/fencing/workflow.ts';
import {
  after,
  attempting,
  byOperator,
  byWatchdog,
  type Change,
  confirming,
  departed,
  effectsOf,
  insisting,
  later,
  leased,
  leaving,
  leftDbRunning,
  nowUs,
  proven,
  replies,
  silent,
  stalePeer,
  twoDevices,
  waiting,
} from '../node-changes.ts';

const forced = (...changes: Change[]) =>
  replies(after((state) => confirmPeerOff(state, { node: 'node2', force: 'seen' }, 2, 'root'), ...changes));
const settled = (...changes: Change[]) => after(settleFencing, silent, ...changes);
const answers = (powers: Record<string, FencePower>) => confirming({ answers: new Map(Object.entries(powers)) });

it.each<[string, string, Change[]]>([
  ['confirm-off-being-checked', 'another confirmation is open', [silent, confirming()]],
  ['confirm-off-peer-is-there', 'a fenced peer is still heard', [proven()]],
  ['confirm-off-peer-is-there', 'packets of the peer are rejected', [silent, stalePeer]],
  ['not-a-member', 'this node is leaving', [silent, leaving]],
  ['confirm-off-not-needed', 'the peer has shut down', [departed]],
  ['ok', 'the peer has left a resource running', [departed, leftDbRunning]],
  ['confirm-off-not-needed', 'it is repeated in a pair with a witness', [silent, leased(), proven(byOperator)]],
])('answers %s if %s', (reply, _, changes) => expect(forced(...changes)).toEqual([reply]));

it('refuses an open confirmation when the peer returns', () => {
  expect(replies(after(settleFencing, confirming()))).toEqual(['confirm-off-peer-is-there']);
});

it('asks the devices only when a running attempt has timed out', () => {
  const queries = (us: number) => effectsOf(settled(confirming(), attempting(), later(us)), 'probeFenceDevice').length;
  expect([queries(0), queries(1)]).toEqual([0, 1]);
});

it('waits for the second device until the limit, unless the first reports OFF', () => {
  expect(replies(settled(twoDevices, answers({ ipmi: 'unknown' })))).toEqual([]);
  expect(replies(settled(twoDevices, answers({ ipmi: 'unknown' }), later(1)))).toEqual(['ok']);
  expect(replies(settled(twoDevices, answers({ ipmi: 'off' })))).toEqual(['ok']);
});

it('accepts if one device reports OFF and another ON', () => {
  expect(replies(settled(twoDevices, answers({ ipmi: 'on', pdu: 'off' })))).toEqual(['ok']);
});

it('takes a repetition within five minutes as insisting, and continues the running request', () => {
  const repeated = (us: number) =>
    settled(answers({ ipmi: 'on' }), waiting(3), { fencing: { contradictedUs: nowUs - us } });
  expect(repeated(300_000_000).fencing).toMatchObject({ attempts: 4, confirmation: { attemptsBeforeInsisting: 3 } });
  expect(replies(repeated(300_000_001))).toEqual(['confirm-off-device-says-on']);
});

it('reports a failure after insisting only when every device has been tried', () => {
  expect(replies(settled(twoDevices, insisting, waiting(1)))).toEqual([]);
  expect(replies(settled(twoDevices, insisting, waiting(2)))).toEqual(['confirm-off-not-switched-off']);
});

it('replaces the proof of a witness, unless a device reports ON', () => {
  expect(forced(silent, leased(), proven(byWatchdog))).toEqual(['ok']);
  expect(replies(settled(leased(), proven(byWatchdog), answers({ ipmi: 'on' })))).toEqual([
    'confirm-off-peer-has-power',
  ]);
});

it('awaits the attempt after insisting, and counts only a device as a success', () => {
  expect(replies(settled(insisting, attempting()))).toEqual([]);
  expect(replies(settled(insisting, leased(), proven()))).toEqual(['ok']);
  expect(replies(settled(insisting, leased(), proven(byWatchdog)))).toEqual(['confirm-off-not-switched-off']);
});
