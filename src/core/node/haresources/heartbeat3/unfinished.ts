/**
 * A real Heartbeat that has agreed to take something waits for our `done`, for an hour, and ignores every other handover
 * until then, its own as well. After a stop that failed here that `done` may never be said: the group may still run (S9).
 * But `done` names a class, and not the one that was asked for: for a class of which nothing is held here it is true, and
 * ends the waiting. Mostly that is the peer's own, which it runs already.
 */

import { messageOf } from '../../../transport/codec/message.ts';
import type { ResourceClass } from '../../heartbeat3-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../../state.ts';
import { noteHanded } from './handover.ts';
import { classOf } from './peer.ts';

/** A handover to it has ended here after it had agreed, and before everything was stopped. */
export function noteUnfinished({ peer }: NodeState): void {
  peer.heartbeat3.waitsForDone = true;
}

/** Called after every event while no handover is under way. */
export function settleUnfinished(state: NodeState): void {
  if (state.peer.heartbeat3.waitsForDone && isHeartbeat3Peer(state)) sendUnblockingDone(state);
}

/** Also for a peer that ignores us, whatever it may be waiting for: an earlier life of ours may have left it waiting. */
export function sendUnblockingDone(state: NodeState): void {
  const { peer } = state;
  if (peer.presence !== 'up' || !peer.fresh || stageOf(state) !== 'member' || !state.hostReady) return;
  const { heartbeat3 } = peer;
  const free = (['theirs', 'ours'] as const).find(
    (resourceClass) => isFree(state, resourceClass) && (heartbeat3.waitsForDone || heartbeat3.held[resourceClass]),
  );
  if (free === undefined) return;
  const scope = free === 'theirs' ? 'foreign' : 'local';
  // What it has claimed already is no news to it; the rest only it may start from now on.
  if (!heartbeat3.held[free]) noteHanded(state, scope);
  heartbeat3.waitsForDone = false;
  state.effects.push({ type: 'send', message: messageOf('ask_resources', { rsc_hold: scope, info: 'done' }) });
}

/** Nothing of it runs here, or may run, or is about to. */
function isFree(state: NodeState, wanted: ResourceClass): boolean {
  const groups = state.groups.filter((group) => classOf(state, group) === wanted);
  return groups.every((group) => group.ownership === 'stopped' || group.ownership === 'offered');
}
