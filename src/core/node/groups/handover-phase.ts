/**
 * Tells the shared rules whether a handover is in progress, and which groups it concerns. A handover is the negotiated
 * move of groups to the peer in haresources mode (haresources/handover.ts). Reloads and monitors leave such groups as
 * they are.
 */
import { setOf } from '../../base/derived.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';

export const isHandingOver = (state: NodeState): boolean => state.handoverPhase.value !== 'idle';

/** Returns whether this node has agreed to give the group to the peer, which is waiting for it. */
export function isGivingAway(state: NodeState, group: GroupState): boolean {
  const phase = state.handoverPhase.value;
  // `releasing`: the groups are being stopped here. `handing`: the peer is starting them.
  const giving = phase === 'releasing' || phase === 'handing';
  return giving && isInHandover(state, group.key);
}

export const isInHandover = ({ handover }: NodeState, key: string): boolean =>
  handover !== undefined && setOf(handover.keys).has(key);
