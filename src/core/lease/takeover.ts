/**
 * Decides what a vote permits: keeping this node's lease without the peer, and taking over the peer's resources. The
 * vote comes from the witness (vote.ts) or from the peer (cession.ts). docs/internals/safety.md explains why the peer's
 * resources have ended by the time that `peerEndedBy` says so.
 */
import { type Microseconds, usPerMs } from '../base/types.ts';
import { clockRateError, type Enforcement, leaseTiming } from '../config/runtime/lease-timing.ts';
import { isWatchdogWeakened } from './reliance.ts';
import { acceptsSource, lacksSource } from './source.ts';
import { extendLease, isLeaseValid, type LeaseStep, mayPeerRelyOnLifetimes, timingOf, wakeAt } from './state.ts';
import { type LeaseTerms, waitMsOf } from './terms.ts';
import type { LeaseView, TakeoverAbility } from './view.ts';
import { isBarredFromVote, isWitnessAgreed } from './vote.ts';

/** Returns whether this node has a vote that the peer cannot have. */
export function hasVote({ state: { record, witness } }: LeaseStep): boolean {
  return !record.hasCeded && (record.holdsCession || witness.vote !== undefined);
}

/** Returns whether this node may go on alone for any length of time, without asking the witness again. */
export function hasLastingRight({ state: { record, witness }, facts }: LeaseStep): boolean {
  return facts.peerConfirmedOffBy === 'operator' || record.holdsCession || witness.vote?.isLasting === true;
}

/** Any service could be one of the peer's addresses under another agent, and no lifetime would end it. */
export function addressRestriction(step: LeaseStep): LeaseView['onlyAddresses'] {
  const { state, facts } = step;
  if (!mayPeerRelyOnLifetimes(state) || hasLastingRight(step)) return undefined;
  if (facts.resources?.areAllAddresses !== false || !isLeaseValid(state)) return 'promised';
  const dueUs = state.exchange.termsSinceUs + timingOf(step).leaseMs * usPerMs;
  wakeAt(state, dueUs);
  return state.nowUs < dueUs ? 'promised' : 'overdue';
}

/** Returns the enforcement that has ended the peer's resources, or `undefined` if they may still run. */
export function peerEndedBy(step: LeaseStep): Enforcement['kind'] | undefined {
  const { state } = step;
  const { peerTerms } = state.record;
  if (peerTerms === undefined || !hasVote(step)) return undefined;
  const endUs = state.record.holdsCession ? state.promisedUntilUs : endByWitnessUs(step, peerTerms);
  if (endUs === undefined) return undefined;
  wakeAt(state, endUs);
  return state.nowUs >= endUs ? enforcementOfPeer(step, peerTerms) : undefined;
}

/** Returns when the peer's resources have ended, given the witness's vote, or `undefined` if that is not certain yet. */
function endByWitnessUs({ state }: LeaseStep, peerTerms: LeaseTerms): Microseconds | undefined {
  const { vote, id } = state.witness;
  if (vote === undefined || peerTerms.witness !== id) return undefined;
  if (!vote.isContested) return state.promisedUntilUs;
  const endUs = Math.max(state.promisedUntilUs, vote.sinceUs + waitMsOf(peerTerms) * usPerMs);
  if (vote.isLasting) return endUs;
  // The peer could win this vote back and go on, so it must still be ours when the peer's last lease has ended.
  const leaseUs = leaseTiming(peerTerms.deadtimeMs).leaseMs * usPerMs * (1 + clockRateError);
  const enforcementUs = waitMsOf(peerTerms) * usPerMs - leaseUs;
  return vote.confirmedUs >= endUs - enforcementUs ? endUs : undefined;
}

/** The lifetime of addresses ends no service, and this node's configuration may have one that the peer's lacks. */
function enforcementOfPeer({ facts }: LeaseStep, { enforcement: { kind } }: LeaseTerms): Enforcement['kind'] {
  return kind === 'lifetime' && facts.resources?.areAllAddresses !== true ? 'none' : kind;
}

/** Extends the lease without the peer: by a vote, or because an operator has confirmed that the peer is off. */
export function extendLeaseAlone(step: LeaseStep): void {
  const { state, facts } = step;
  const { vote } = state.witness;
  // A vote keeps a lease going, but begins a new one only when the peer's resources have ended.
  const mayBegin = facts.peerConfirmedOffBy !== undefined || peerEndedBy(step) !== undefined;
  if (!isLeaseValid(state) && !mayBegin) return;
  if (vote !== undefined && !isWatchdogWeakened(state)) extendLease(step, vote.confirmedUs);
  if (!hasLastingRight(step)) return;
  // This right does not expire. The lease stays short all the same, so that it can end soon once the peer is back.
  const { leaseMs, renewMs } = timingOf(step);
  const lengthUs = Math.max(leaseMs, state.restartLeaseMs) * usPerMs;
  if (state.untilUs <= state.nowUs + lengthUs - renewMs * usPerMs) state.untilUs = state.nowUs + lengthUs;
  wakeAt(state, state.untilUs - lengthUs + renewMs * usPerMs);
}

export function takeoverAbility(step: LeaseStep): TakeoverAbility {
  const { record, witness } = step.state;
  const { peerTerms } = record;
  if (peerTerms?.witness !== witness.id || !isWitnessAgreed(step)) return 'unbound';
  if (record.hasCeded) return 'ceded';
  if (hasVote(step)) return enforcementOfPeer(step, peerTerms);
  if (isBarredFromVote(step)) return 'weakened';
  if (witness.problem !== undefined) return 'unreachable';
  if (witness.holder === undefined) return 'unasked';
  if (witness.observed !== undefined && !acceptsSource(step.state, witness.observed)) return 'unconfirmed';
  if (witness.holder === 'peer') return 'outvoted';
  if (witness.holder === 'unrecorded') return 'unrecorded';
  return lacksSource(step.state) ? 'unconfirmed' : enforcementOfPeer(step, peerTerms);
}
