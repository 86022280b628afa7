/** What a node asks its own storage devices, one situation at a time. */
import { expect, it } from 'vitest';
import type { DeviceHealth } from '../../../../../src/core/node/fencing/fencing-state.ts';
import type { OwnDeviceSettings } from '../../../../../src/core/node/fencing/settings.ts';
import {
  ownDevicesChanged,
  readUnfencingField,
  settleUnfencing,
  silenceOfCutOffPeer,
  unfenceResult,
} from '../../../../../src/core/node/fencing/unfencing.ts';
import type { OwnDevice, UnfenceAction, UnfenceOutcome } from '../../../../../src/core/node/fencing/unfencing-state.ts';
import type { NodeState } from '../../../../../src/core/node/state.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import {
  after,
  asking,
  byDevice,
  type Change,
  cutOffPeer,
  dbIs,
  departed,
  effectsOf,
  leaving,
  logged,
  nodeWith,
  notFresh,
  nowUs,
  ownDevice,
  proven,
  silent,
  storageDevice,
  twoDevices,
} from '../node-changes.ts';

const requests = (...changes: Change[]) => effectsOf(after(settleUnfencing, ...changes), 'unfence');
const open = { isUnfenced: true, hasAccess: true, answeredUs: nowUs - 500_000 };
const asked = (action: UnfenceAction, device: Partial<OwnDevice> = {}) =>
  ownDevice({ request: { id: 1, action, askedUs: 5 }, ...device });
const answer = (outcome: UnfenceOutcome) => (state: NodeState) =>
  unfenceResult(state, { type: 'unfenceResult', nowUs, id: 1, device: 'scsi', outcome, detail: 'busy' });
const deviceOf = (state: NodeState) => state.fencing.unfencing?.devices.get('scsi');
const adoptedProof = proven({ ...byDevice, adoptedUs: 20 });

it('keeps no state while neither node has such a device', () => {
  expect(after((state) => ownDevicesChanged(state, true)).fencing.unfencing).toBeUndefined();
  expect(after((state) => readUnfencingField(state, messageOf('status', {}))).fencing.unfencing).toBeUndefined();
});

it('stays unfenced over a reload only with the same name and parameters', () => {
  const isUnfenced = (...ownDevices: OwnDeviceSettings[]) =>
    deviceOf(after((state) => ownDevicesChanged(state, false), ownDevice(open), { settings: { ownDevices } }))
      ?.isUnfenced;
  const scsi = { name: 'scsi', type: 'fence_scsi', isStorage: true, version: '1' };
  expect([isUnfenced(scsi), isUnfenced({ ...scsi, version: '2' })]).toEqual([true, false]);
  expect([isUnfenced({ ...scsi, name: 'other' }), isUnfenced()]).toEqual([undefined, undefined]);
});

it.each<[UnfenceAction | undefined, string, Change[]]>([
  ['on', 'the peer is in contact', [ownDevice()]],
  [undefined, 'this node is paused', [ownDevice(), { stage: 'paused' }]],
  ['status', 'this node is leaving', [ownDevice(), leaving]],
  ['status', 'the peer has no fresh report', [ownDevice(), notFresh]],
  ['status', 'the peer is silent', [ownDevice(), silent]],
  ['status', 'a stop has failed', [ownDevice(), dbIs('stopFailed')]],
  ['status', 'a fenced node still holds a resource', [ownDevice({}, { wasFenced: true }), dbIs('stopping')]],
  ['identify', 'the agent has not answered', [ownDevice({ kind: 'unanswered' })]],
  ['status', 'the evidence is inherited', [ownDevice({ isAccessUnknown: true }), adoptedProof]],
  [undefined, 'that question has just failed', [ownDevice({ isAccessUnknown: true, answeredUs: nowUs }), adoptedProof]],
  [undefined, 'a node without access is alone', [ownDevice({ answeredUs: 1 }), silent]],
  ['status', 'it has just cut the peer off', [ownDevice(open), cutOffPeer]],
  [undefined, 'it has asked since then', [ownDevice({ ...open, askedUs: byDevice.confirmedUs }), cutOffPeer]],
  [undefined, 'it has powered the peer off', [ownDevice(open), proven()]],
  ['status', 'the peer may still be fencing it', [ownDevice(open, { contestedUntilUs: nowUs + 1 })]],
  [undefined, 'that time is over', [ownDevice(open, { contestedUntilUs: nowUs })]],
])('requests %s if %s', (action, _, changes) => expect(requests(...changes)[0]?.action).toBe(action));

it('does not expect to be fenced by a peer that is off', () => {
  expect(after(settleUnfencing, ownDevice(open), silent, proven()).fencing.unfencing?.contestedUntilUs).toBe(0);
});

it('gives an unfencing the configured timeout', () => {
  expect(requests(ownDevice(), { settings: { timeoutMs: 60_000 } })).toMatchObject([{ timeoutMs: 60_000 }]);
});

it('ignores an answer that it no longer awaits', () => {
  expect(deviceOf(after(answer('open'), ownDevice()))?.hasAccess).toBe(false);
});

it('notes the kind of a device, or when it failed to tell', () => {
  expect(deviceOf(after(answer('power'), asked('identify')))).toMatchObject({ kind: 'power', answeredUs: 0 });
  expect(deviceOf(after(answer('failed'), asked('identify')))).toMatchObject({ kind: 'unanswered', answeredUs: nowUs });
});

it('concludes that it was fenced only from a status', () => {
  const wasFenced = (action: UnfenceAction) =>
    answer('cut')(nodeWith(asked(action, { isAccessUnknown: true }), adoptedProof));
  expect([wasFenced('status'), wasFenced('on')]).toEqual([true, false]);
});

it('logs the same failure once', () => {
  expect(logged(after(answer('failed'), asked('on')))).toEqual(['error unfencing-failed']);
  expect(logged(after(answer('failed'), asked('on', { failure: 'busy' })))).toEqual([]);
});

it('probes only a failing storage device again after the unfencing', () => {
  const probes = (name: string, state: DeviceHealth['state'], change: Change) => {
    const devices = new Map([[name, { state, repliedUs: 1, detail: '' }]]);
    return effectsOf(after(answer('open'), asked('on'), { fencing: { devices } }, change), 'probeFenceDevice').length;
  };
  expect(probes('scsi', 'failing', storageDevice)).toBe(1);
  expect([probes('scsi', 'ok', storageDevice), probes('ipmi', 'failing', twoDevices)]).toEqual([0, 0]);
});

it('declares a peer that was cut off silent only once', () => {
  const event = asking(silenceOfCutOffPeer, cutOffPeer);
  expect([event()?.type, event(silent)]).toEqual(['peerSilent', undefined]);
});

it('doubts its access from the boot until a status confirms it', () => {
  const ownDevices = [{ name: 'scsi', type: 'fence_scsi', isStorage: true, version: '1' }];
  expect(
    deviceOf(after((state) => ownDevicesChanged(state, true), { settings: { ownDevices } }))?.isAccessUnknown,
  ).toBe(true);
  expect(deviceOf(after(answer('open'), asked('status', { isAccessUnknown: true })))).toMatchObject({
    hasAccess: true,
    isAccessUnknown: false,
  });
});

it('unfences itself after an inherited shutdown only once that doubt has ended', () => {
  const action = (isAccessUnknown: boolean) =>
    requests(ownDevice({ isAccessUnknown }), departed, { peer: { uuid: '' } })[0]?.action;
  expect([action(true), action(false)]).toEqual(['status', 'on']);
});

it('ends the frequent checks when the peer is off', () => {
  expect(requests(ownDevice(open, { contestedUntilUs: nowUs + 1 }), proven())).toEqual([]);
});

it('does not take a peer that was powered off for one that was cut off', () => {
  expect(silenceOfCutOffPeer(nodeWith(proven()))).toBeUndefined();
});
