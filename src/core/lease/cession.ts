/**
 * Lets a node cede its vote to the peer, which then needs no witness to keep its lease or to take over. The standby
 * does that while neither node reaches the witness, so that the active node survives the standby's failure. A node also
 * does it when it leaves the cluster.
 *
 * A cession is a promise, on disk, neither to use the witness's vote nor to take over. It ends only when the peer has
 * confirmed that it no longer relies on it.
 */
import type { LeaseMessage } from './message.ts';
import type { LeaseRecord } from './record.ts';
import { isWatchdogWeakened } from './reliance.ts';
import { hasUnknownExemption, isOnDisk, type LeaseState, type LeaseStep } from './state.ts';
import { isActiveNode, isTogether } from './turn.ts';

/** Returns whether this node tells the peer that it may use this node's vote. */
export function isOffering(state: LeaseState): boolean {
  return state.record.hasCeded && state.cession.isOffered && isOnDisk(state, ({ hasCeded }) => hasCeded);
}

/** A restart of the peer voids the stored cession, so the vote can be returned although the disk hangs or fails. */
export const hasCessionOf = ({ holdsCession, cededBy }: LeaseRecord, peerGeneration: number | undefined): boolean =>
  holdsCession && (cededBy === undefined || cededBy === peerGeneration);

/** Returns whether this daemon, or the next one, may use the peer's vote. */
export function mayHoldCession({ state, facts }: LeaseStep): boolean {
  const { record } = state;
  const isReturnStored = isOnDisk(state, (stored) => !hasCessionOf(stored, facts.peerGeneration));
  return record.holdsCession || record.isSeizing === true || !isReturnStored;
}

/** Offers or recalls the vote. While the nodes are apart, nothing changes: the peer may depend on the vote just then. */
export function settleCession(step: LeaseStep): void {
  const { state, facts } = step;
  // A peer that is off no longer holds the vote when it returns.
  if (facts.peerConfirmedOffBy === 'operator') state.record = { ...state.record, hasCeded: false };
  if (facts.peerIs !== 'up' || !isTogether(step)) return;
  const isOffered = shouldCede(step);
  if (isOffered === (state.record.hasCeded && state.cession.isOffered)) return;
  state.cession = { isOffered, sinceUs: state.nowUs };
  if (isOffered) state.record = { ...state.record, hasCeded: true };
  const code = isOffered ? 'witness-vote-ceded' : 'witness-vote-recalled';
  step.effects.push({ type: 'log', level: 'notice', message: { code, fields: { peer: facts.peer } } });
}

function shouldCede(step: LeaseStep): boolean {
  const { state, facts } = step;
  const flags = state.exchange.received?.flags ?? [];
  // During a fallback, the peer needs the vote until it is free, which a hung disk here can delay.
  const isPeerStillBound = state.record.awayWitness !== undefined && !flags.includes('free');
  if ((state.exchange.terms === undefined && !isPeerStillBound) || facts.isPeerLeaving) return false;
  if (facts.isLeaving) return facts.serves === 0;
  // The witness is also of no use to the peer while it names this node, which cannot reach it to release the vote.
  const isBlocked = flags.includes('outvoted') && !hasUnknownExemption(step);
  const isWitnessLost = state.witness.problem !== undefined && (flags.includes('noWitness') || isBlocked);
  return isWitnessLost === true && !isActiveNode(step);
}

/** Takes or returns the peer's vote, and ends this node's cession if the peer has read the recall and returned it. */
export function readCession(step: LeaseStep, { flags, echoUs }: LeaseMessage): void {
  const { state } = step;
  const { cession, record } = state;
  const isReturned = !cession.isOffered && echoUs > cession.sinceUs && !flags.includes('holdsCession');
  const isPeerUninformed = hasUnknownExemption(step) || isWatchdogWeakened(state);
  const holdsCession =
    flags.includes('cedes') || (record.holdsCession && (isPeerUninformed || record.isSeizing === true));
  // A peer that has just booted repeats its earlier offer, and recalls it at once if it reaches the witness.
  const isRepeated = record.holdsCession && !(flags.includes('cedes') && flags.includes('noWitness'));
  const cededBy = !holdsCession ? undefined : isRepeated ? record.cededBy : step.facts.peerGeneration;
  state.record = { ...record, holdsCession, cededBy, hasCeded: record.hasCeded && !isReturned };
}

/** Returns whether the peer could be given the only vote, and does not have it yet. */
export function canCede(step: LeaseStep): boolean {
  const { state, facts } = step;
  if (state.exchange.terms === undefined || facts.peerIs !== 'up' || facts.isPeerLeaving || !isTogether(step))
    return false;
  const isTaken = isOffering(state) && state.exchange.received?.flags.includes('holdsCession') === true;
  return !isTaken || mayHoldCession(step);
}
