/**
 * Instances that differ (`globally-unique=true`) have roles that differ, and where there is one Promoted role for all of them, each
 * role rules out the others. So whoever takes one up must be as sure of the others as of the one: what may be started here would be
 * permitted for each, and the other node is offered no more than one at a time.
 */
import type { GroupState } from '../groups/group-state.ts';
import { factsFor, peerStatementOf } from '../ownership/facts.ts';
import { evidenceFor } from '../ownership/gate.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';

const exclusiveGroupsOf = (
  { groups }: NodeState,
  { configuration: { rivals: exclusiveKeys = [] } }: GroupState,
): readonly GroupState[] =>
  exclusiveKeys.length === 0 ? [] : groups.filter(({ key }) => exclusiveKeys.some((exclusive) => exclusive === key));

const isHeldAtPeer = (state: NodeState, group: GroupState): boolean =>
  group.stopFailedAtPeer || isHeld(peerStatementOf(state, group)?.ownership ?? 'stopped');

/** Nobody else has it, and nobody can take it up on our word. */
export function isFreeOfExclusiveRoles(state: NodeState, group: GroupState): boolean {
  const { self } = state.options;
  return exclusiveGroupsOf(state, group).every((exclusive) => {
    if (exclusive.ownership !== 'stopped') return false;
    // What the coordinator offers it does not take up itself.
    return exclusive.owner === self ? evidenceFor(factsFor(state, exclusive)).ok : !isHeldAtPeer(state, exclusive);
  });
}

export function mayOffer(state: NodeState, group: GroupState): boolean {
  return exclusiveGroupsOf(state, group).every(
    (exclusive) => exclusive.ownership === 'stopped' && !isHeldAtPeer(state, exclusive),
  );
}
