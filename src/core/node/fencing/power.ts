/**
 * Whether the peer has power, by its fence devices. A node that has started and hears nobody fences nobody (S7), but it may
 * ask: where the peer is OFF, that is all the proof that a start needs. So somebody serves after both were switched off.
 */

import { arm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import type { NodeState } from '../state.ts';
import { healthOf } from './fencing-state.ts';
import type { FencePower } from './settings.ts';

/** Between two looks while this node waits for the peer: doubled each time, from the first to the last. */
const pollFirstUs = 2 * usPerSecond;
const pollLongestUs = 30 * usPerSecond;
/** Once the peer is known to be off nothing waits for the answer but the words of `status`. */
const pollWhenOffUs = 300 * usPerSecond;
const timer = 'fencing look';

/** Those whose word counts. One that has lied is asked for nothing before somebody has mended it. */
export function trustedDevices(state: NodeState): string[] {
  const devices = state.options.fencing?.devices ?? [];
  return devices.map(({ name }) => name).filter((name) => healthOf(state.fencing, name).state !== 'lied');
}

export function askPower(state: NodeState): void {
  const { fencing, peer } = state.options;
  if (fencing === undefined) return;
  for (const device of trustedDevices(state))
    state.effects.push({
      type: 'probeFenceDevice',
      device,
      target: peer,
      timeoutMs: fencing.timeoutMs,
      power: true,
    });
}

/** While nothing else can be done: now, and again and again. */
export function pollPower(state: NodeState): void {
  const { fencing, nowUs } = state;
  if (nowUs < fencing.nextPowerPollUs || fencing.confirmation !== undefined) return;
  fencing.powerPolls++;
  const lastUs = fencing.proof === undefined ? pollLongestUs : pollWhenOffUs;
  fencing.nextPowerPollUs = nowUs + Math.min(pollFirstUs * 2 ** Math.min(fencing.powerPolls - 1, 16), lastUs);
  arm(state.timers, timer, fencing.nextPowerPollUs);
  askPower(state);
}

/** It was off, and a device says that it is not any more; it has not been heard since. */
export function hasPowerAgain({ fencing }: NodeState): boolean {
  const { proof, power } = fencing;
  return proof !== undefined && power?.is === 'on' && power.saidUs > proof.confirmedUs;
}

export function powerAnswered(state: NodeState, device: string, is: FencePower): void {
  const { fencing } = state;
  if (!trustedDevices(state).includes(device)) return;
  fencing.confirmation?.answers?.set(device, is);
  if (is !== 'unknown') fencing.power = { is, device, saidUs: state.nowUs };
}
