/** What a vote permits, one situation at a time. */
import { expect, it } from 'vitest';
import {
  addressRestriction,
  extendLeaseAlone,
  peerEndedBy,
  takeoverAbility,
} from '../../../../src/core/lease/takeover.ts';
import { waitMsOf } from '../../../../src/core/lease/terms.ts';
import {
  type Change,
  ceded,
  confirmedOff,
  fenced,
  holdsCession,
  leased,
  nowUs,
  situation,
  source,
  stateless,
  terms,
  unbound,
  unreachable,
  vote,
  weakened,
} from './situation.ts';

const ended = (...changes: Change[]) => peerEndedBy(situation(...changes));
const promised: Change = { state: { promisedUntilUs: nowUs + 1 } };
const otherWitness: Change = { record: { peerTerms: { ...terms, witness: 'other' } } };

it.each([vote({ sinceUs: nowUs }), holdsCession])("the peer's resources end with this node's promise: %j", (right) => {
  expect(ended(right, { state: { promisedUntilUs: nowUs } })).toBe('watchdog');
  for (const obstacle of [promised, ceded, { record: { peerTerms: undefined } }])
    expect(ended(right, obstacle)).toBeUndefined();
});

it('they do not end without a vote of the witness that the peer uses', () => {
  expect([ended(), ended(vote(), otherWitness)]).toEqual([undefined, undefined]);
});

it("a contested vote needs the whole wait and, unless it lasts, a confirmation after the peer's last lease", () => {
  const sinceUs = nowUs - waitMsOf(terms) * 1000;
  const contested = { isContested: true, sinceUs };
  expect(ended(vote(contested))).toBe('watchdog');
  expect(ended(vote({ ...contested, sinceUs: sinceUs + 1 }))).toBeUndefined();
  expect(ended(vote({ ...contested, isLasting: false, confirmedUs: sinceUs + 1_515_000 }))).toBe('watchdog');
  expect(ended(vote({ ...contested, isLasting: false, confirmedUs: sinceUs + 1_514_999 }))).toBeUndefined();
});

it.each([
  [true, 'lifetime'],
  [false, 'none'],
])('if "all resources are addresses" is %s, address lifetimes count as %s', (areAllAddresses, expected) => {
  const facts = { resources: { areAllAddresses, unmanaged: [], isKnownToPeer: true } };
  expect(ended(vote(), { facts, record: { peerTerms: { ...terms, enforcement: { kind: 'lifetime' } } } })).toBe(
    expected,
  );
});

const confirmed = vote({ isLasting: false, confirmedUs: nowUs - 500_000 });
it.each<[string, number, Change[]]>([
  ['no vote', 1, [leased]],
  ['a confirmed vote', 1_000_000, [confirmed, leased, promised]],
  ['a weakened watchdog', 1, [confirmed, leased, weakened]],
  ['no lease and a peer that may run', 0, [confirmed, promised]],
  ['no lease and a fenced peer', 1_000_000, [confirmed, promised, fenced]],
  ['a lasting vote', 1_500_000, [vote()]],
  ["the peer's vote", 1_500_000, [holdsCession]],
  ["an operator's confirmation", 1_500_000, [confirmedOff]],
  ['a renewal that is due', 1_500_000, [vote(), { state: { untilUs: nowUs + 1_250_000 } }]],
  ['a renewal that is not due', 1_250_001, [vote(), { state: { untilUs: nowUs + 1_250_001 } }]],
])('with %s, the lease of a lone node lasts another %i µs', (_, expected, changes) => {
  const step = situation(...changes);
  extendLeaseAlone(step);
  expect(Math.max(0, step.state.untilUs - nowUs)).toBe(expected);
});

it.each<[string, Change[]]>([
  ['unbound', [otherWitness]],
  ['unbound', [unbound]],
  ['ceded', [ceded]],
  ['watchdog', [vote(), unreachable]],
  ['weakened', [stateless, weakened]],
  ['unreachable', [unreachable]],
  ['unasked', [{ witness: { holder: undefined } }]],
  ['outvoted', [{ witness: { holder: 'peer' } }]],
  ['unrecorded', [source('agreed'), { witness: { holder: 'unrecorded' } }]],
  ['unconfirmed', [source('proposed')]],
  ['unconfirmed', [source('agreed'), { witness: { observed: { id: 'b', conflicts: 0 } } }]],
  ['watchdog', [source('agreed'), { witness: { observed: { id: 'a', conflicts: 0 } } }]],
])('the ability to take over is %s with %j', (expected, changes) => {
  expect(takeoverAbility(situation({ witness: { holder: 'nobody' } }, ...changes))).toBe(expected);
});

it('calls the promise to run only addresses overdue when a service has waited for a whole lease', () => {
  const bound = { witness: 'w', deadtimeMs: 1000, reliedOn: { watchdogMs: 0, limitsAddresses: true } };
  const restriction = (areAllAddresses: boolean, ageUs: number, change: Change) =>
    addressRestriction(
      situation(change, {
        record: { bound },
        exchange: { termsSinceUs: nowUs - ageUs },
        facts: { resources: { areAllAddresses, unmanaged: [], isKnownToPeer: true } },
      }),
    );
  expect(restriction(false, 1_500_000, leased)).toBe('overdue');
  expect(restriction(false, 1_499_999, leased)).toBe('promised');
  expect(restriction(true, 1_500_000, leased)).toBe('promised');
  expect(restriction(false, 1_500_000, {})).toBe('promised');
});

it('is not restricted to addresses if the peer relies on a watchdog, or this node has a lasting vote', () => {
  const bound = { witness: 'w', deadtimeMs: 1000, reliedOn: { watchdogMs: 0, limitsAddresses: true } };
  expect(addressRestriction(situation())).toBeUndefined();
  expect(addressRestriction(situation({ record: { bound } }, vote()))).toBeUndefined();
});
