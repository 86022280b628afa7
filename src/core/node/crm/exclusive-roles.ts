/**
 * Keeps a globally unique clone from being promoted twice, for plan-runner.ts. With `globally-unique=true` each
 * instance has a Promoted role with its own key, so the ownership gate sees different groups. If only one instance may
 * be promoted, these roles exclude each other, and the configuration lists the others as `exclusiveWith`. A node may then
 * start a role only if it is equally sure that none of the others runs, and the peer is offered only one at a time.
 *
 * Terms:
 * - In crm mode, a group is one resource or Promoted role.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - An offer is a reported state that lets the peer start the group.
 * - A node holds a group that runs or may run there.
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 */
import type { GroupState } from '../groups/group-state.ts';
import { factsFor, peerStatementOf } from '../ownership/facts.ts';
import { evidenceFor } from '../ownership/gate.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';

const exclusiveGroupsOf = (
  { groups }: NodeState,
  { configuration: { exclusiveWith: exclusiveKeys = [] } }: GroupState,
): readonly GroupState[] =>
  exclusiveKeys.length === 0 ? [] : groups.filter(({ key }) => exclusiveKeys.some((exclusive) => exclusive === key));

const isHeldAtPeer = (state: NodeState, group: GroupState): boolean =>
  group.stopFailedAtPeer || isHeld(peerStatementOf(state, group)?.ownership ?? 'stopped');

/** Returns whether no excluding role is held on either node, and the peer cannot start one because of our reports. */
export function isFreeOfExclusiveRoles(state: NodeState, group: GroupState): boolean {
  const { self } = state.options;
  return exclusiveGroupsOf(state, group).every((exclusive) => {
    if (exclusive.ownership !== 'stopped') return false;
    // The peer owns it as coordinator, and does not start one role while it offers another.
    return exclusive.owner === self ? evidenceFor(factsFor(state, exclusive)).ok : !isHeldAtPeer(state, exclusive);
  });
}

export function mayOffer(state: NodeState, group: GroupState): boolean {
  return exclusiveGroupsOf(state, group).every(
    (exclusive) => exclusive.ownership === 'stopped' && !isHeldAtPeer(state, exclusive),
  );
}
