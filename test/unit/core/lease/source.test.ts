/** Asks each rule about the source of the votes about one situation. */
import { expect, it } from 'vitest';
import {
  acceptsSource,
  imposeSource,
  lacksSource,
  observe,
  replaceableId,
  settleSource,
  settleSourceUse,
} from '../../../../src/core/lease/source.ts';
import type { Observation, SourceChoice } from '../../../../src/core/lease/source-statement.ts';
import type { VoteSource } from '../../../../src/core/lease/witness-request.ts';
import {
  type Change,
  nowUs,
  peerFlag,
  situation,
  source,
  stateless,
  together,
  unbound,
  unknownExemption,
  unreachable,
} from './situation.ts';

const none: SourceChoice = { kind: 'none' };
const agreed = (id = 'a'): SourceChoice => ({ kind: 'agreed', id });
const proposed = (id = 'a'): SourceChoice => ({ kind: 'proposed', id });
const seen = (more: Partial<Observation> = {}): Observation => ({ id: 'a', conflicts: 0, ...more });
const sees = (more: Partial<Observation> = {}): Change => ({ witness: { observed: seen(more) } });
const peer = (choice: SourceChoice, observed?: Observation): Change => ({ received: { source: { choice, observed } } });
const apart: Change = { exchange: { grantedUs: 0 } };
const unheard: Change = { exchange: { received: undefined } };
const won = sees({ trial: 'won' });

it.each<[boolean, string, Change, VoteSource]>([
  [true, 'any source if the peer compares none', {}, { id: 'b' }],
  [true, 'the agreed source', source('agreed'), { id: 'a' }],
  [true, 'its successor', source('agreed'), { id: 'b', formerId: 'a' }],
  [false, 'another source', source('agreed'), { id: 'b' }],
  [false, 'a proposed source', source('proposed'), { id: 'a' }],
])('accepts (%s) a vote from %s', (accepts, _what, change, from) => {
  expect(acceptsSource(situation(change).state, from)).toBe(accepts);
});

it('lacks a source while it has only proposed one', () => {
  expect([{}, source('agreed'), source('proposed')].map((change) => lacksSource(situation(change).state))).toEqual([
    false,
    false,
    true,
  ]);
});

it('lets the witness replace only an ID that both nodes have agreed on and the peer observes now', () => {
  const idWith = (change: Change): string | undefined =>
    replaceableId(situation(together, source('agreed'), peer(agreed(), seen()), change));
  expect(idWith({})).toBe('a');
  for (const change of [apart, source('proposed'), peer(agreed('b'), seen())]) expect(idWith(change)).toBeUndefined();
});

it.each<[number, Partial<Observation>, Partial<Observation> | undefined]>([
  [0, {}, undefined],
  [0, {}, {}],
  [2, {}, { id: 'b' }],
  [2, { trial: 'won' }, { trial: 'won' }],
  [1, { trial: 'won' }, { trial: 'open' }],
  [0, { trial: 'lost' }, { trial: 'open' }],
])('goes from one conflict to %i if it observes %j and the peer %j', (conflicts, own, ofPeer) => {
  const { state } = situation(sees({ conflicts: 1 }));
  observe(state, seen(own), ofPeer && seen({ conflicts: 1, ...ofPeer }));
  expect(state.witness.observed?.conflicts).toBe(conflicts);
});

it('forgets its observation after an answer without a source', () => {
  const { state } = situation(sees());
  observe(state, undefined, undefined);
  expect(state.witness.observed).toBeUndefined();
});

it('agrees on nothing while neither node has a choice', () => {
  expect(choiceAfter({ record: { source: none } }, peer(none))).toEqual(none);
});

it('adopts the source of a seized vote if the pair compares sources', () => {
  const states = [situation(source('agreed')).state, situation().state];
  for (const state of states) imposeSource(state, { id: 'b' });
  expect(states.map(({ record }) => record.source)).toEqual([agreed('b'), undefined]);
});

it.each<[SourceChoice | undefined, string, Change[]]>([
  [agreed(), 'the peer is not heard yet', [unheard]],
  [undefined, 'the peer compares no sources', []],
  [agreed(), 'the peer compares them', [peer(none)]],
  [none, 'it is not bound yet', [peer(none), unbound]],
  [undefined, 'it has no witness', [peer(none), unbound, { facts: { witness: undefined } }]],
])('is left with the choice %j if %s', (choice, _why, changes) => {
  const step = situation(source('agreed'), ...changes);
  settleSourceUse(step);
  expect(step.state.record.source).toEqual(choice);
});

function choiceAfter(...changes: Change[]): SourceChoice | undefined {
  const step = situation(together, { exchange: { sentUs: nowUs } }, peer(proposed()), ...changes);
  settleSource(step);
  return step.state.record.source;
}

it.each<[SourceChoice, string, Change[]]>([
  [agreed(), 'it observes that source', [sees()]],
  [agreed('b'), 'it observes its successor', [sees({ id: 'b', formerId: 'a' })]],
  [proposed('b'), 'it observes another', [sees({ id: 'b' })]],
  [proposed(), 'the servers are separate', [sees({ conflicts: 3 })]],
  [agreed(), 'the nodes are apart', [sees({ id: 'b' }), apart]],
  [agreed(), 'it is not bound', [sees({ id: 'b' }), unbound]],
  [agreed(), 'the peer has stated nothing', [sees({ id: 'b' }), unheard]],
  [agreed(), 'the peer does not know what outlives the lease', [sees({ id: 'b' }), unknownExemption]],
  [proposed('b'), 'only the peer reaches a new source', [unreachable, peer(proposed('b'))]],
  [agreed(), 'its own answer is still to come', [peer(proposed('b'))]],
  [agreed(), 'the peer proposes nothing', [unreachable, peer(agreed('b'))]],
  [agreed(), 'the peer proposes the same', [unreachable]],
])('goes from an agreed source to %j if %s', (choice, _why, changes) => {
  expect(choiceAfter(source('agreed'), ...changes)).toEqual(choice);
});

it.each<[boolean, string, Change[]]>([
  [true, 'the peer has since stated the same', [sees()]],
  [false, 'the peer states another', [sees(), peer(proposed('b'))]],
  [false, 'the statement is no newer than the proposal', [sees(), { state: { sourceSinceUs: nowUs } }]],
  [false, 'it echoes a message that was never sent', [sees(), { received: { echoUs: nowUs + 1 } }]],
  [false, 'the servers are separate', [sees({ conflicts: 3 })]],
  [true, 'it has no answer from etcd', []],
  [false, 'it has no answer from qnetd', [stateless]],
  [true, 'it has lost the trial vote', [stateless, sees({ trial: 'lost' })]],
  [true, 'the peer has lost it', [won, peer(proposed(), seen({ trial: 'lost' }))]],
  [false, 'neither has lost it', [won]],
  [true, 'the peer has no server', [won, peerFlag('noWitness')]],
  [false, 'that peer still observes one', [won, peerFlag('noWitness'), peer(proposed(), seen())]],
  [false, 'that peer needs no trial vote any more', [won, peerFlag('noWitness'), peer(agreed())]],
])('a proposal is agreed (%s) if %s', (isAgreed, _why, changes) => {
  expect(choiceAfter(source('proposed'), ...changes)).toEqual(isAgreed ? agreed() : proposed());
});
