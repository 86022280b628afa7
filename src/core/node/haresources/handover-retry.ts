/**
 * Repeats a handover request that the peer has not answered, for handover.ts. A Heartbeat 3 peer never refuses a
 * request. It ignores one that arrives while it is busy with another handover, or while it waits for a `done` (the
 * giver's "I have stopped the groups") that a previous daemon of this node never sent.
 */

import { pauseAfterWaiting } from '../../base/back-off.ts';
import { arm } from '../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../base/types.ts';
import { isHeartbeat3Peer, type NodeState } from '../state.ts';
import { sendUnblockingDone } from './heartbeat3/unfinished.ts';

/** A request that has no answer after this time has failed, as in Heartbeat. */
export const askGiveUpUs = 10 * usPerSecond;
const askAgainUs = 200 * usPerMs;
/** Heartbeat 3 treats each repetition as a new request, and requests lost messages itself. */
const askHeartbeatAgainUs = 2 * usPerSecond;
const askHeartbeatForUs = 60 * usPerSecond;

/** Schedules the next repetition. For a Pairbeat peer, the pause grows with the time already waited. */
export function armAskAgain(state: NodeState): void {
  const waitedUs = state.nowUs - (state.handover?.startedUs ?? state.nowUs);
  const pauseUs = isHeartbeat3Peer(state) ? askHeartbeatAgainUs : pauseAfterWaiting(waitedUs, askAgainUs);
  // When this timer fires, handover.ts sends the request again and calls this function again.
  arm(state.timers, 'handover again', state.nowUs + pauseUs);
}

/**
 * Called before each repetition to a Heartbeat 3 peer. Logs a warning for the first one. Only the first repetition
 * comes sooner than two pauses after the request.
 */
export function warnOfIgnoredRequest({ handover, nowUs, options, effects }: NodeState): void {
  if (handover === undefined || nowUs >= handover.startedUs + 2 * askHeartbeatAgainUs) return;
  const fields = { peer: options.peer, scope: handover.scope, forMs: askHeartbeatForUs / usPerMs };
  effects.push({ type: 'log', level: 'warning', message: { code: 'handover-ignored', fields } });
}

/**
 * Called when a request to a Heartbeat 3 peer times out. While it is still unanswered (the phase `asking`) and less
 * than a minute old, it gets more time, and the result is true. A harmless `done`, for groups that do not run here, is
 * sent too, in case the peer is waiting for one.
 */
export function extendRequest(state: NodeState): boolean {
  const { handover, nowUs } = state;
  if (handover === undefined || state.handoverPhase.value !== 'asking') return false;
  if (nowUs >= handover.startedUs + askHeartbeatForUs) return false;
  sendUnblockingDone(state);
  // When this timer fires, handover.ts calls this function again, and fails the handover if the result is false.
  arm(state.timers, 'handover limit', nowUs + askGiveUpUs);
  return true;
}
