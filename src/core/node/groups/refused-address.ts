/** Forgets a start that failed because the address was in use, when the user turns out to be the peer that was not heard. */

import { peerStatementOf } from '../ownership/facts.ts';
import type { NodeState } from '../state.ts';
import { endBackOff } from './back-off.ts';
import { sendToGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';

/** Returns whether the failure has just been forgotten. */
export function settleRefusedAddress(state: NodeState, group: GroupState): boolean {
  if (group.wasRefusedAlone !== true || state.peer.presence !== 'up' || !state.peer.fresh) return false;
  if (group.ownership === 'stopping') return false;
  // A peer that heard this node first may have released the address, and start it again only now.
  if (peerStatementOf(state, group)?.ownership !== 'running') return false;
  group.wasRefusedAlone = false;
  endBackOff(state, group, 'start');
  group.lastFailure = undefined;
  if (group.ownership === 'startFailed') sendToGroup(state, group, { type: 'cleanup' });
  return true;
}
