/**
 * Lets the fence devices finish before the end of the peer's lease counts. The enforcement of a lease stands still on a
 * paused virtual machine, which only a device can end. The wait is bounded, because a BMC may have lost its power.
 */
import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { defaultFenceWaitMs } from '../../config/directives/fencing.ts';
import type { NodeState } from '../state.ts';
import { mayDeviceStillConfirm } from './device-wait-rule.ts';
import { fencePhaseOf } from './fencing-state.ts';
import { canAttempt, trustedDevices } from './power.ts';
import { isSbdDevice } from './sbd.ts';

/** Returns the longest wait. An SBD device relies on the peer's watchdog, as the lease does, so it is not awaited. */
export function deviceWaitMs(state: NodeState): number {
  if (!canAttempt(state) || trustedDevices(state).every((device) => isSbdDevice(state, device))) return 0;
  return state.options.fencing?.fenceWaitMs ?? defaultFenceWaitMs;
}

/** Returns whether the end of the lease must wait. Without a request, it returns whether one must begin. */
export function awaitsDevices(state: NodeState): boolean {
  const { fencing, nowUs } = state;
  const boundMs = deviceWaitMs(state);
  const phase = fencePhaseOf(fencing);
  if (phase === 'idle') return boundMs > 0 && state.groups.length > 0;
  const progress = {
    devices: trustedDevices(state).length,
    attempts: fencing.attempts,
    isAttempting: phase === 'attempting',
    waitedMs: (nowUs - fencing.requestedUs) / usPerMs,
  };
  if (!mayDeviceStillConfirm(progress, boundMs)) return false;
  arm(state.timers, 'fence wait', fencing.requestedUs + boundMs * usPerMs);
  return true;
}
