/** Asks each rule about the enforcement on which the peer may rely about one situation. */
import { expect, it } from 'vitest';
import type { HostEnforcement } from '../../../../src/core/lease/host-lease.ts';
import { emptyRecord } from '../../../../src/core/lease/record.ts';
import {
  alsoRelyingOn,
  isWatchdogWeakened,
  noReliance,
  pairLacksWatchdog,
  promisedResetMs,
  withInheritedReliance,
} from '../../../../src/core/lease/reliance.ts';
import { type Change, peerFlag, situation, terms, unbound, weakened } from './situation.ts';

const watchdog = (more: Partial<HostEnforcement>): Change => ({
  state: { host: { kind: 'reported', lease: undefined, enforcement: { limitsAddresses: false, ...more } } },
});
const unenforcedPeer: Change = { record: { peerTerms: { ...terms, enforcement: { kind: 'none' } } } };

it('keeps the strictest enforcement that was announced', () => {
  const strict = { limitsAddresses: true, watchdogMs: 1000 };
  expect(alsoRelyingOn(noReliance, { kind: 'none' })).toEqual(noReliance);
  expect(alsoRelyingOn(noReliance, { kind: 'lifetime' })).toEqual({ limitsAddresses: true });
  expect(alsoRelyingOn(strict, { kind: 'none' })).toEqual(strict);
  expect(alsoRelyingOn(strict, { kind: 'watchdog', timeoutMs: 2000 })).toEqual(strict);
});

it("merges the previous daemon's order into the record of a bound node", () => {
  const { record } = situation().state;
  expect(withInheritedReliance(emptyRecord, noReliance)).toBe(emptyRecord);
  expect(withInheritedReliance(record, undefined)).toBe(record);
  expect(withInheritedReliance(record, noReliance)).toEqual(record);
  expect(withInheritedReliance(record, { limitsAddresses: true }).bound?.reliedOn).toEqual({
    limitsAddresses: true,
    watchdogMs: 1000,
  });
});

it.each<[boolean, string, Change[]]>([
  [true, 'is missing', [weakened]],
  [true, 'is slower than promised', [watchdog({ watchdogMs: 1001 })]],
  [false, 'is still armed as promised', [watchdog({ watchdogMs: 2000, armedMs: 1000 })]],
  [false, 'was not promised', [weakened, unbound]],
  [false, 'is not reported yet', []],
])('the watchdog is weakened (%s) if it %s', (isWeakened, _why, changes) => {
  expect(isWatchdogWeakened(situation(...changes).state)).toBe(isWeakened);
});

it('gives the shorter of the reset times that are known', () => {
  const cases = [[], [watchdog({ watchdogMs: 500 })], [unenforcedPeer]];
  expect(cases.map((changes) => promisedResetMs(situation(...changes).state))).toEqual([1000, 500, undefined]);
});

it.each<[boolean, string, Change[]]>([
  [true, 'this node has none', [weakened]],
  [true, 'the peer enforces nothing', [unenforcedPeer]],
  [true, 'the peer reports that it has none', [peerFlag('noWatchdog')]],
  [false, 'both have one', [watchdog({ watchdogMs: 1000 })]],
  [false, 'the agent host has not reported yet', []],
  [false, 'it needs no lease', [weakened, unbound]],
])('the pair lacks a watchdog (%s) if %s', (lacks, _why, changes) => {
  expect(pairLacksWatchdog(situation(...changes).state)).toBe(lacks);
});
