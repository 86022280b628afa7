/** Which devices are usable, and what their reports on the power mean. */
import { expect, it } from 'vitest';
import { isLatePeerOff } from '../../../../../src/core/node/fencing/late-peer.ts';
import {
  askPower,
  canAttempt,
  hasPowerAgain,
  pollPower,
  powerAnswered,
  trustedDevices,
} from '../../../../../src/core/node/fencing/power.ts';
import {
  after,
  asking,
  byDevice,
  type Change,
  confirming,
  disabled,
  nodeWith,
  noFencing,
  nowUs,
  ordered,
  ownDevice,
  proven,
  sbdDevice,
  silent,
  storageDevice,
} from '../node-changes.ts';

it('uses only power devices while this node has no access to the storage', () => {
  const usable = asking(trustedDevices, ownDevice());
  expect([usable(), usable(storageDevice)]).toEqual([['ipmi'], []]);
});

it('uses a disabled device only for an administrator', () => {
  const can = asking(canAttempt, disabled);
  expect([can(), can(ordered)]).toEqual([false, true]);
});

it('takes no power state from an SBD device', () => {
  expect(after((state) => powerAnswered(state, 'sbd', 'off'), sbdDevice()).fencing.power).toBeUndefined();
});

it('asks nothing without fencing settings, and does not poll during a confirmation', () => {
  expect(after((state) => askPower(state, ['ipmi']), noFencing).effects).toEqual([]);
  expect(after(pollPower, confirming()).effects).toEqual([]);
});

it('polls less often once the peer is known to be off', () => {
  const pauseUs = (change: Change) =>
    after(pollPower, { fencing: { powerPolls: 20 } }, change).fencing.nextPowerPollUs - nowUs;
  expect([pauseUs({}), pauseUs(proven())]).toEqual([30_000_000, 300_000_000]);
});

it('sees the power return only in a report from after the fencing', () => {
  const isBack = (repliedUs: number) =>
    hasPowerAgain(nodeWith(proven(), { fencing: { power: { is: 'on', device: 'ipmi', repliedUs } } }));
  expect([isBack(byDevice.confirmedUs), isBack(byDevice.confirmedUs + 1)]).toEqual([false, true]);
});

it('believes that a late peer is off only if the device has once reported it as on', () => {
  const state = nodeWith(silent, { fencing: { lateQuery: { askedUs: 0, peerHeardUs: 0, answers: new Map() } } });
  powerAnswered(state, 'ipmi', 'off');
  expect(isLatePeerOff(state)).toBe(false);
  powerAnswered(state, 'ipmi', 'on');
  powerAnswered(state, 'ipmi', 'off');
  expect(isLatePeerOff(state)).toBe(true);
});

it('polls as soon as that is due', () => {
  expect(after(pollPower, { fencing: { nextPowerPollUs: nowUs } }).effects.length).toBe(1);
});

it('ignores the answer of a device that is no longer usable', () => {
  expect(after((state) => powerAnswered(state, 'removed', 'off')).fencing.power).toBeUndefined();
});
