/**
 * Keeps two nodes in contact from fencing each other: S5 (one survivor). A node announces its intent, and acts when the
 * peer has acknowledged it and has no prior one. The wait for a peer that does not answer is bounded, because such a
 * peer must be fenced all the same. docs/internals/safety.md has the argument.
 */
import { arm } from '../../base/timers.ts';
import { compareText, type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import type { NodeState } from '../state.ts';
import { lateEffectUs } from './cancelled-attempt.ts';
import { fencePhaseOf } from './fencing-state.ts';
import { intentText } from './intent-report.ts';
import {
  type Asking,
  answerTo,
  type Intent,
  type IntentState,
  type IntentStatement,
  mayTakeEffect,
} from './intent-state.ts';
import { canAttempt } from './power.ts';
import { delayBeforeFirstAttemptMs } from './precedence.ts';
import type { FenceOutcome } from './settings.ts';

const answerWithinMs = 2000;
/** Keepalives alone may be too rare to make up for lost packets within that time. */
const repeatUs = 250 * usPerMs;
/** The least time that a peer which does not hear this node gets for the fencing that it has announced. */
const announcedFencingMs = 10_000;
/** A device can switch shortly after its agent has returned a result. */
const afterResultUs = 5 * usPerSecond;

/** Returns whether this node may now act against its peer, and then records that it does. Otherwise it asks the peer. */
export function beginToAct(state: NodeState, means: 'device' | 'watchdog'): boolean {
  const { intents } = state.fencing;
  if (intents?.peer === undefined) return true;
  const theirs = intents.peer.statement;
  if (intents.own.kind !== 'resetting') {
    const isClear =
      state.peer.presence === 'up' ? askLivePeer(state, intents, theirs) : hasWaitedForLostPeer(state, intents, theirs);
    if (!isClear) return false;
  }
  const attempt = hasAnnounced(theirs) ? 'contested' : 'uncontested';
  intents.own = { kind: means === 'watchdog' ? 'resetting' : attempt };
  return true;
}

const hasAnnounced = ({ intent, mayActLate }: IntentStatement): boolean => intent.kind !== 'none' || mayActLate;

const hasLowerName = ({ options }: NodeState): boolean => compareText(options.self, options.peer) < 0;

function askLivePeer(state: NodeState, intents: IntentState, theirs: IntentStatement): boolean {
  const { nowUs, peer, options } = state;
  const asking = intents.own.kind === 'asking' ? intents.own : beginAsking(state, intents);
  const answer = peer.notReceivingSinceUs === undefined ? answerTo(asking, theirs, hasLowerName(state)) : 'unanswered';
  if (answer === 'proceed' && hasPassed(state, intents.peerActsLateUntilUs)) return true;
  if (answer !== 'unanswered') {
    if (!asking.hasLoggedWait) log(state, 'fencing-waits-for-peer');
    asking.hasLoggedWait = true;
    return false;
  }
  const waitMs = hasAnnounced(theirs)
    ? Math.max(announcedFencingMs, 2 * (options.fencing?.delayMs ?? 0))
    : unansweredWaitMs(state);
  const sinceUs = Math.max(asking.sinceUs, asking.hasLoggedWait ? (peer.notReceivingSinceUs ?? 0) : 0);
  if (hasPassed(state, Math.max(sinceUs + waitMs * usPerMs, intents.peerActsLateUntilUs))) {
    log(state, 'fencing-unacknowledged');
    return true;
  }
  if (nowUs >= asking.repeatUs) {
    takeNewVersion(intents);
    asking.repeatUs = nowUs + repeatUs;
  }
  if (asking.repeatUs < asking.sinceUs + answerWithinMs * usPerMs) arm(state.timers, 'intent repeat', asking.repeatUs);
  return false;
}

function beginAsking({ nowUs, fencing: { attempts } }: NodeState, intents: IntentState): Asking {
  const version = takeNewVersion(intents);
  intents.own = { kind: 'asking', version, attempts, sinceUs: nowUs, repeatUs: nowUs + repeatUs, hasLoggedWait: false };
  return intents.own;
}

function takeNewVersion(intents: IntentState): number {
  intents.published = { ...intents.published, version: intents.published.version + 1 };
  return intents.published.version;
}

/** The links may have failed just now, with an order on each node, so one node waits longer, as in a split. */
function unansweredWaitMs(state: NodeState): number {
  const isRace = state.fencing.attempts === 0 && (state.lease?.hasVote !== true || state.fallback === 'changing');
  return Math.min(answerWithinMs, state.options.deadtimeMs) + (isRace ? delayBeforeFirstAttemptMs(state) : 0);
}

function hasWaitedForLostPeer(state: NodeState, { own }: IntentState, theirs: IntentStatement): boolean {
  const { peer, options } = state;
  if (peer.presence === 'left') return !mayTakeEffect(theirs) || hasPassed(state, peer.silentSinceUs + lateEffectUs);
  if (own.kind === 'asking' && !hasPassed(state, own.sinceUs + unansweredWaitMs(state) * usPerMs)) return false;
  if (theirs.intent.kind !== 'acts') return true;
  return hasPassed(state, peer.lastHeardUs + (peer.deadtimeMs + (options.fencing?.delayMs ?? 0)) * usPerMs);
}

function hasPassed(state: NodeState, atUs: Microseconds, timer = 'intent wait'): boolean {
  if (state.nowUs < atUs) arm(state.timers, timer, atUs);
  return state.nowUs >= atUs;
}

/** Returns whether both nodes turn out to act, and this one must cancel. A peer that does not hear it cannot. */
export function mustYield(state: NodeState): boolean {
  const { peer, fencing } = state;
  if (peer.presence !== 'up' || fencing.intents?.own.kind !== 'uncontested') return false;
  if (fencing.intents.peer?.statement.intent.kind !== 'acts') return false;
  return peer.notReceivingSinceUs !== undefined || !hasLowerName(state);
}

/** Returns whether this node has waited for longer than one attempt of the peer and its late effect should take. */
export function isIntentOverdue(state: NodeState): boolean {
  const own = state.fencing.intents?.own;
  if (own?.kind !== 'asking' || !own.hasLoggedWait) return false;
  const attemptUs = (state.options.fencing?.timeoutMs ?? 0) * usPerMs;
  return hasPassed(state, own.sinceUs + attemptUs + lateEffectUs + afterResultUs, 'intent limit');
}

/** Ends this node's intent. Unless an attempt has a known `outcome`, it may take effect much later. */
export function endIntent({ fencing: { intents }, nowUs }: NodeState, outcome: FenceOutcome = 'unknown'): void {
  if (intents === undefined || intents.own.kind === 'idle') return;
  const untilUs = nowUs + (outcome === 'unknown' ? lateEffectUs : afterResultUs);
  if (intents.own.kind !== 'asking') intents.actsLateUntilUs = Math.max(intents.actsLateUntilUs, untilUs);
  intents.own = { kind: 'idle' };
}

/** Updates the statement that the keepalives carry. Called once the rules have settled. */
export function noteIntent(state: NodeState): void {
  const { intents } = state.fencing;
  if (intents === undefined) return;
  const mayActLate = !hasPassed(state, intents.actsLateUntilUs, 'intent late');
  const current = { intent: intentOf(state, intents), mayActLate };
  if (intentText(current) !== intentText(intents.published))
    intents.published = { ...current, version: intents.published.version + 1 };
}

function intentOf(state: NodeState, { own }: IntentState): Intent {
  const { fencing, peer } = state;
  if (own.kind === 'asking') return { kind: 'wants', attempts: own.attempts };
  if (own.kind !== 'idle') return { kind: 'acts' };
  // Over a one-way link, the silent peer still reads that this node is about to fence it.
  const isDue = fencePhaseOf(fencing) === 'waiting' && peer.presence !== 'up' && canAttempt(state);
  return isDue ? { kind: 'wants', attempts: fencing.attempts } : { kind: 'none' };
}

function log({ effects, options }: NodeState, code: string): void {
  effects.push({ type: 'log', level: 'warning', message: { code, fields: { peer: options.peer } } });
}
