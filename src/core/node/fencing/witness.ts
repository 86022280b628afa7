/**
 * How a witness changes the fencing rules (workflow.ts). Only the node with the witness's vote may fence a lost peer, so
 * there is no race and no delay. If no device confirms the fencing in time (device-wait.ts), the end of the peer's lease
 * serves as the proof: the confirmation that permits starting the peer's resources. The lease machine (core/lease) says
 * when it has ended.
 */

import type { FenceProof } from '../evidence.ts';
import { unmanagedAtPeer } from '../ownership/unmanaged-at-peer.ts';
import type { NodeState } from '../state.ts';
import { needsEnforcement } from './fencing-state.ts';
import { hasLeftResourcesRunning } from './maintenance.ts';
import { fencingPolicyOf } from './policy.ts';
import { canAttempt, trustedDevices } from './power.ts';
import { lastPeerGeneration } from './predecessor.ts';

/** Returns whether a lost peer is not fenced, because this node lacks the vote or a device. An order is carried out. */
export function isLeftToWitness(state: NodeState): boolean {
  const { lease, fencing, peer } = state;
  if (lease === undefined || fencing.ordered !== undefined || peer.presence === 'up') return false;
  if (fencing.confirmation?.attemptsBeforeInsisting !== undefined) return false;
  return !lease.hasVote || !canAttempt(state);
}

/**
 * Returns whether the pair accepts a takeover although nothing enforces the end of the lease. It does if it has no
 * fencing but the witness, since it would otherwise take over on silence alone. Devices that are removed while the
 * peer is silent still count (pair-rule.ts).
 */
export function acceptsUnenforced({ options, fencing }: NodeState): boolean {
  return fencingPolicyOf(options) === 'witness' && !needsEnforcement(fencing);
}

/** Returns the proof for a lost peer whose lease has ended, or `undefined` if there is none yet. */
export function proofByWitness(state: NodeState): FenceProof | undefined {
  const { lease, fencing, nowUs, peer } = state;
  const enforcement = lease?.isValid === true ? lease.peerEndedBy : undefined;
  if (enforcement === undefined || peer.presence === 'up' || hasLeftResourcesRunning(state)) return undefined;
  if (enforcement === 'none' && !acceptsUnenforced(state)) return undefined;
  // The enforcement stands still on a guest that its hypervisor has locked or saved.
  if (canAttempt(state) && trustedDevices(state).includes(fencing.resumableBy ?? '')) return undefined;
  // Unmanaged resources outlive a lease, so a device that is at work may finish first.
  const isDeviceAtWork = fencing.attempt !== undefined && fencing.lastFailure === undefined;
  if (isDeviceAtWork && unmanagedAtPeer(state).length > 0) return undefined;
  return {
    by: 'witness',
    name: 'witness',
    action: enforcement,
    verified: false,
    peerGeneration: lastPeerGeneration(state),
    requestedUs: peer.presence === 'silent' ? peer.silentSinceUs : nowUs,
    confirmedUs: nowUs,
  };
}
