/**
 * Keeps a globally unique clone from being promoted twice, for plan-runner.ts. With `globally-unique=true` each
 * instance has a Promoted role with its own key, so the ownership gate sees different groups. If only one instance may
 * be promoted, these roles exclude each other, and the configuration lists the others as `exclusiveWith`. A node may
 * then start a role only if none of the others runs or could be started on either node, and the peer is offered only
 * one role at a time.
 *
 * Terms:
 * - In crm mode, a group is one resource or Promoted role.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - An offer is a reported state that lets the peer start the group.
 * - A node holds a group that runs or may run there.
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 * - The `owner` of a group is the coordinator, which may start it unasked. The other node starts it only when it is
 *   offered.
 * - `ownership` is the group's state on this node, such as `stopped`, `offered` or `running`.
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

/**
 * Returns whether the peer's last keepalive showed the group as held, or its stop has failed there. A group that the
 * peer has not reported counts as stopped.
 */
const isHeldAtPeer = (state: NodeState, group: GroupState): boolean =>
  group.stopFailedAtPeer || isHeld(peerStatementOf(state, group)?.ownership ?? 'stopped');

/**
 * Returns whether this node may start the role: no excluding role is held on either node, and the peer cannot be about
 * to start one.
 */
export function isFreeOfExclusiveRoles(state: NodeState, group: GroupState): boolean {
  const { self } = state.options;
  return exclusiveGroupsOf(state, group).every((exclusive) => {
    if (exclusive.ownership !== 'stopped') return false;
    // If this node coordinates, the gate must permit a start of the other role too. That proves that the peer neither
    // holds it nor can still act on an earlier offer. `factsFor` collects what the gate judges by, and `evidenceFor` is
    // its verdict. Neither starts anything.
    if (exclusive.owner === self) return evidenceFor(factsFor(state, exclusive)).ok;
    // Otherwise the peer coordinates. It never starts one role while it offers us another, so its report is enough.
    return !isHeldAtPeer(state, exclusive);
  });
}

/**
 * Returns whether the coordinator may offer the role to the peer: every excluding role is `stopped` here, and so not on
 * offer either, and the peer holds none of them.
 */
export function mayOffer(state: NodeState, group: GroupState): boolean {
  return exclusiveGroupsOf(state, group).every(
    (exclusive) => exclusive.ownership === 'stopped' && !isHeldAtPeer(state, exclusive),
  );
}
