/**
 * With `globally-unique=true`, each instance of a clone has a Promoted role with its own key. If only one instance may
 * be promoted, these roles exclude each other. The ownership gate enforces that. The rules here keep the nodes from
 * asking for two such roles at once, which the gate would refuse for ever.
 */
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import { copyRanks } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';
import { copyRankOf } from './probe-state.ts';

export const exclusiveRolesOf = (
  { groups }: NodeState,
  { configuration: { exclusiveWith: exclusiveKeys = [] } }: GroupState,
): readonly GroupState[] =>
  exclusiveKeys.length === 0 ? [] : groups.filter(({ key }) => exclusiveKeys.some((exclusive) => exclusive === key));

const isHeldAtPeer = (state: NodeState, group: GroupState): boolean =>
  group.stopFailedAtPeer || isHeld(peerStatementOf(state, group)?.ownership ?? 'stopped');

/**
 * Returns whether the coordinator may offer the role to the peer: every excluding role is `stopped` here, and so not on
 * offer either, and the peer holds none of them.
 */
export function mayOffer(state: NodeState, group: GroupState): boolean {
  return exclusiveRolesOf(state, group).every(
    (exclusive) => exclusive.ownership === 'stopped' && !isHeldAtPeer(state, exclusive),
  );
}

/**
 * Returns whether a role that a probe has found must be demoted in favour of another one. The role that the cluster
 * chose stays. One that the peer has found is left to the tie-break in probe-verdict.ts, because a second rule could
 * make both nodes yield.
 */
export function yieldsToExclusiveRole(state: NodeState, found: GroupState): boolean {
  // The state of an unmanaged role may be outdated. The probes at the end of the maintenance decide.
  if (isUnmanaged(state, found)) return false;
  return exclusiveRolesOf(state, found).some((other) => {
    const atPeer = state.peer.presence === 'up' ? peerStatementOf(state, other) : undefined;
    const isChosenHere = other.ownership === 'offered' || isPromoted(other.ownership);
    const isChosenAtPeer = isPromoted(atPeer?.ownership) && atPeer?.staysRunning !== true;
    const isFoundHere = (other.probe?.running.length ?? 0) > 0;
    return isChosenHere || isChosenAtPeer || (isFoundHere && outranks(other, found));
  });
}

function outranks(role: GroupState, other: GroupState): boolean {
  const lead = copyRanks.indexOf(copyRankOf(role.probe)) - copyRanks.indexOf(copyRankOf(other.probe));
  return lead > 0 || (lead === 0 && role.key < other.key);
}

const isPromoted = (ownership: OwnershipState | undefined): boolean =>
  ownership === 'starting' || ownership === 'running' || ownership === 'stopFailed';
