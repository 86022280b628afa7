/**
 * Quorum of a pair: each node has one vote. With `two_node` (the default) one node alone goes on, and fencing, not votes, keeps both
 * from serving: so a node that starts alone, where fencing is configured, has no quorum before it has seen the other one or
 * knows it to be off (`wait_for_all`). Without `two_node` one vote of two is no majority. Derived anew for every question.
 */
import { isHeld } from './ownership/ownership-state.ts';
import { type NodeState, needsProof } from './state.ts';

export interface QuorumView {
  readonly isQuorate: boolean;
  /** Code of the reason; the catalogue has the words. */
  readonly code: 'quorum-both' | 'quorum-alone' | 'quorum-waits' | 'quorum-minority';
  readonly isPeerHere: boolean;
  readonly isTwoNode: boolean;
  readonly waitsForAll: boolean;
}

export const votes = { expected: 2 } as const;

export function quorumOf(state: NodeState): QuorumView {
  const { peer, options } = state;
  const isPeerHere = peer.presence === 'up';
  const isTwoNode = options.isTwoNode !== false;
  const waitsForAll = isTwoNode && needsProof(state) && options.fencing?.waitForAll !== false;
  const view = { isPeerHere, isTwoNode, waitsForAll };
  if (isPeerHere) return { ...view, isQuorate: true, code: 'quorum-both' };
  if (!isTwoNode) return { ...view, isQuorate: false, code: 'quorum-minority' };
  if (waitsForAll && isStillWaiting(state)) return { ...view, isQuorate: false, code: 'quorum-waits' };
  return { ...view, isQuorate: true, code: 'quorum-alone' };
}

/** Whoever serves has had its reasons, and goes on, also with a new daemon. */
function isStillWaiting({ peer, fencing, groups }: NodeState): boolean {
  if (peer.presence !== 'never' || fencing.peerSeen || fencing.proof !== undefined) return false;
  if (fencing.inherited !== undefined) return false;
  return !groups.some(({ ownership }) => isHeld(ownership));
}
