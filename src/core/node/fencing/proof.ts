/**
 * Manages the proof: the confirmation, by a device or an administrator, that the peer is off. It permits starting the
 * peer's resources until a newer incarnation of the peer is heard, or until this node stalls and may have missed one.
 *
 * Late packets of the fenced incarnation are ignored. But a device may be wrong, so this node's reports name the fenced
 * generation (`pbfen`). A node that reads its own generation there releases everything and rejoins as a new
 * incarnation.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. A stall means that
 * the daemon did not run for longer than the deadtime. A report holds the group states that a node sends in every
 * keepalive.
 */

import { advance } from '../../base/machine.ts';
import { nodeName } from '../../base/types.ts';
import { type Message, textOf } from '../../transport/codec/message.ts';
import { hasAlarm, raiseAlarm } from '../alarms.ts';
import type { FenceProof } from '../evidence.ts';
import { forgetPeerReports } from '../ownership/facts.ts';
import { noteUnmanaged } from '../ownership/unmanaged-at-peer.ts';
import type { NodeState } from '../state.ts';
import { cutsOnlyStorage } from '../storage-access.ts';
import { noProof } from './fencing-state.ts';
import { fenceRequestMachine } from './request-machine.ts';

/**
 * Logs a device's confirmation and remembers whom it fenced. The proof is not usable until it has been written to disk.
 * Until then it is kept in `unrecorded`. An administrator's confirmation is skipped here, since the caller logs it and
 * no device is to blame if it is wrong.
 */
export function takeProof(state: NodeState, proof: FenceProof): void {
  const { peer } = state.options;
  const { by, name, action, verified, peerGeneration } = proof;
  if (by === 'operator') return;
  if (by === 'witness') {
    const message = { code: 'peer-lease-ended', fields: { peer, enforcement: action } };
    state.effects.push({ type: 'log', level: action === 'none' ? 'warning' : 'notice', message });
    const times = { us: proof.confirmedUs, startedUs: proof.requestedUs };
    const record = { kind: 'peerLeaseEnded', ...times, node: nodeName(peer), enforcement: action } as const;
    state.effects.push({ type: 'record', record });
    return;
  }
  state.fencing.lastFenced = { device: name, generation: peerGeneration };
  const fields = { peer, device: name, action, verified };
  const message = cutsOnlyStorage(state, name)
    ? { code: 'peer-cut-off', fields: { peer, device: name } }
    : { code: 'peer-fenced', fields };
  state.effects.push({ type: 'log', level: 'notice', message });
}

/**
 * Makes the proof usable for starts. Discards the fenced peer's reports, and the list of unmanaged resources that it
 * had left running.
 */
export function useProof(state: NodeState, proof: FenceProof): void {
  state.fencing.proof = proof;
  state.fencing.unrecorded = undefined;
  forgetPeerReports(state);
  // Fencing also ends the resources that the peer failed to stop, which lifts S9 (a failed stop blocks every start).
  if (proof.action !== 'none') for (const group of state.groups) group.stopFailedAtPeer = false;
  // Unmanaged resources outlive a lease.
  if (proof.by !== 'witness') noteUnmanaged(state, []);
}

/**
 * Restores the proof of a previous daemon of this boot, but only if the gap was shorter than the deadtime. After a
 * longer gap, a reset peer may have returned and been told by an administrator that this node is off. Then S7 (a
 * booting node waits for its peer) applies. `withoutGap` says that the gap was that short, and `recorded` is the
 * content of the file on disk.
 */
export function adoptProof(state: NodeState, proof: FenceProof | undefined, withoutGap: boolean): void {
  const { fencing } = state;
  if (proof === undefined) return;
  // This is set even if the proof is rejected, so that `recordProof` sees a difference and clears the file.
  fencing.recorded = recordOf(state, proof);
  if (!withoutGap) return;
  // The peer counts as heard in this boot, unless a device only found it off: that permits starts, but no fencing.
  // The journal of an earlier release has no stored generation, and must replay as it ran.
  fencing.peerSeen = proof.by !== 'device' || proof.peerGeneration !== 0 || fencing.storedPeerGeneration === undefined;
  // Moves the fence request to its phase `confirmed`. The event `operatorConfirmed` skips the attempts, whoever gave
  // the proof.
  for (const event of [{ type: 'operatorConfirmed' }, { type: 'recorded' }] as const)
    fencing.phase = advance(fenceRequestMachine, fencing.phase, event).snapshot;
  // The journal of an earlier release has no stored generation, and its replay must not gain a write.
  fencing.proof = fencing.storedPeerGeneration === undefined ? proof : { ...proof, adoptedUs: state.nowUs };
  // A peer that is off runs nothing, so the list of unmanaged resources that it left running is emptied.
  if (proof.by !== 'witness') noteUnmanaged(state, []);
}

/**
 * Returns the fenced generation for `pbfen`, or 0. A manual confirmation is not published, because it may be mistaken.
 */
export function fencedGeneration({ fencing }: NodeState): number {
  const proof = fencing.proof ?? fencing.unrecorded;
  return proof === undefined || proof.by === 'operator' ? 0 : proof.peerGeneration;
}

/**
 * Returns whether a packet is from a fenced incarnation. A Heartbeat 3 peer is exempt, because it cannot read `pbfen`.
 * `uuid` identifies the sending machine, and `peer.uuid` is empty until a peer has been heard.
 */
export function isOfFencedIncarnation(state: NodeState, generation: number, uuid = state.peer.uuid): boolean {
  // Generations are counted per machine, so a replacement machine may start with a lower one.
  if (state.peer.uuid !== '' && uuid !== state.peer.uuid) return false;
  return generation <= fencedGeneration(state) && state.peer.product !== 'heartbeat';
}

/** Raises an alarm, once, when a packet of the fenced incarnation arrives. */
export function heardFencedPeer(state: NodeState): void {
  if (hasAlarm(state, 'fenced-peer-heard')) return;
  const { proof, unrecorded } = state.fencing;
  // A peer whose lease has ended need not be off. It is releasing its resources, and then rejoins.
  if ((proof ?? unrecorded)?.by === 'witness') return;
  // A peer that was only cut off from the storage is expected to run.
  if (cutsOnlyStorage(state, (proof ?? unrecorded)?.name ?? '')) return;
  const problem = {
    code: 'fenced-peer-heard',
    fields: { peer: state.options.peer, device: (proof ?? unrecorded)?.name ?? '' },
  };
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'warning', message: problem });
}

/** Returns whether the peer's message names this node's current incarnation as fenced. */
export function namesUsAsFenced(state: NodeState, message: Message): boolean {
  const fencedText = textOf(message, 'pbfen');
  return (
    fencedText !== undefined &&
    /^[0-9a-f]{1,12}$/.test(fencedText) &&
    Number.parseInt(fencedText, 16) === state.generation
  );
}

/** Writes the proof to disk if it has changed, for a restarted daemon of this boot. Called at the end of a step. */
export function recordProof(state: NodeState): void {
  const { fencing } = state;
  const content = recordOf(state, fencing.proof ?? fencing.unrecorded);
  if (content === fencing.recorded) return;
  fencing.recorded = content;
  // The fence request waits for the write with this ID, for a limited time, before it uses a new proof.
  fencing.recordId = state.nextRecordId++;
  state.effects.push({ type: 'persist', recordId: fencing.recordId, name: 'fenced-peer.json', content });
}

function recordOf({ fencing }: NodeState, proof: FenceProof | undefined): string {
  if (proof === undefined) return noProof;
  const unheardGeneration = proof.peerGeneration === 0 ? fencing.storedPeerGeneration : undefined;
  return JSON.stringify({ fenced: proof, unheardGeneration });
}
