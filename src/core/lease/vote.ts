/**
 * Asks the witness, and keeps track of its vote. While the nodes are together, the witness is only polled, so its
 * failure moves nothing. A node that has lost its peer claims the vote, and then repeats the claim to confirm it. When
 * the peer renews its lease again, it stops using the vote, and then releases it.
 */
import type { Problem } from '../base/result.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../base/types.ts';
import { mayReleaseAlone, settleAbstention } from './abstention.ts';
import { isWatchdogWeakened } from './reliance.ts';
import {
  acceptsSource,
  areServersSeparate,
  imposeSource,
  lacksSource,
  observationOfPeer,
  observe,
  replaceableId,
} from './source.ts';
import { chosenId, encodeObservation } from './source-statement.ts';
import {
  agreedWitness,
  createWitnessState,
  hasUnknownExemption,
  isFree,
  isLeaseValid,
  type LeaseStep,
  timingOf,
  type Vote,
  wakeAt,
} from './state.ts';
import { readSeizure, seizesCededVote } from './survivor.ts';
import { claimTimeUs, firstClaimTimeUs, isTogether } from './turn.ts';
import { asksForVote, type WitnessAnswer, type WitnessRequest } from './witness-request.ts';

const pollUs = 2 * usPerSecond;
/** The pause between the claims of a node without the vote: short while its lease depends on it, and then longer. */
const urgentClaimUs = 100 * usPerMs;
const waitingClaimUs = usPerSecond;
/** The port enforces the timeout. This extra time covers an answer that gets lost. */
const answerGraceUs = usPerSecond;
/** One failed request may be due to a busy machine, so the witness counts as unreachable only after this many. */
const failuresUntilUnreachable = 3;

/** A request may take as long as the lease lasts after the deadtime. */
const timeoutMsOf = (step: LeaseStep): number => 2 * timingOf(step).renewMs;

/** Returns whether the peer is known to use the same witness, so that only one of the nodes can have its vote. */
export function isWitnessAgreed({ state, facts: { witness } }: LeaseStep): boolean {
  return witness !== undefined && agreedWitness(state) === witness.id;
}

/** A witness without state may give its vote to the peer later, which would then take over before this node is reset. */
export function isBarredFromVote({ state, facts }: LeaseStep): boolean {
  return facts.witness?.keepsState === false && isWatchdogWeakened(state);
}

/** Stops using the vote when the nodes are together again, or when this node may no longer have one. */
export function settleVote(step: LeaseStep): void {
  const { state, facts } = step;
  const id = facts.witness?.id ?? '';
  if (id !== state.witness.id) Object.assign(state.witness, createWitnessState(id, state.witness.nextId));
  const { witness } = state;
  const together = isTogether(step);
  if (together) witness.wasOutvoted = false;
  settleAbstention(step);
  const isGivenUp = state.record.hasCeded || witness.abstention !== undefined;
  if (witness.vote === undefined || (!together && !isGivenUp && isWitnessAgreed(step))) return;
  witness.vote = undefined;
  witness.droppedUs = state.nowUs;
}

/** Sends the next request when it is due. */
export function askWitness(step: LeaseStep): void {
  const { state, facts } = step;
  const { witness, nowUs } = state;
  if (facts.witness === undefined) return;
  const timeoutMs = timeoutMsOf(step);
  const limitUs = (askedUs: Microseconds): Microseconds => askedUs + timeoutMs * usPerMs + answerGraceUs;
  if (witness.pending !== undefined) {
    if (nowUs < limitUs(witness.pending.askedUs)) return wakeAt(state, limitUs(witness.pending.askedUs));
    readAnswer(step, witness.pending.id, { ok: false, problem: { code: 'witness-no-answer', fields: {} } });
  }
  wakeAt(state, claimTimeUs(step));
  const request = nextRequest(step);
  if (request === undefined) return;
  if (asksForVote(request)) {
    // The node does not poll meanwhile, because a pending request would delay the claim.
    if (nowUs < firstClaimTimeUs(step)) return wakeAt(state, firstClaimTimeUs(step));
    state.turnReset = undefined;
  }
  const { last } = witness;
  const dueUs = last?.request === request ? last.askedUs + intervalUs(step, request) : nowUs;
  if (nowUs < dueUs) return wakeAt(state, dueUs);
  // A witness without state takes the vote back from a node that does not claim it.
  if (!asksForVote(request) && witness.vote?.isLasting === false) witness.vote = undefined;
  if (asksForVote(request) && state.exchange.grantedUs >= witness.claimingSinceUs) witness.claimingSinceUs = nowUs;
  witness.pending = { id: witness.nextId++, request, askedUs: nowUs };
  witness.observedByPeer = isWitnessAgreed(step) ? observationOfPeer(step) : undefined;
  const agreedId = request === 'claim' ? chosenId(state.record.source) : replaceableId(step);
  step.effects.push({ type: 'askWitness', id: witness.pending.id, request, timeoutMs, agreedId });
  wakeAt(state, limitUs(nowUs));
}

function nextRequest(step: LeaseStep): WitnessRequest | undefined {
  const { state, facts } = step;
  if (!isWitnessAgreed(step)) return 'check';
  if (isTogether(step)) {
    // If the witness has lost the record of the peer's vote, a new record would have a free vote.
    if (state.exchange.received?.flags.includes('votes') === true) return 'check';
    // The peer must first have promised to wait for the lease that the vote has given this node, and know what outlives it.
    if (hasUnknownExemption(step)) return 'check';
    if (state.exchange.grantedUs <= state.witness.droppedUs) return undefined;
    return state.witness.holder === 'unrecorded' && state.witness.failures === 0
      ? requestWithoutRecord(step)
      : 'release';
  }
  if (isFree(state)) return recordsSurvivor(step) ? 'claim' : 'check';
  if (facts.peerConfirmedOffBy === 'operator') return state.witness.vote === undefined ? 'seize' : 'claim';
  if (seizesCededVote(step)) return 'seize';
  if (mayReleaseAlone(step)) return 'release';
  return mayCompete(step) && !isBarredFromVote(step) ? 'claim' : 'check';
}

/** A free node needs no vote. It keeps a lasting one from a peer that may return with an older record of the terms. */
function recordsSurvivor({ state, facts }: LeaseStep): boolean {
  const isAlone = facts.peerConfirmedOffBy !== undefined || facts.peerIs === 'ended';
  return isAlone && facts.witness?.keepsState === true && !state.record.hasCeded && !lacksSource(state);
}

/**
 * Creates a missing record once the peer has answered, since it was found missing, that it neither has nor claims a vote.
 * Being together is not enough: the peer may notice a split first, and win a vote that the witness then loses.
 */
function requestWithoutRecord({ state: { witness, exchange } }: LeaseStep): WitnessRequest | undefined {
  if (exchange.received?.flags.includes('claims') === true) return 'check';
  // The node sends no request while it waits for the peer, because each answer of the witness moves `foundUs` forward.
  const foundUs = (witness.last?.askedUs ?? 0) + (witness.answerUs ?? 0);
  return exchange.grantedUs > foundUs ? 'create' : undefined;
}

/**
 * A node that has booted and not heard its peer first waits for it. Then only a witness with state can tell whether the
 * peer has served alone in the meantime, and has newer data.
 */
function mayCompete({ state, facts }: LeaseStep): boolean {
  if (state.record.hasCeded || state.witness.abstention !== undefined) return false;
  // This node could not use the vote, and would keep it from the peer.
  if (lacksSource(state)) return false;
  if (isLeaseValid(state)) return true;
  // A node without a lease has nothing to keep, and a peer that answers will grant it one.
  if (facts.peerIs === 'up' && !facts.isPeerUnresponsive) return false;
  // Hearing the peer over a one-way link has not brought this node's data up to date.
  const hasMetPeer = facts.peerIs === 'up' ? state.exchange.grantedUs > 0 : facts.hasSeenPeer;
  if (hasMetPeer || facts.peerConfirmedOffBy !== undefined || state.record.survivorSinceUs !== undefined) return true;
  return facts.hasWaitedForPeer && (facts.witness?.keepsState === true || !facts.waitsForAll);
}

function intervalUs(step: LeaseStep, request: WitnessRequest): Microseconds {
  const { state } = step;
  const { witness } = state;
  if (!asksForVote(request)) return isPollUrgent(step) ? urgentClaimUs : pollUs;
  if (witness.vote !== undefined) return timingOf(step).renewMs * usPerMs;
  return isLeaseValid(state) && !state.record.holdsCession ? urgentClaimUs : waitingClaimUs;
}

/** A first failure is checked at once, and so is a new observation of the peer. */
function isPollUrgent(step: LeaseStep): boolean {
  const { failures, problem, observedByPeer } = step.state.witness;
  if (failures > 0 && problem === undefined) return true;
  const ofPeer = isWitnessAgreed(step) ? observationOfPeer(step) : undefined;
  return ofPeer !== undefined && encodeObservation(ofPeer) !== encodeObservation(observedByPeer);
}

/** Notes the source of an answer, and returns what the answer means for this pair. */
function checkSource({ state, facts }: LeaseStep, request: WitnessRequest, answer: WitnessAnswer): WitnessAnswer {
  observe(state, answer.ok ? answer.source : undefined, state.witness.observedByPeer);
  if (!answer.ok) return answer;
  if (areServersSeparate(state)) return { ok: false, problem: { code: 'witness-different-servers', fields: {} } };
  if (request === 'seize' && facts.peerConfirmedOffBy === 'operator' && answer.source !== undefined)
    imposeSource(state, answer.source);
  // The peer's vote counts from any source, because the peer may have seized it there.
  if (!asksForVote(request) || answer.holder === 'peer') return answer;
  return acceptsSource(state, answer.source) ? answer : { ok: true, holder: 'unrecorded' };
}

export function readAnswer(step: LeaseStep, id: number, given: WitnessAnswer): void {
  const { state, facts } = step;
  const { witness } = state;
  const { pending, vote, wasOutvoted } = witness;
  if (pending?.id !== id) return;
  const answer = checkSource(step, pending.request, given);
  witness.pending = undefined;
  witness.last = { request: pending.request, askedUs: pending.askedUs };
  if (answer.ok) Object.assign(witness, { holder: answer.holder, answerUs: state.nowUs - pending.askedUs });
  noteReachability(step, answer.ok ? undefined : answer.problem);
  readSeizure(state, pending.request, answer);
  if (!asksForVote(pending.request) || witness.abstention !== undefined) return;
  witness.vote = voteAfter(step, answer, pending.askedUs);
  if (answer.ok && answer.holder === 'peer' && !state.record.holdsCession) witness.wasOutvoted = true;
  if (isFree(state)) return;
  const fields = { peer: facts.peer };
  if (vote === undefined && witness.vote !== undefined) log(step, 'notice', { code: 'witness-vote-won', fields });
  if (witness.wasOutvoted && !wasOutvoted) log(step, 'warning', { code: 'witness-vote-lost', fields });
}

function voteAfter({ state, facts }: LeaseStep, answer: WitnessAnswer, askedUs: Microseconds): Vote | undefined {
  const { vote, wasOutvoted } = state.witness;
  const isLasting = facts.witness?.keepsState === true;
  // Nobody can claim a lasting vote from a witness that is down or has lost its records.
  if (!answer.ok || answer.holder === 'unrecorded') return isLasting ? vote : undefined;
  if (answer.holder !== 'self') return undefined;
  if (vote !== undefined && (isLasting || answer.isUnbroken === true)) return { ...vote, confirmedUs: askedUs };
  // A lasting vote that is free so soon was never the peer's. Later, the witness may have been restored from a backup.
  const isContested = !isLasting || wasOutvoted || state.nowUs >= state.promisedUntilUs;
  return { sinceUs: state.nowUs, confirmedUs: askedUs, isContested, isLasting };
}

function noteReachability(step: LeaseStep, cause: Problem | undefined): void {
  const { witness } = step.state;
  witness.failures = cause === undefined ? 0 : witness.failures + 1;
  if (cause === undefined) {
    if (witness.problem !== undefined) log(step, 'notice', { code: 'witness-back', fields: {} });
    witness.problem = undefined;
    return;
  }
  if (witness.failures < failuresUntilUnreachable) return;
  if (witness.problem === undefined) {
    log(step, 'error', { code: 'witness-lost', fields: { node: step.facts.self } });
    log(step, 'error', cause);
  }
  witness.problem = { cause, sinceUs: witness.problem?.sinceUs ?? step.state.nowUs };
}

function log({ effects }: LeaseStep, level: 'notice' | 'warning' | 'error', message: Problem): void {
  effects.push({ type: 'log', level, message });
}
