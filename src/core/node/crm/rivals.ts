/**
 * Instances that differ (`globally-unique=true`) have roles that differ, and where there is one Promoted role for all of them, each
 * role rules out the others. So whoever takes one up must be as sure of the others as of the one: what may be started here would be
 * permitted for each, and the other node is offered no more than one at a time.
 */
import type { GroupState } from '../groups/group-state.ts';
import { factsFor, statementOf } from '../holdings/facts.ts';
import { evidenceFor } from '../holdings/gate.ts';
import { isHeld } from '../holdings/letters.ts';
import type { NodeState } from '../state.ts';

const rivalsOf = ({ groups }: NodeState, { configuration: { rivals = [] } }: GroupState): readonly GroupState[] =>
  rivals.length === 0 ? [] : groups.filter(({ key }) => rivals.some((rival) => rival === key));

const isHeldAtPeer = (state: NodeState, group: GroupState): boolean =>
  group.stuckAtPeer || isHeld(statementOf(state, group)?.ownership ?? 'stopped');

/** Nobody else has it, and nobody can take it up on our word. */
export function isWithoutRival(state: NodeState, group: GroupState): boolean {
  const { self } = state.options;
  return rivalsOf(state, group).every((rival) => {
    if (rival.ownership !== 'stopped') return false;
    // What the coordinator offers it does not take up itself.
    return rival.owner === self ? evidenceFor(factsFor(state, rival)).ok : !isHeldAtPeer(state, rival);
  });
}

export function mayOffer(state: NodeState, group: GroupState): boolean {
  return rivalsOf(state, group).every((rival) => rival.ownership === 'stopped' && !isHeldAtPeer(state, rival));
}
