/** Asks each rule of the fallback on the fence devices about one situation. */
import { expect, it } from 'vitest';
import type { DeviceFitness } from '../../../../src/core/lease/events.ts';
import { canFallBack, fallbackFlags, fallbackStage, settleFallback } from '../../../../src/core/lease/fallback.ts';
import type { HostEnforcement } from '../../../../src/core/lease/host-lease.ts';
import type { LeaseFlag } from '../../../../src/core/lease/message.ts';
import type { LeaseStep, WitnessState } from '../../../../src/core/lease/state.ts';
import { type Change, logged, message, nowUs, situation, source, together, unbound, unreachable } from './situation.ts';

const devices = (are: DeviceFitness): Change => ({ facts: { devices: are } });
const peer = (flags: LeaseFlag[], atUs = nowUs): Change => ({
  exchange: { received: { ...message, flags, generation: 1, atUs } },
});
const outage = (more: Partial<WitnessState['outage']>): Change => ({
  witness: { outage: { sinceUs: 0, isLong: false, usableSinceUs: undefined, ...more } },
});
const host = (more: Partial<HostEnforcement>): Change => ({
  state: { host: { kind: 'reported', lease: undefined, enforcement: { limitsAddresses: false, ...more } } },
});
const answered = (holder: WitnessState['holder']): Change => ({
  witness: { holder, last: { request: 'check', askedUs: 0 } },
});
const away = outage({ isLong: true });
const armed = host({ watchdogMs: 1000 });
const decided: Change = { record: { awayWitness: 'w' } };
const free: Change = { record: { awayWitness: 'w', bound: undefined } };
const removed: Change = { facts: { witness: undefined } };
const apart: Change = { facts: { peerIs: 'absent' }, exchange: { grantedUs: 0 } };

const pair = (...changes: Change[]): LeaseStep =>
  situation(together, devices('working'), peer(['hasDevice']), ...changes);

function settled(...changes: Change[]): LeaseStep {
  const step = pair(...changes);
  settleFallback(step);
  return step;
}

it('falls back when the witness is away, and returns with the cause', () => {
  expect(settled(away).state.record.awayWitness).toBe('w');
  expect(settled(free).effects).toMatchObject([{ message: { fields: { cause: 'witness' } } }]);
  expect(settled(free, away, devices('failing')).effects).toMatchObject([
    { message: { fields: { cause: 'devices' } } },
  ]);
});

it.each<[string, Change[]]>([
  ['the witness works', []],
  ['there is no witness', [removed]],
  ['the last message is from an earlier step', [away, peer(['hasDevice'], nowUs - 1)]],
  ['the peer grants no lease', [away, apart]],
  ['this node is leaving', [away, { facts: { isLeaving: true } }]],
  ['the peer is leaving', [away, { facts: { isPeerLeaving: true } }]],
  ['it is not bound yet', [away, unbound]],
  ['it has decided already', [away, decided]],
  ['the peer has no device', [away, peer([])]],
  ['no device works', [away, devices('failing')]],
])('decides nothing if %s', (_why, changes) => {
  const step = settled(...changes);
  expect([logged(step), step.state.record]).toEqual([[], pair(...changes).state.record]);
});

it.each<[boolean, string, Change[]]>([
  [true, 'the agent host has left the lease', [free, host({})]],
  [false, 'it still reports the watchdog', [free, armed]],
  [false, 'it still reports lifetimes', [free, host({ limitsAddresses: true })]],
  [true, 'the node was never free', [decided, armed]],
  [true, 'the witness is removed', [free, removed]],
  [false, 'it is removed before the agent host has left the lease', [free, removed, armed]],
])('ends the fallback (%s) if %s', (ends, _why, changes) => {
  expect(settled(...changes).state.record.awayWitness).toBe(ends ? undefined : 'w');
});

const failingFor = (us: number): Change[] => [unreachable, outage({ sinceUs: nowUs - us })];
const usableFor = (us: number): Change => ({
  witness: {
    ...outage({ isLong: true, usableSinceUs: nowUs - us }).witness,
    holder: 'nobody',
    last: { request: 'check', askedUs: nowUs },
  },
});

it.each<[boolean | undefined, string, Change[]]>([
  [undefined, 'the witness has not failed', []],
  [false, 'it has just failed', [unreachable]],
  [true, 'it has failed for 5 s', [answered('nobody'), ...failingFor(5e6)]],
  [false, 'a new daemon has had no answer for less than 30 s', failingFor(30e6 - 1)],
  [true, 'a new daemon has had no answer for 30 s', failingFor(30e6)],
  [true, 'it has had none for 5 s, and its peer has none either', [...failingFor(5e6), peer(['noWitness'])]],
  [false, 'the peer was away too', [unreachable, outage({}), apart]],
  [false, 'it answers again', [outage({})]],
  [true, 'it has been usable for less than 10 s', [usableFor(10e6 - 1)]],
  [undefined, 'it has been usable for 10 s', [usableFor(10e6)]],
  [true, 'its last answer is older than that', [usableFor(10e6), answered('nobody')]],
  [true, 'a request then fails', [usableFor(10e6), { witness: { failures: 1 } }]],
  [true, 'the vote is not free', [usableFor(10e6), { witness: { holder: 'peer' } }]],
  [true, 'its source is not agreed', [usableFor(10e6), source('proposed')]],
])('an outage is long (%s) if %s', (isLong, _why, changes) => {
  expect(settled(...changes).state.witness.outage?.isLong).toBe(isLong);
});

it('counts an outage from the first failure', () => {
  expect(settled(unreachable).state.witness.outage?.sinceUs).toBe(nowUs);
});

it('assumes that devices which are not probed yet change nothing', () => {
  expect(fallbackFlags(pair(devices('unknown')))).toEqual([]);
  expect(fallbackFlags(pair(devices('unknown'), free))).toEqual(['free', 'hasDevice', 'deviceWorks']);
});

it('can fall back only with its peer, a common witness and devices', () => {
  expect([{}, apart, removed, devices('unfit')].map((change) => canFallBack(pair(change)))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

it.each<[string | undefined, string, Change[]]>([
  [undefined, 'the witness works', []],
  ['pending', 'this node has lost it', [unreachable]],
  ['pending', 'the peer has lost it', [peer(['hasDevice', 'noWitness'])]],
  [undefined, 'the devices cannot replace it', [unreachable, devices('unfit')]],
  [undefined, 'the node was never bound', [unreachable, unbound]],
  ['changing', 'the node has decided', [decided]],
  [undefined, 'the witness is then removed', [decided, removed]],
  ['changing', 'the peer has no terms', [{ record: { peerTerms: undefined } }]],
  [undefined, 'no fallback can be the reason for that', [{ record: { peerTerms: undefined } }, devices('unfit')]],
  ['changing', 'only this node is free', [free]],
  ['active', 'both are free', [free, peer(['free'])]],
  ['active', 'it is free and the peer is lost', [free, apart, answered('nobody')]],
  ['deferring', 'the witness then names the peer', [free, apart, answered('peer')]],
  ['deferring', 'the witness has not been asked', [free, apart]],
  [
    'active',
    'the witness keeps no state',
    [free, apart, { facts: { witness: { ...pair().facts.witness!, keepsState: false } } }],
  ],
  [undefined, 'a bound node is outvoted', [apart, answered('peer')]],
])('the stage is %s if %s', (stage, _why, changes) => {
  expect(fallbackStage(pair(...changes))).toBe(stage);
});
