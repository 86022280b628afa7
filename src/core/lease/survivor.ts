/**
 * Keeps track of which node serves alone, so that it can serve again after a restart. The node notes that on its own
 * disk, and corrects a witness that still names the peer.
 */
import type { LeaseRecord } from './record.ts';
import { acceptsSource } from './source.ts';
import { isLeaseValid, isOnDisk, type LeaseState, type LeaseStep } from './state.ts';
import { isTogether } from './turn.ts';
import type { WitnessAnswer, WitnessRequest } from './witness-request.ts';

export function settleSurvivor(step: LeaseStep): void {
  const { state, facts } = step;
  const { record, witness } = state;
  const hasVote = record.holdsCession || witness.vote !== undefined;
  if (isTogether(step) || record.hasCeded || (witness.wasOutvoted && !hasVote)) state.record = withoutSurvivor(record);
  else if (hasVote && isLeaseValid(state) && record.survivorSinceUs === undefined)
    state.record = { ...record, survivorSinceUs: state.nowUs };
  if (facts.witness?.keepsState !== true) endSeizure(state);
  else if (namesPeerWrongly(step)) state.record = { ...state.record, isSeizing: true };
}

export function withoutSurvivor(record: LeaseRecord): LeaseRecord {
  const { survivorSinceUs, ...rest } = record;
  return survivorSinceUs === undefined ? record : rest;
}

/** A peer that cannot reach the witness cedes its vote without having released it there. */
function namesPeerWrongly(step: LeaseStep): boolean {
  const { state } = step;
  const { record, witness } = state;
  if (!record.holdsCession || record.hasCeded || isTogether(step)) return false;
  return witness.holder === 'peer' && witness.failures === 0 && acceptsSource(state, witness.observed);
}

/** Returns whether this node takes the witness's vote from a peer that has ceded it. */
export const seizesCededVote = (step: LeaseStep): boolean =>
  namesPeerWrongly(step) && step.state.record.isSeizing === true && isOnDisk(step.state, (on) => on.isSeizing === true);

/** After these answers, no earlier request can take effect any more. */
export function readSeizure(state: LeaseState, request: WitnessRequest, answer: WitnessAnswer): void {
  if (answer.ok && (answer.holder === 'self' || request === 'release' || request === 'create')) endSeizure(state);
}

function endSeizure(state: LeaseState): void {
  const { isSeizing, ...record } = state.record;
  if (isSeizing === true) state.record = record;
}
