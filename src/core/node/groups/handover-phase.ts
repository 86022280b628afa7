/** Where the handover stands that is under way, for the rules that go by it. */
import { setOf } from '../../base/derived.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';

export const isHandingOver = (state: NodeState): boolean => state.handoverPhase.value !== 'idle';

/** This node has agreed to give the group away, and the peer waits for it. */
export function isGivingAway(state: NodeState, group: GroupState): boolean {
  const phase = state.handoverPhase.value;
  const giving = phase === 'releasing' || phase === 'handing';
  return giving && isInHandover(state, group.key);
}

export const isInHandover = ({ handover }: NodeState, key: string): boolean =>
  handover !== undefined && setOf(handover.keys).has(key);
