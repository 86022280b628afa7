/**
 * Unblocks a Heartbeat 3 peer after a handover that this node could not finish. Having agreed, Heartbeat waits an hour
 * for our `done`, which permits it to start the groups, and ignores all other handovers. After a failed stop, this node
 * must not send `done` for that class of groups: S9 (a failed stop blocks every start).
 *
 * But Heartbeat accepts `done` for any class. So this node sends it for a class of which it holds nothing, usually the
 * peer's own.
 *
 * Heartbeat handles groups by class: `ours` are those that haresources assigns to this node, `theirs` the peer's. The
 * daemon settles after each event: it applies its rules in rounds until nothing changes.
 */

import { messageOf } from '../../../transport/codec/message.ts';
import type { ResourceClass } from '../../heartbeat3-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../../state.ts';
import { noteHanded } from './handover.ts';
import { classOf } from './peer.ts';

/** Records that a handover ended after the peer had agreed, but before everything had stopped. */
export function noteUnfinished({ peer }: NodeState): void {
  peer.heartbeat3.waitsForDone = true;
}

/** Called in every settle round without a handover. */
export function settleUnfinished(state: NodeState): void {
  if (state.peer.heartbeat3.waitsForDone && isHeartbeat3Peer(state)) sendUnblockingDone(state);
}

/**
 * Sends `done` for a class that is not held here. This is also used when the peer ignores our requests, since a
 * previous daemon may have left it waiting.
 */
export function sendUnblockingDone(state: NodeState): void {
  const { peer } = state;
  // `fresh` means that the peer's list of held classes is current, and `hostReady` that this node can run agents.
  if (peer.presence !== 'up' || !peer.fresh || stageOf(state) !== 'member' || !state.hostReady) return;
  const { heartbeat3 } = peer;
  // If the peer is known to wait (`waitsForDone`), any class that is stopped here will do. Otherwise only one that it
  // already holds is named, so that nothing moves.
  const free = (['theirs', 'ours'] as const).find(
    (resourceClass) => isFree(state, resourceClass) && (heartbeat3.waitsForDone || heartbeat3.held[resourceClass]),
  );
  if (free === undefined) return;
  // On the wire, `local` names the sender's class and `foreign` the receiver's.
  const scope = free === 'theirs' ? 'foreign' : 'local';
  // If the peer has not claimed the class yet, only the peer may start it from now on. `noteHanded` records the class
  // as handed over, which keeps this node from starting it.
  if (!heartbeat3.held[free]) noteHanded(state, scope);
  heartbeat3.waitsForDone = false;
  state.effects.push({ type: 'send', message: messageOf('ask_resources', { rsc_hold: scope, info: 'done' }) });
}

/**
 * Returns whether every group of the class is stopped here. An `offered` group is stopped too, and the peer may start
 * it.
 */
function isFree(state: NodeState, wanted: ResourceClass): boolean {
  const groups = state.groups.filter((group) => classOf(state, group) === wanted);
  return groups.every((group) => group.ownership === 'stopped' || group.ownership === 'offered');
}
