/**
 * Lets the fence devices finish before the end of the peer's lease counts. The enforcement of a lease stands still on a
 * paused virtual machine, which only a device can end. The wait is bounded, because a BMC may have lost its power.
 * A physical peer cannot be paused, so its devices are asked but not awaited.
 */
import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { defaultFenceWaitMs } from '../../config/directives/fencing.ts';
import { type Message, textOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';
import { isKnownPhysical, mayDeviceStillConfirm } from './device-wait-rule.ts';
import { fencePhaseOf } from './fencing-state.ts';
import { canAttempt, trustedDevices } from './power.ts';
import { isSbdDevice } from './sbd.ts';

/** The entry in `pbcaps` of a node that runs on a physical host. */
export const physicalCapability = 'physical';
/** The time for getting the vote, besides two deadtimes. No host is moved into a guest and started that fast. */
const voteWithinMs = 30_000;

const incarnationOf = ({ peer }: NodeState): string => `${peer.uuid} ${peer.generation}`;

/** Reads a status of the peer's current incarnation. */
export function readPhysical(state: NodeState, status: Message): void {
  // The journal of an earlier release lacks this setting, and its replay must not gain a field.
  if (state.options.fencing?.trustsPhysicalPeer !== true) return;
  const isPhysical = textOf(status, 'pbcaps')?.split(',').includes(physicalCapability) === true;
  state.peer.physicalIncarnation = isPhysical ? incarnationOf(state) : undefined;
}

/** Returns whether the end of the peer's lease counts at once, because the peer cannot be paused. */
export function skipsDeviceWait(state: NodeState): boolean {
  const { options, peer, fencing } = state;
  // A node that has stalled may have missed a new incarnation.
  if (options.fencing?.trustsPhysicalPeer !== true || peer.presence === 'never') return false;
  const beganUs = fencePhaseOf(fencing) === 'idle' ? state.nowUs : fencing.requestedUs;
  const knowledge = {
    incarnation: incarnationOf(state),
    physicalIncarnation: peer.physicalIncarnation,
    unheardMs: (beganUs - peer.lastHeardUs) / usPerMs,
  };
  return isKnownPhysical(knowledge, 2 * Math.max(options.deadtimeMs, peer.deadtimeMs) + voteWithinMs);
}

/** Returns the longest wait, unless it is skipped. An SBD device relies on the peer's watchdog, as the lease does. */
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
  if (skipsDeviceWait(state)) return false;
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
