/** What a daemon records about its peer, and when the next one may use that. */
import { expect, it } from 'vitest';
import type { HostHello } from '../../../../../src/core/node/agents.ts';
import { inheritPeer, isPromptRestart, recordContact } from '../../../../../src/core/node/fencing/predecessor.ts';
import type { PeerContact, Predecessor } from '../../../../../src/core/node/fencing/predecessor-state.ts';
import {
  after,
  type Boot,
  bootEvent,
  byDevice,
  type Change,
  crashed,
  guardianDone,
  inherited,
  justBooted,
  knownContact,
  later,
  logged,
  nodeWith,
  noFencing,
  nowUs,
  proven,
  restarted,
  sbdDevice,
  silent,
  stalePeer,
  unheard,
} from '../node-changes.ts';

const inherits = (event: Partial<Boot>, hello: Partial<HostHello> = {}, ...changes: Change[]) =>
  inheritPeer(nodeWith(unheard, ...changes), bootEvent({ peerContact: knownContact, ...event }, hello)) !== undefined;
const stoppedAgo = (us: number): Predecessor => ({ ...restarted, end: { kind: 'stop', atUs: nowUs - us } });

it('inherits the peer only with fencing and a known previous daemon', () => {
  expect(inherits({ predecessor: crashed })).toBe(true);
  expect(inherits({ predecessor: crashed }, {}, noFencing)).toBe(false);
  expect(inherits({})).toBe(false);
});

it('inherits the peer over a stop only if it was fenced, and the start follows within five seconds', () => {
  expect(inherits({ predecessor: stoppedAgo(5_000_000), fencedPeer: byDevice })).toBe(true);
  expect(inherits({ predecessor: stoppedAgo(5_000_001), fencedPeer: byDevice })).toBe(false);
  expect(inherits({ predecessor: restarted })).toBe(false);
});

it('inherits the peer over a crash only within a deadtime of a keepalive', () => {
  expect(inherits({ predecessor: crashed }, { lastBeatUs: nowUs - 300_000 })).toBe(true);
  expect(inherits({ predecessor: crashed }, { lastBeatUs: nowUs - 300_001 })).toBe(false);
  expect(inherits({ predecessor: { ...crashed, followedUs: 20 } }, { lastBeatUs: 0 })).toBe(false);
});

it('logs the wait unless the peer is known to be off', () => {
  const log = (change: Change) =>
    logged(
      after((state) => inheritPeer(state, bootEvent({ peerContact: knownContact, predecessor: crashed })), change),
    );
  expect([log({}), log(proven())]).toEqual([['info peer-remembered'], []]);
});

it('counts as a prompt restart only an orderly end and a startup of at most 30 s', () => {
  const isPrompt = (event: Partial<Boot>, hello = {}) =>
    isPromptRestart(nodeWith(), bootEvent({ predecessor: restarted, ...event }, hello));
  expect([isPrompt({ nowUs: nowUs + 30_000_000 }), isPrompt({ nowUs: nowUs + 30_000_001 })]).toEqual([true, false]);
  expect([isPrompt({ predecessor: crashed }), isPrompt({}, { guardianActed: true })]).toEqual([false, false]);
});

const recorded = (...changes: Change[]): PeerContact | undefined =>
  JSON.parse(after(recordContact, ...changes).fencing.contactRecorded).contact;

it.each<[string, PeerContact['kind'] | undefined, Change[]]>([
  ['is up', 'known', []],
  ['needs no fencing', undefined, [noFencing]],
  ['reports that it is leaving', undefined, [{ report: { stage: 'leaving' } }]],
  ['reports that it has left', undefined, [{ report: { stage: 'left' } }]],
  ['is silent', 'lost', [silent, justBooted]],
  ['is fenced', 'known', [silent, proven()]],
  ['was stopped by its guardian', undefined, [silent, guardianDone]],
  ['sends rejected packets', undefined, [silent, stalePeer]],
  ['was never heard', undefined, [unheard]],
  ['was heard before a stall', 'lost', [unheard, { fencing: { peerSeen: true } }]],
  ['is inherited and still awaited', 'known', [unheard, inherited, justBooted]],
  ['is inherited and no longer awaited', 'lost', [unheard, inherited, justBooted, later(600_000)]],
])('records a peer that %s as %s', (_, kind, changes) => expect(recorded(...changes)?.kind).toBe(kind));

it('records what the peer has announced of its sbd daemon', () => {
  expect(recorded(sbdDevice())?.sbd).toBe('9 aa');
});
