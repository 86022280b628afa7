/** What a lease message grants and promises, when one is sent, and what it states. */
import { expect, it } from 'vitest';
import { receiveLeaseMessage, sendLeaseMessage } from '../../../../src/core/lease/exchange.ts';
import {
  decodeLeaseMessage,
  encodeLeaseMessage,
  type LeaseFlag,
  type LeaseMessage,
} from '../../../../src/core/lease/message.ts';
import type { LeaseState, LeaseStep } from '../../../../src/core/lease/state.ts';
import { waitMsOf } from '../../../../src/core/lease/terms.ts';
import {
  type Change,
  ceded,
  holdsCession,
  message,
  nowUs,
  situation,
  stateless,
  terms,
  together,
  unreachable,
  vote,
  weakened,
} from './situation.ts';

const leaseUs = 1_500_000;
const waitMs = waitMsOf(terms);
const restartedPeer: Change = { facts: { peerGeneration: 2 } };

function received(more: Partial<LeaseMessage>, ...changes: Change[]): LeaseState {
  const step = situation({ exchange: { sentUs: nowUs } }, ...changes);
  receiveLeaseMessage(step, encodeLeaseMessage({ ...message, number: 2, ...more }));
  return step.state;
}

function sent(step: LeaseStep, askedReplies = 0, isNeeded = true): LeaseMessage | undefined {
  sendLeaseMessage(step, askedReplies, isNeeded);
  const effect = step.effects.pop();
  return effect?.type === 'send' ? decodeLeaseMessage(effect.message) : undefined;
}

it.each<[boolean, string, Partial<LeaseMessage>, Change]>([
  [true, 'echoes a request', {}, {}],
  [false, 'is malformed', { replies: 9 }, {}],
  [false, 'is a duplicate', { number: 1 }, {}],
  [true, "is a new daemon's first", { number: 1 }, restartedPeer],
  [false, 'echoes nothing', { echoUs: 0 }, {}],
  [false, 'echoes a request that was never sent', { echoUs: nowUs + 1 }, {}],
  [false, 'reaches a node without its watchdog', {}, weakened],
])('a message grants a lease (%s) if it %s', (grants, _why, more, change) => {
  expect(received(more, change).untilUs).toBe(grants ? nowUs + leaseUs : 0);
});

it("promises the wait of the peer's terms, and keeps a longer promise while that lasts", () => {
  const earlier = (us: number): Change => ({
    record: { promiseMs: 99_000 },
    state: { promisedUntilUs: nowUs + waitMs * 1000 + us },
  });
  expect(received({})).toMatchObject({ promisedUntilUs: nowUs + waitMs * 1000, record: { peerTerms: terms } });
  expect([0, 1].map((us) => received({}, earlier(us)).record.promiseMs)).toEqual([waitMs, 99_000]);
});

it('shortens a lease that would outlast the promise', () => {
  for (const [us, droppedUs] of [
    [0, 0],
    [1, nowUs],
  ] as const)
    expect(received({}, { state: { untilUs: nowUs + leaseUs + us } })).toMatchObject({
      untilUs: nowUs + leaseUs,
      witness: { droppedUs },
    });
});

it('applies longer terms only when the peer has stored them since they changed', () => {
  const deadtimeMs = (flags: LeaseFlag[], termsSinceUs: number): number | undefined =>
    received({ flags }, { exchange: { terms: { ...terms, deadtimeMs: 2000 }, termsSinceUs } }).record.bound?.deadtimeMs;
  expect([deadtimeMs(['stored'], 0), deadtimeMs([], 0), deadtimeMs(['stored'], nowUs)]).toEqual([2000, 1000, 1000]);
});

it.each([
  ['node1', 250_000],
  ['node3', 375_000],
])('%s begins an exchange with node2 every %i us', (self, us) => {
  const step = situation(together, { facts: { self } });
  expect([sent(step)?.replies, step.state.deadlineUs]).toEqual([2, nowUs + us]);
  step.state.nowUs += us - 1;
  expect(sent(step)).toBeUndefined();
  step.state.nowUs += 1;
  expect(sent(step)?.replies).toBe(2);
});

it('begins a new exchange with a reply only if its statement has changed', () => {
  const step = situation(together, { exchange: { sentUs: nowUs } });
  expect([sent(step, 2)?.replies, sent(step, 2)?.replies]).toEqual([2, 1]);
  step.state.nowUs += leaseUs;
  expect(sent(step, 2)?.replies).toBe(1);
});

it('only replies if it needs no lease, and sends nothing to an absent peer', () => {
  const step = situation(together);
  expect([sent(step, 0, false), sent(step, 1, false)?.replies, step.state.deadlineUs]).toEqual([
    undefined,
    0,
    undefined,
  ]);
  expect(sent(situation(), 1)).toBeUndefined();
});

it("echoes only a request of the peer's current daemon", () => {
  expect([{}, restartedPeer].map((change) => sent(situation(together, change))?.echoUs)).toEqual([nowUs, 0]);
});

const promised: Change = { record: { promiseMs: waitMs } };
const claiming: Change = { witness: { last: { request: 'claim', askedUs: 0 }, holder: 'peer' } };
const lifetimes: Change = { exchange: { terms: { ...terms, enforcement: { kind: 'lifetime' } } } };

it.each<[LeaseFlag[], string, Change[]]>([
  [[], 'its promise is not on disk', []],
  [['stored'], 'it is', [promised]],
  [
    [],
    'the disk has other terms',
    [promised, { state: { record: { ...situation().state.record, peerTerms: { ...terms, witness: 'x' } } } }],
  ],
  [['votes'], 'it has the vote', [vote()]],
  [['claims', 'outvoted'], 'its claim has lost', [claiming]],
  [[], 'that witness keeps no state', [claiming, stateless]],
  [[], 'it only polls', [{ witness: { last: { request: 'check', askedUs: 0 } } }]],
  [['cedes'], 'it offers its vote', [ceded, { state: { cession: { isOffered: true, sinceUs: 0 } } }]],
  [['holdsCession'], "it holds the peer's", [holdsCession]],
  [['noWitness'], 'the witness is unreachable', [unreachable]],
  [['noWait'], 'it would not wait for its fence devices', [{ facts: { skipsDeviceWait: true } }]],
  [['unmanaged'], 'it runs unmanaged resources', [{ facts: { servesUnmanaged: true } }]],
  [['noWatchdog'], 'lifetimes hide a missing watchdog', [lifetimes, weakened]],
  [[], 'lifetimes hide nothing', [lifetimes]],
  [[], 'it promises no lifetimes', [weakened]],
])('states %j if %s', (flags, _why, changes) => {
  expect(sent(situation(together, ...changes))?.flags.toSorted()).toEqual(flags);
});
