/** Forgets a start that failed because the address was in use, when the user turns out to be the peer that was not heard. */
import { endBackOff } from '../groups/back-off.ts';
import { sendToGroup } from '../groups/group-driver.ts';
import type { GroupState } from '../groups/group-state.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import type { NodeState } from '../state.ts';

export function settleRefusedAddress(state: NodeState, group: GroupState): void {
  if (group.wasRefusedAlone !== true || state.peer.presence !== 'up' || !state.peer.fresh) return;
  if (group.ownership === 'stopping') return;
  group.wasRefusedAlone = false;
  if (peerStatementOf(state, group)?.ownership !== 'running') return;
  endBackOff(state, group, 'start');
  group.lastFailure = undefined;
  if (group.ownership === 'startFailed') sendToGroup(state, group, { type: 'cleanup' });
}
