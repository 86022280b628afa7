/** Asks each rule of abstention about one situation. */
import { expect, it } from 'vitest';
import { mayReleaseAlone, settleAbstention } from '../../../../src/core/lease/abstention.ts';
import type { Obstacle, ServiceFacts } from '../../../../src/core/lease/events.ts';
import type { LeaseStep, WitnessState } from '../../../../src/core/lease/state.ts';
import {
  type Change,
  confirmedOff,
  fenced,
  holdsCession,
  leased,
  logged,
  nowUs,
  situation,
  together,
  vote,
} from './situation.ts';

const service = (more: Partial<ServiceFacts>): Change => ({
  facts: { service: { ...situation().facts.service, ...more } },
});
const unable = (more: Partial<ServiceFacts> = {}): Change => service({ obstacle: { reason: 'maintenance' }, ...more });
const unplaced = (more: Partial<Obstacle>): Change => service({ obstacle: { reason: 'placement', ...more } });
const unableFor = (us: number): Change => ({ witness: { unableSinceUs: nowUs - us } });
const abstaining = (more: Partial<Obstacle> = {}): Change => ({
  witness: { abstention: { reason: 'placement', placementInput: '', ...more } },
});
const unknown: Change = { witness: { changes: { kind: 'unknown' } } };
const changed: Change = { witness: { changes: { kind: 'possible' } } };
const named: Change = { witness: { holder: 'self' } };
const abstainedOnce: Change = { witness: { briefAbstentions: 1 } };

function settled(...changes: Change[]): LeaseStep {
  const step = situation({ witness: { changes: { kind: 'none', configuration: '' } } }, ...changes);
  settleAbstention(step);
  return step;
}
const witnessAfter = (...changes: Change[]): WitnessState => settled(...changes).state.witness;

it.each<[boolean, string, Change[]]>([
  [true, 'it cannot serve', [unable()]],
  [false, 'it can serve', []],
  [false, 'the nodes are together', [unable(), together]],
  [false, 'the pair relies on its devices', [unable(), { record: { bound: undefined, awayWitness: 'w' } }]],
  [false, 'it runs a resource', [unable({ isIdle: false })]],
  [false, 'it holds a ceded vote', [unable(), holdsCession]],
  [false, 'an operator has confirmed that the peer is off', [unable(), confirmedOff]],
  [true, 'a device has confirmed that', [unable(), fenced]],
  [false, 'it has fenced a peer that it never met', [unable({ hasFencedPeer: true })]],
  [true, 'it has fenced a peer that it had met', [unable({ hasFencedPeer: true }), { exchange: { grantedUs: 1 } }]],
  [false, 'it may have newer data', [unable(), changed]],
  [true, 'the scheduler had no place for the same input', [abstaining()]],
  [false, 'that input has changed', [abstaining(), service({ placementInput: 'new' })]],
  [true, 'the stop of a clone has changed it', [abstaining({ settlingUs: 1 }), service({ placementInput: 'new' })]],
  [false, 'that answer has just expired', [abstaining({ untilUs: nowUs })]],
  [false, 'another obstacle has ended', [abstaining({ reason: 'maintenance' })]],
])('a node abstains (%s) if %s', (abstains, _why, changes) => {
  expect(witnessAfter(...changes).abstention !== undefined).toBe(abstains);
});

it.each<[number, string, Change[]]>([
  [1_500_000, 'a lasting obstacle', [unable()]],
  [2_000_000, 'one that a monitor may end', [unplaced({ settlingUs: 500_000 })]],
  [4_000_000, 'the second of those', [unplaced({ settlingUs: 500_000 }), abstainedOnce]],
])('returns its vote after %i us of %s', (us, _what, changes) => {
  const early = settled(vote(), unableFor(us - 1), ...changes);
  expect([logged(early), early.state.deadlineUs]).toEqual([[], nowUs + 1]);
  expect(logged(settled(vote(), unableFor(us), ...changes))).toEqual(['witness-vote-returned']);
});

it('does not wait again if a vote arrives while it abstains', () => {
  const { state } = settled(unable(), vote(), abstaining({ reason: 'maintenance' }));
  expect([state.witness.abstention?.reason, state.deadlineUs]).toEqual(['maintenance', undefined]);
});

it('limits an abstention that only a monitor could end, and counts those until the nodes are together', () => {
  expect(witnessAfter(leased, unplaced({ settlingUs: 1 }), abstainedOnce)).toMatchObject({
    abstention: { untilUs: nowUs + 4_500_001 },
    briefAbstentions: 2,
  });
  expect(witnessAfter(unplaced({ settlingUs: 1, untilUs: 7 })).abstention?.untilUs).toBe(7);
  expect(witnessAfter(unplaced({})).abstention?.untilUs).toBeUndefined();
  expect(witnessAfter(abstainedOnce, together).briefAbstentions).toBe(0);
});

it('releases the vote alone only if it abstains, has the vote and has no lease', () => {
  const cases = [[abstaining(), named], [named], [abstaining()], [abstaining(), named, leased]];
  expect(cases.map((changes) => mayReleaseAlone(situation(...changes)))).toEqual([true, false, false, false]);
});

it.each<[string, string, Change[]]>([
  ['none', 'the nodes are together', [changed, together]],
  ['possible', 'the nodes have been apart since', [changed]],
  ['unknown', 'a new daemon has no answer yet', [unknown]],
  ['possible', 'a new daemon finds that it has the vote', [unknown, named]],
  ['possible', 'a new daemon holds a ceded vote', [unknown, holdsCession]],
  ['none', 'a new daemon finds the vote free', [unknown, { witness: { holder: 'nobody' } }]],
  ['none', 'it has not used its vote', [vote()]],
  ['possible', 'it runs a service with the vote', [vote(), service({ mayWriteData: true })]],
  ['possible', 'it commits with the vote', [vote(), service({ configuration: 'new' })]],
  ['none', 'it runs a service without the vote', [service({ mayWriteData: true })]],
])('counts its changes as %s if %s', (kind, _why, changes) => {
  expect(witnessAfter(...changes).changes.kind).toBe(kind);
});
