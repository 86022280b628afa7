/**
 * Who strikes first when the two lose sight of each other and both reach for their devices. Without an arbiter both
 * attempts may succeed, and then nothing runs anywhere. So the node that held less gives the other a head start; with
 * equal holdings the one whose name is the greater. Both know the same two reports, so both come to the same answer,
 * except for what changed in the last moment before the silence (S5).
 */

import { compareText } from '../../base/types.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { isHeartbeat3Peer, isOwnerOf, type NodeState } from '../state.ts';

/** 0: at once. */
export function delayBeforeFirstAttemptMs(state: NodeState): number {
  const fixedMs = state.options.fencing?.fixedDelayMs;
  const delayMs = state.options.fencing?.delayMs ?? 0;
  // A restarted daemon does not know who held more. A peer that is alive gets a full head start, even if it delays its own attempt.
  if (state.fencing.inherited !== undefined) return Math.max(fixedMs ?? 0, delayMs) + delayMs;
  if (fixedMs !== undefined) return fixedMs;
  const ours = state.groups.filter((group) => isHeld(group.ownership)).length;
  const theirs = countHeldThere(state);
  const first = ours === theirs ? compareText(state.options.self, state.options.peer) < 0 : ours > theirs;
  return first ? 0 : delayMs;
}

/** By the peer's own names, as it counts itself: only one of the two may have read of a change. */
function countHeldThere(state: NodeState): number {
  const { heartbeat3: classic, report } = state.peer;
  if (isHeartbeat3Peer(state))
    return state.groups.filter((group) => classic.held[isOwnerOf(state, group) ? 'ours' : 'theirs']).length;
  return (report?.groups ?? []).filter(({ ownership }) => isHeld(ownership)).length;
}
