/**
 * Lets the holder of the witness's vote use a fence device wherever it would otherwise rely on the peer's watchdog. That
 * includes a peer that this daemon has never heard, and one that it hears over a one-way link.
 */
import { crmResource } from '../../config/crm-configuration.ts';
import type { GroupState } from '../groups/group-state.ts';
import { isUnmanaged } from '../groups/maintenance.ts';
import { isPeerUnresponsive } from '../membership/unresponsive-peer.ts';
import { isStalePeerAlive } from '../ownership/facts.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { hasEnabledDevices } from './policy.ts';

/** Returns whether this node has the vote and the peer's lease has ended, but only a device can end its resources. */
export const needsDeviceAfterLease = ({ lease, options }: NodeState): boolean =>
  lease?.isValid === true && lease.peerEndedBy === 'none' && hasEnabledDevices(options);

const hasProof = ({ fencing }: NodeState): boolean => (fencing.proof ?? fencing.unrecorded) !== undefined;

/** The peer returns behind the same fault, so it is fenced only for a start, and not again if that has not helped. */
export function settleUnresponsiveFencing(state: NodeState): void {
  const { fencing, peer } = state;
  if (hasProof(state)) {
    if (fencing.unresponsivePeer === 'due') fencing.unresponsivePeer = 'fenced';
  } else if (fencing.unresponsivePeer === 'fenced') {
    const isInContact = peer.presence === 'up' && peer.fresh && peer.notReceivingSinceUs === undefined;
    if (isInContact || wantedGroups(state).every(({ ownership }) => ownership === 'running'))
      delete fencing.unresponsivePeer;
  } else if (blocksStart(state)) fencing.unresponsivePeer = 'due';
  // A slow device confirms only after the peer has fallen silent.
  else if (fencing.unresponsivePeer === 'due' && peer.presence !== 'silent') delete fencing.unresponsivePeer;
}

/** The demand outlasts the fencing until the peer counts as silent, because its end would discard the proof. */
export function fencesUnresponsivePeer(state: NodeState): boolean {
  const { unresponsivePeer } = state.fencing;
  if (state.peer.presence !== 'up') return false;
  return unresponsivePeer === 'due' || (unresponsivePeer === 'fenced' && hasProof(state));
}

function blocksStart(state: NodeState): boolean {
  if (!needsDeviceAfterLease(state) || !isPeerUnresponsive(state) || isStalePeerAlive(state)) return false;
  return wantedGroups(state).some(({ ownership }) => !isHeld(ownership));
}

function wantedGroups(state: NodeState): GroupState[] {
  return state.groups.filter(
    (group) => !isUnmanaged(state, group) && crmResource(state.options.crm, group.key)?.isDisabled !== true,
  );
}
