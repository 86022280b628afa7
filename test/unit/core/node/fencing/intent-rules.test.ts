/** Asks each rule that keeps two nodes from fencing each other about one situation. */
import { expect, it } from 'vitest';
import { earliest } from '../../../../../src/core/base/timers.ts';
import type { NodeName } from '../../../../../src/core/base/types.ts';
import {
  beginToAct,
  endIntent,
  isIntentOverdue,
  mustYield,
  noteIntent,
} from '../../../../../src/core/node/fencing/intent.ts';
import { type Asking, type IntentState, noStatement } from '../../../../../src/core/node/fencing/intent-state.ts';
import type { FenceOutcome } from '../../../../../src/core/node/fencing/settings.ts';
import type { NodeState } from '../../../../../src/core/node/state.ts';
import {
  after,
  type Change,
  delayed,
  later,
  leased,
  logged,
  noDevices,
  nodeWith,
  noFencing,
  nowUs,
  silent,
  waiting,
} from '../node-changes.ts';
import { acts, actsLate, intents, type Statement, wants } from './intent-changes.ts';

type Ours = Partial<IntentState>;
const own = (kind: Exclude<IntentState['own']['kind'], 'asking'>): Ours => ({ own: { kind } });
/** Unchanged, this node has just announced its first intent. */
const asked = (more: Partial<Asking> = {}): Ours => ({
  own: {
    kind: 'asking',
    version: 1,
    attempts: 0,
    sinceUs: nowUs,
    repeatUs: nowUs + 250_000,
    hasLoggedWait: false,
    ...more,
  },
  published: { ...noStatement, ...wants(), version: 1 },
});
const heldBack = asked({ hasLoggedWait: true });
const answered = (theirs: Statement = {}, ours: Ours = {}): Change =>
  intents({ ack: 1, ...theirs }, { ...asked(), ...ours });
const unanswered = intents({}, asked());
const higherName: Change = { options: { self: 'node3' as NodeName } };
const fenceDelay = (delayMs: number): Change => ({ settings: { delayMs } });
const notReceiving = (afterUs = 0): Change => ({ peer: { notReceivingSinceUs: nowUs + afterUs } });
const justLeft: Change = { peer: { presence: 'left', silentSinceUs: nowUs } };

const node = (...changes: Change[]): NodeState =>
  nodeWith(
    {
      options: { deadtimeMs: 3000 },
      peer: { deadtimeMs: 4000, lastHeardUs: nowUs },
      state: { timers: { armed: new Map() } },
    },
    ...changes,
  );
const mayAct = (state: NodeState): boolean => beginToAct(state, 'device');

it.each<[boolean, string, Change[]]>([
  [true, 'was never heard', []],
  [true, 'runs an earlier release', [intents({}, { peer: undefined })]],
  [false, 'has not been asked', [intents()]],
  [true, 'has acknowledged its intent', [answered()]],
  [false, 'has acknowledged only an earlier intent', [answered({}, own('idle'))]],
  [false, 'has acknowledged it, but no longer hears it', [answered(), notReceiving()]],
  [true, 'wants to fence too, and has the higher name', [answered(wants())]],
  [false, 'wants to fence too, and has the lower name', [answered(wants()), higherName]],
  [false, 'has been acting for an hour', [answered(acts), later(3_600_000_000)]],
  [true, 'has already been asked to reset itself', [intents({}, own('resetting'))]],
  [true, 'is silent', [intents(), silent]],
  [true, 'fell silent before it acted', [intents(wants()), silent]],
  [true, 'left before it acted', [intents(wants(), asked()), justLeft]],
])('a node acts (%s) if its peer %s', (expected, _what, changes) => {
  expect(mayAct(node(...changes))).toBe(expected);
});

it.each<[number, string, Change[]]>([
  [2000, 'does not acknowledge', [unanswered]],
  [500, 'does not acknowledge within a shorter deadtime', [unanswered, { options: { deadtimeMs: 500 } }]],
  [4000, 'would go first in a split', [unanswered, delayed]],
  [2000, 'would go first, if an attempt has failed', [unanswered, delayed, waiting(1)]],
  [2000, 'would go first, if this node has the vote', [unanswered, delayed, leased()]],
  [4000, 'would go first, if this node lacks the vote', [unanswered, delayed, leased({ hasVote: false })]],
  [4000, 'would go first, and may need no vote', [unanswered, delayed, leased(), { state: { fallback: 'changing' } }]],
  [10_000, 'has announced an intent', [intents(wants(), asked())]],
  [10_000, 'has announced a late effect', [intents(actsLate, asked())]],
  [12_000, 'has announced an intent, with a long fence_delay', [intents(wants(), asked()), fenceDelay(6000)]],
  [11_000, 'went first, and stopped receiving after 1 s', [answered(acts, heldBack), notReceiving(1_000_000)]],
  [2000, 'never answered, and stopped receiving after 1 s', [unanswered, notReceiving(1_000_000)]],
  [7000, 'has restarted during an attempt', [answered({}, { peerActsLateUntilUs: nowUs + 7_000_000 })]],
  [
    7000,
    'has restarted during an attempt, and does not answer',
    [answered({ ack: 0 }, { peerActsLateUntilUs: nowUs + 7_000_000 })],
  ],
  [30_000, 'has left during an attempt', [intents(acts), justLeft]],
  [4000, 'fell silent while it was asked', [unanswered, delayed, silent]],
  [9000, 'fell silent during an attempt', [intents(acts), silent, fenceDelay(5000)]],
])('waits for %i ms for a peer that %s', (ms, _what, changes) => {
  const early = node(...changes, later(ms * 1000 - 1));
  expect([mayAct(early), earliest(early.timers)]).toEqual([false, nowUs + ms * 1000]);
  const due = node(...changes, later(ms * 1000));
  expect([mayAct(due), earliest(due.timers)]).toEqual([true, undefined]);
});

it.each<[string, 'device' | 'watchdog', Statement]>([
  ['uncontested', 'device', {}],
  ['contested', 'device', wants(1)],
  ['resetting', 'watchdog', {}],
])('records its action as %s (%s, peer %j)', (kind, means, theirs) => {
  expect(after((state) => beginToAct(state, means), answered(theirs)).fencing.intents?.own).toEqual({ kind });
});

it('logs once that it waits for the peer, and logs an action without an acknowledgement', () => {
  const state = after(mayAct, answered(acts));
  mayAct(state);
  expect(logged(state)).toEqual(['warning fencing-waits-for-peer']);
  expect(logged(after(mayAct, unanswered, later(2_000_000)))).toEqual(['warning fencing-unacknowledged']);
  expect(logged(after(mayAct, answered()))).toEqual([]);
});

it.each<[number, number, number]>([
  [249_999, 1, 250_000],
  [250_000, 2, 500_000],
  [1_749_999, 2, 1_999_999],
  [1_750_000, 2, 4_000_000],
])('repeats its intent for 2 s: after %i us it has version %i, and wakes at %i us', (us, version, wakeUs) => {
  const state = node(unanswered, delayed, later(us));
  mayAct(state);
  expect([state.fencing.intents?.published.version, earliest(state.timers)]).toEqual([version, nowUs + wakeUs]);
});

const bothAct = intents(acts, own('uncontested'));

it.each<[boolean, string, Change[]]>([
  [true, 'acts too, and has the lower name', [bothAct, higherName]],
  [false, 'acts too, and has the higher name', [bothAct]],
  [true, 'acts too, and does not hear it', [bothAct, notReceiving()]],
  [false, 'has fallen silent', [bothAct, higherName, silent]],
  [false, 'has already had its time', [intents(acts, own('contested')), higherName]],
  [false, 'only wants to act', [intents(wants(), own('uncontested')), higherName]],
  [false, 'runs an earlier release', [higherName]],
])('a node cancels its attempt (%s) if its peer %s', (cancels, _what, changes) => {
  expect(mustYield(node(...changes))).toBe(cancels);
});

it.each<[boolean, number, string, Change[]]>([
  [false, 44_999_999, 'the peer went first', [answered(acts, heldBack)]],
  [true, 45_000_000, 'the peer went first', [answered(acts, heldBack)]],
  [true, 35_000_000, 'no timeout of a device applies', [answered(acts, heldBack), noFencing]],
  [false, 45_000_000, 'the peer has not answered', [unanswered]],
  [false, 45_000_000, 'the node acts', [bothAct]],
  [false, 45_000_000, 'the peer runs an earlier release', []],
])('an intent is overdue (%s) after %i us if %s', (isOverdue, us, _why, changes) => {
  expect(isIntentOverdue(node(...changes, later(us)))).toBe(isOverdue);
});

it.each<[string, Ours, FenceOutcome | undefined, number]>([
  ['for 30 s after a cancelled attempt', own('uncontested'), undefined, nowUs + 30_000_000],
  ['for 5 s after a known result', own('contested'), 'confirmed', nowUs + 5_000_000],
  [
    'for as long as an earlier attempt needs',
    { ...own('contested'), actsLateUntilUs: nowUs + 9_000_000 },
    'confirmed',
    nowUs + 9_000_000,
  ],
  ['at no time if it has only asked', asked(), undefined, 0],
  ['at no time if it had no intent', own('idle'), undefined, 0],
])('expects a late effect %s', (_when, ours, outcome, actsLateUntilUs) => {
  const { fencing } = after((state) => endIntent(state, outcome), intents({}, ours));
  expect(fencing.intents).toMatchObject({ own: { kind: 'idle' }, actsLateUntilUs });
});

it('keeps no intent beside a peer of an earlier release', () => {
  expect(after(endIntent).fencing.intents).toBeUndefined();
  expect(after(noteIntent).fencing.intents).toBeUndefined();
});

it.each<[string, Statement, Change[]]>([
  ['repeats nothing new', { version: 1, ...wants() }, [unanswered]],
  ['asks after failed attempts', { version: 2, ...wants(2) }, [intents({}, asked({ attempts: 2 }))]],
  ['acts', { version: 1, ...acts }, [bothAct]],
  ['expects a late effect', { version: 1, ...actsLate }, [intents({}, { actsLateUntilUs: nowUs + 1 })]],
  ['no longer expects one', {}, [intents({}, { actsLateUntilUs: nowUs })]],
  ['is about to fence a silent peer', { version: 1, ...wants(2) }, [intents(), waiting(2), silent]],
  ['has no device for a silent peer', {}, [intents(), waiting(), silent, noDevices]],
  ['has no request to fence a silent peer', {}, [intents(), silent]],
  ['pauses between attempts on a live peer', {}, [intents(), waiting(1)]],
])('a node that %s announces %j', (_what, statement, changes) => {
  const { version, intent, mayActLate } = { ...noStatement, ...statement };
  expect(after(noteIntent, ...changes).fencing.intents?.published).toMatchObject({ version, intent, mayActLate });
});
