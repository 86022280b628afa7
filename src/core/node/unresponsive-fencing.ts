/** Decides whether a peer behind a one-way link must be fenced. fencing/unenforced-peer.ts reads the result. */
import { crmResource } from '../config/crm-configuration.ts';
import { hasProof, needsDeviceAfterLease } from './fencing/unenforced-peer.ts';
import type { GroupState } from './groups/group-state.ts';
import { isUnmanaged } from './groups/maintenance.ts';
import { isPeerUnresponsive } from './membership/unresponsive-peer.ts';
import { isStalePeerAlive } from './ownership/facts.ts';
import { isHeld } from './ownership/ownership-state.ts';
import type { NodeState } from './state.ts';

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

function blocksStart(state: NodeState): boolean {
  if (!needsDeviceAfterLease(state) || !isPeerUnresponsive(state) || isStalePeerAlive(state)) return false;
  return wantedGroups(state).some(({ ownership }) => !isHeld(ownership));
}

function wantedGroups(state: NodeState): GroupState[] {
  return state.groups.filter(
    (group) => !isUnmanaged(state, group) && crmResource(state.options.crm, group.key)?.isDisabled !== true,
  );
}
