/**
 * Queries the peer's power state through the fence devices, for workflow.ts and for manual confirmations. A node that
 * boots without hearing its peer does not fence it: S7 (a booting node waits for its peer). But if a device reports the
 * peer as OFF, that permits a start. So one node can serve alone after both were powered off.
 *
 * A proof is the confirmation, by a fence device or an administrator, that the peer is off.
 */

import { arm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import type { NodeState } from '../state.ts';
import { cutsOnlyStorage, hasStorageAccess } from '../storage-access.ts';
import { healthOf, isDoubted, isOrderedByOperator } from './fencing-state.ts';
import { isFencingDisabled } from './policy.ts';
import { isSbdDevice, sbdObstacleOf } from './sbd.ts';
import type { FencePower } from './settings.ts';

/** The interval between polls while this node waits for the peer. It doubles from the first value to the longest. */
const pollFirstUs = 2 * usPerSecond;
const pollLongestUs = 30 * usPerSecond;
/** The longest interval once the peer is known to be off, when only the status needs the result. */
const pollWhenOffUs = 300 * usPerSecond;
/** This timer has no handler. It wakes the daemon, whose rules then call `pollPower` again. */
const timer = 'fencing look';

/**
 * Returns the usable devices. One that confirmed the fencing of a peer that was in fact alive (`lied`) is excluded
 * until the administrator runs a cleanup, and a doubted one until it reports the peer as on. An SBD device needs the
 * peer's `sbd` daemon, and a storage device needs this node's own access to the storage.
 */
export function trustedDevices(state: NodeState): string[] {
  const devices = state.options.fencing?.devices ?? [];
  return devices
    .map(({ name }) => name)
    .filter(
      (name) =>
        healthOf(state.fencing, name).state !== 'lied' &&
        !isDoubted(state.fencing, name) &&
        sbdObstacleOf(state, name) === undefined &&
        (hasStorageAccess(state) || !cutsOnlyStorage(state, name)),
    );
}

/** With `stonith-enabled=false`, only an administrator can have the peer fenced. */
export const isFencingForbidden = ({ options, fencing }: NodeState): boolean =>
  isFencingDisabled(options) && !isOrderedByOperator(fencing);

export const canAttempt = (state: NodeState): boolean => !isFencingForbidden(state) && trustedDevices(state).length > 0;

/** The status of other devices is that of a slot on a disk or of a reservation, and says nothing about the power. */
export const knowsPower = (state: NodeState, device: string): boolean =>
  !isSbdDevice(state, device) && !cutsOnlyStorage(state, device);

/** Asks devices for the peer's power state, by default every usable one. Each reply reaches `powerAnswered`. */
export function askPower(state: NodeState, devices = trustedDevices(state)): void {
  const { fencing, peer } = state.options;
  if (fencing === undefined) return;
  for (const device of devices)
    state.effects.push({
      type: 'probeFenceDevice',
      device,
      target: peer,
      timeoutMs: fencing.timeoutMs,
      // This makes the probe of the device also ask for the target's power state.
      power: true,
    });
}

/**
 * Queries the power state if a poll is due, and schedules the next one. Polling pauses during an administrator's
 * `confirm-off` (`confirmation`), which queries the devices itself.
 */
export function pollPower(state: NodeState): void {
  const { fencing, nowUs } = state;
  if (nowUs < fencing.nextPowerPollUs || fencing.confirmation !== undefined) return;
  fencing.powerPolls++;
  const lastUs = fencing.proof === undefined ? pollLongestUs : pollWhenOffUs;
  // The exponent is capped at 16, far beyond the longest interval, only to keep the number small.
  fencing.nextPowerPollUs = nowUs + Math.min(pollFirstUs * 2 ** Math.min(fencing.powerPolls - 1, 16), lastUs);
  arm(state.timers, timer, fencing.nextPowerPollUs);
  askPower(state);
}

/** Returns whether a device reports power on a peer that was confirmed off and has not been heard since. */
export function hasPowerAgain({ fencing }: NodeState): boolean {
  const { proof, power } = fencing;
  return proof !== undefined && power?.is === 'on' && power.repliedUs > proof.confirmedUs;
}

/** Returns the trusted devices that may begin a fencing in place of an earlier one. */
export function skippingDevices(state: NodeState): string[] {
  const settings = state.options.fencing?.devices ?? [];
  const skips = (name: string): boolean => settings.some((one) => one.name === name && one.skipsSilentDevices);
  return trustedDevices(state).slice(1).filter(skips);
}

/** Stores a device's reply as the last known power state, and as its answer to a `confirm-off` or about a late peer. */
export function powerAnswered(state: NodeState, device: string, answer: FencePower): void {
  const { fencing } = state;
  if (!trustedDevices(state).includes(device)) return;
  const is = knowsPower(state, device) ? answer : 'unknown';
  fencing.confirmation?.answers?.set(device, is);
  if (is === 'unknown') return;
  fencing.power = { is, device, repliedUs: state.nowUs };
  if (is === 'on') fencing.reportedOn?.add(device);
  if (fencing.reportedOn?.has(device) !== false) fencing.lateQuery?.answers.set(device, is);
}
