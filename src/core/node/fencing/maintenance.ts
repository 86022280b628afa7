/**
 * Decides when maintenance mode or unmanaged resources keep this node from fencing a lost peer automatically.
 * workflow.ts checks this before it fences, since fencing would stop resources that the cluster must not touch. An
 * administrator's order is always carried out.
 *
 * A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 */

import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import { guardianHasStoppedAll } from '../ownership/peer-guardian.ts';
import { managedAgainAtPeer, unmanagedAtPeer } from '../ownership/unmanaged-at-peer.ts';
import type { NodeState } from '../state.ts';
import { isOrderedByOperator } from './fencing-state.ts';

/**
 * Returns whether the peer's daemon has ended cleanly, by a shutdown or through its guardian, and has left unmanaged
 * resources running. Unlike after other clean exits, such a peer can still be fenced or confirmed to be off.
 */
export function hasLeftResourcesRunning(state: NodeState): boolean {
  const { presence } = state.peer;
  return (
    unmanagedAtPeer(state).length > 0 && (presence === 'left' || (presence !== 'up' && guardianHasStoppedAll(state)))
  );
}

/**
 * Returns whether automatic fencing is held back. It is while the whole cluster is in maintenance mode, and for a peer
 * that left unmanaged resources running. There is one exception: if that peer's daemon failed instead of shutting down
 * (`left`), the peer is fenced as soon as one of those resources is to be managed again. The cluster needs to know that
 * the resource has stopped there before it may start it here.
 */
export function isFencingSuspended(state: NodeState): boolean {
  const { options, peer } = state;
  if (isOrderedByOperator(state.fencing)) return false;
  if (options.crm?.maintenance?.isClusterWide === true) return true;
  if (!hasLeftResourcesRunning(state)) return false;
  return peer.presence === 'left' || managedAgainAtPeer(state).length === 0;
}

/**
 * Raises and logs the `fencing-suspended` alarm while a lost (`silent`) peer is spared, and ends it otherwise.
 * `isSpared` means that only maintenance keeps this node from fencing the peer.
 */
export function noteSparedPeer(state: NodeState, isSpared: boolean): void {
  const code = 'fencing-suspended';
  if (!isSpared || state.peer.presence !== 'silent') return endAlarm(state, code);
  if (hasAlarm(state, code)) return;
  const problem = { code, fields: { peer: state.options.peer } };
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'warning', message: problem });
}
