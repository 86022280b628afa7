/**
 * Lets the holder of the witness's vote use a fence device wherever it would otherwise rely on the peer's watchdog. That
 * includes a peer that this daemon has never heard, and one that it hears over a one-way link.
 */
import type { NodeState } from '../state.ts';
import { hasEnabledDevices } from './policy.ts';

/** Returns whether this node has the vote and the peer's lease has ended, but only a device can end its resources. */
export const needsDeviceAfterLease = ({ lease, options }: NodeState): boolean =>
  lease?.isValid === true && lease.peerEndedBy === 'none' && hasEnabledDevices(options);

export const hasProof = ({ fencing }: NodeState): boolean => (fencing.proof ?? fencing.unrecorded) !== undefined;

/** The demand outlasts the fencing until the peer counts as silent, because its end would discard the proof. */
export function fencesUnresponsivePeer(state: NodeState): boolean {
  const { unresponsivePeer } = state.fencing;
  if (state.peer.presence !== 'up') return false;
  return unresponsivePeer === 'due' || (unresponsivePeer === 'fenced' && hasProof(state));
}
