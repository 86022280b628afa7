/**
 * Derives whether this node has quorum, for the scheduler, the `#quorum` attribute and `pairbeat quorum`. Each node has
 * one vote. With `two_node` (the default), one node alone has quorum and fencing prevents a split brain. If fencing is
 * configured, a node that starts alone has no quorum until it has seen the peer or knows it to be off (`wait_for_all`).
 * Without `two_node`, both nodes are needed. With a witness, a node that is alone has quorum as long as it has a lease.
 */

import { reliesOnDevices } from '../lease/view.ts';
import { isHeld } from './ownership/ownership-state.ts';
import { type NodeState, needsProof } from './state.ts';

export interface QuorumView {
  readonly isQuorate: boolean;
  /**
   * The reason: both nodes are present, one is enough (`alone`), this node still `waits` to see its peer, or one vote
   * of two is a `minority`. With a witness, a node that is alone has a lease (`witness`) or has none.
   */
  readonly code:
    | 'quorum-both'
    | 'quorum-alone'
    | 'quorum-waits'
    | 'quorum-minority'
    | 'quorum-witness'
    | 'quorum-no-lease';
  readonly isPeerHere: boolean;
  readonly isTwoNode: boolean;
  readonly waitsForAll: boolean;
}

export const votes = { expected: 2 } as const;

export function quorumOf(state: NodeState): QuorumView {
  const { peer, options } = state;
  const isPeerHere = peer.presence === 'up';
  // `two_node off` has no effect in a pair with a witness, so it must not stop the survivor of a fallback.
  const isTwoNode = options.isTwoNode !== false || reliesOnDevices(state.fallback);
  // `needsProof` means that the pair uses fencing.
  const waitsForAll = isTwoNode && needsProof(state) && options.fencing?.waitForAll !== false;
  const view = { isPeerHere, isTwoNode, waitsForAll };
  if (isPeerHere) return { ...view, isQuorate: true, code: 'quorum-both' };
  if (state.lease?.isValid === true) return { ...view, isQuorate: true, code: 'quorum-witness' };
  if (state.lease !== undefined) return { ...view, isQuorate: false, code: 'quorum-no-lease' };
  if (!isTwoNode) return { ...view, isQuorate: false, code: 'quorum-minority' };
  if (waitsForAll && isStillWaiting(state)) return { ...view, isQuorate: false, code: 'quorum-waits' };
  return { ...view, isQuorate: true, code: 'quorum-alone' };
}

/**
 * Returns whether the peer has been neither heard in this boot nor confirmed to be off (`proof`). A node that already
 * holds resources keeps its quorum, even after a restart of the daemon.
 */
function isStillWaiting({ peer, fencing, groups }: NodeState): boolean {
  // `presence` covers only this daemon, while `peerSeen` also covers earlier daemons of this boot.
  if (peer.presence !== 'never' || fencing.peerSeen || fencing.proof !== undefined) return false;
  // The previous daemon of this boot had seen the peer.
  if (fencing.inherited !== undefined) return false;
  // A group is held if it runs, or may be running, on this node.
  return !groups.some(({ ownership }) => isHeld(ownership));
}
