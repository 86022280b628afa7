/** When the fence devices are probed. */
import { expect, it } from 'vitest';
import {
  fenceDeviceProbed,
  fenceDevicesChanged,
  trustDevicesAgain,
} from '../../../../../src/core/node/fencing/devices.ts';
import type { DeviceHealth } from '../../../../../src/core/node/fencing/fencing-state.ts';
import type { NodeState } from '../../../../../src/core/node/state.ts';
import { after, type Change, delayed, effectsOf, noDevices, nowUs } from '../node-changes.ts';

const health = (state: DeviceHealth['state']): Change => ({
  fencing: { devices: new Map([['ipmi', { state, repliedUs: 1, detail: '' }]]) },
});
const probes = (state: NodeState) =>
  effectsOf(state, 'probeFenceDevice').map(({ power }) => (power ? 'power' : 'health'));

it('probes a new device and asks it about the live peer, unless this node has left', () => {
  expect(probes(after(fenceDevicesChanged, delayed))).toEqual(['health', 'power']);
  expect(probes(after(fenceDevicesChanged, delayed, health('ok')))).toEqual([]);
  expect(probes(after(fenceDevicesChanged, { stage: 'left' }))).toEqual([]);
});

it('schedules probes after a reload only with a device and an interval', () => {
  const dueUs = (...changes: Change[]) => after(fenceDevicesChanged, ...changes).timers.armed.get('fence devices');
  const interval = { settings: { probeIntervalMs: 1 } };
  expect([dueUs(interval), dueUs(interval, noDevices), dueUs()]).toEqual([nowUs + 1000, undefined, undefined]);
});

it('learns nothing about the power from a probe that did not ask for it', () => {
  const event = { type: 'fenceDeviceProbed', nowUs, device: 'ipmi', ok: true, detail: '' } as const;
  expect(after((state) => fenceDeviceProbed(state, event)).fencing.power).toBeUndefined();
});

it('probes after a cleanup only if a device was disabled', () => {
  expect(probes(after(trustDevicesAgain, health('lied')))).toEqual(['health']);
  expect(probes(after(trustDevicesAgain))).toEqual([]);
});
