/**
 * Cancels a fence attempt whose target turns out to be alive, and warns that the device may still carry it out.
 * workflow.ts calls both functions. The alarm lasts for 30 s; if the peer falls silent in that time, the log names the
 * device as the likely cause.
 */

import { arm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeState } from '../state.ts';

/** How long a device may still carry out an attempt that was cancelled. */
export const lateEffectUs = 30 * usPerSecond;

/** Cancels the running attempt: S6 (no fencing without a reason). The device may already have accepted the request. */
export function cancelAttempt(state: NodeState): void {
  const { attempt } = state.fencing;
  if (attempt === undefined) return;
  // This effect aborts the attempt. Its result still arrives, and is ignored.
  state.effects.push({ type: 'endFence', attempt: attempt.id });
  const untilUs = state.nowUs + lateEffectUs;
  state.fencing.cancelled = { device: attempt.device, untilUs, isReported: false };
}

/**
 * Raises the alarm `fencing-called-back` (the attempt was cancelled) once the peer is heard; `isReported` records that.
 * The alarm ends when its time is over or the peer is no longer up. If the peer has fallen silent,
 * `fencing-struck-late` is logged.
 */
export function settleCancelledAttempt(state: NodeState): void {
  const { cancelled } = state.fencing;
  if (cancelled === undefined) return;
  const fields = { peer: state.options.peer, device: cancelled.device };
  const isHeard = state.peer.presence === 'up';
  if (isHeard && !cancelled.isReported) {
    const problem = { code: 'fencing-called-back', fields };
    raiseAlarm(state, problem);
    state.effects.push({ type: 'log', level: 'warning', message: problem });
    // This function runs after each event, so the timer only has to wake the daemon when the alarm is to end.
    arm(state.timers, 'fencing called back', cancelled.untilUs);
    state.fencing.cancelled = { ...cancelled, isReported: true };
  }
  if (isHeard && state.nowUs < cancelled.untilUs) return;
  // This is also reached without an alarm, if the attempt was cancelled while the peer was not up.
  state.fencing.cancelled = undefined;
  endAlarm(state, 'fencing-called-back');
  if (state.peer.presence !== 'silent' || !cancelled.isReported) return;
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'fencing-struck-late', fields } });
}
