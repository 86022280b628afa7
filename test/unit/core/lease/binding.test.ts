/** When a node is bound to a lease, which terms it announces, and which it keeps to. */
import { expect, it } from 'vitest';
import type { Enforcement } from '../../../../src/core/config/runtime/lease-timing.ts';
import { settleBinding, termsAgreed } from '../../../../src/core/lease/binding.ts';
import type { Reliance } from '../../../../src/core/lease/host-lease.ts';
import { emptyRecord } from '../../../../src/core/lease/record.ts';
import type { LeaseState } from '../../../../src/core/lease/state.ts';
import {
  type Change,
  confirmedOff,
  fenced,
  holdsCession,
  nowUs,
  situation,
  terms,
  together,
  unbound,
  weakened,
} from './situation.ts';

const removed: Change = { facts: { witness: undefined } };
const host = (watchdogMs: number, limitsAddresses = false): Change => ({
  state: { host: { kind: 'reported', lease: undefined, enforcement: { watchdogMs, limitsAddresses } } },
});
const addresses = (areAllAddresses: boolean): Change => ({
  facts: { resources: { areAllAddresses, unmanaged: [], isKnownToPeer: true } },
});
const stored = (reliedOn?: Reliance): Change => ({
  record: { bound: { witness: 'w', deadtimeMs: 1000, ...(reliedOn && { reliedOn }) } },
});
const both = stored({ limitsAddresses: true, watchdogMs: 1000 });

function settled(...changes: Change[]): LeaseState {
  const step = situation(host(1000), ...changes);
  settleBinding(step);
  return step.state;
}

it.each<[boolean, string, Change[]]>([
  [true, 'it hears a peer with the same witness', [unbound, together]],
  [false, 'that peer is absent', [unbound]],
  [false, 'the peer has another witness', [unbound, together, { received: { witness: 'other' } }]],
  [false, "the peer's release has no leases", [{ facts: { peerIs: 'older' } }]],
  [true, 'the witness is removed, and the peer only fenced', [removed, fenced]],
  [false, 'the witness is removed, and the peer confirmed off', [removed, confirmedOff]],
  [false, 'the witness is removed, and an absent peer has ceded', [removed, holdsCession]],
  [true, 'that peer is up', [removed, holdsCession, together]],
  [true, 'the witness stays', [confirmedOff]],
])('a node is bound (%s) if %s', (isBound, _why, changes) => {
  expect(settled(...changes).record.bound !== undefined).toBe(isBound);
});

it('takes only its first lease without a grant', () => {
  expect([settled(unbound, together).untilUs, settled(together).untilUs]).toEqual([nowUs + 1_500_000, 0]);
});

it.each<[Enforcement | undefined, string, Change[]]>([
  [undefined, 'its witness is removed', [removed]],
  [undefined, 'its binding is not on disk yet', [unbound, together]],
  [undefined, 'only its disk still has the binding', [{ state: { record: emptyRecord } }]],
  [{ kind: 'none' }, 'the agent host has not reported', [{ state: { host: { kind: 'ordered', lease: undefined } } }]],
  [{ kind: 'none' }, 'it has no watchdog', [weakened]],
  [terms.enforcement, 'a faster watchdog is not on disk yet', [host(500), both]],
  [terms.enforcement, 'the lifetimes are not on disk yet', [host(1000, true), addresses(true)]],
  [{ kind: 'lifetime' }, 'they are', [host(1000, true), addresses(true), both]],
  [terms.enforcement, 'it has a service', [host(1000, true), addresses(false), both]],
  [terms.enforcement, 'the agent host sets no lifetimes', [addresses(true), both]],
  [terms.enforcement, 'release 1.0.0 wrote the record', [stored()]],
])('announces %j if %s', (enforcement, _why, changes) => {
  expect(settled(...changes).exchange.terms?.enforcement).toEqual(enforcement);
});

it('keeps to stricter terms once the peer can hear them', () => {
  const cases = [[together], [], [together, stored()]];
  expect(cases.map((changes) => settled(host(500), ...changes).record.bound?.reliedOn?.watchdogMs)).toEqual([
    500,
    1000,
    undefined,
  ]);
});

it('notes when its terms change, and doubts the witness only if that has changed', () => {
  const other: Change = { facts: { witness: { id: 'x', keepsState: true } }, received: { witness: 'x' } };
  const states = [settled(), settled(weakened), settled(other)];
  expect(states.map(({ exchange, record }) => [exchange.termsSinceUs, record.bound?.witness])).toEqual([
    [0, 'w'],
    [nowUs, 'w'],
    [nowUs, ''],
  ]);
});

it.each<[string, Change[], boolean | undefined]>([
  ['drops the former enforcement', [host(1000), addresses(false)], false],
  ['keeps it until the agent host has reported', [addresses(false)], true],
  ['keeps it until the resources are known', [host(1000)], true],
  ['stays bound if it only has no terms yet', [{ exchange: { terms: undefined } }], true],
  ['is free if it has no terms and no witness', [{ exchange: { terms: undefined } }, removed], undefined],
])('a node whose terms the peer has stored %s', (_what, changes, limitsAddresses) => {
  const step = situation(both, ...changes);
  termsAgreed(step);
  expect(step.state.record.bound?.reliedOn?.limitsAddresses).toBe(limitsAddresses);
});
