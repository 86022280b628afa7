/** Asks whether the end of a lease waits for the fence devices in one situation. */
import { expect, it } from 'vitest';
import {
  awaitsDevices,
  deviceWaitMs,
  readPhysical,
  skipsDeviceWait,
} from '../../../../../src/core/node/fencing/device-wait.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import {
  after,
  attempting,
  type Change,
  disabled,
  later,
  noDevices,
  nodeWith,
  nowUs,
  sbdDevice,
  twoDevices,
  waiting,
} from '../node-changes.ts';

const fenceWait = (fenceWaitMs: number): Change => ({ settings: { fenceWaitMs } });
const requested: Change = { fencing: { requestedUs: nowUs } };
const sbdAndIpmi: Change = {
  ...sbdDevice(),
  settings: {
    devices: [
      { name: 'sbd', type: 'external/sbd' },
      { name: 'ipmi', type: 'external/ipmi' },
    ],
  },
};

it.each<[number, string, Change]>([
  [45_000, 'by default', {}],
  [7000, 'with that fence_wait', fenceWait(7000)],
  [0, 'without a device', noDevices],
  [0, 'if fencing is disabled', disabled],
  [0, 'with only an SBD device', sbdDevice()],
  [45_000, 'with another device beside SBD', sbdAndIpmi],
])('waits for at most %i ms %s', (ms, _when, change) => {
  expect(deviceWaitMs(nodeWith(change))).toBe(ms);
});

it.each<[boolean, string, Change[]]>([
  [true, 'no request has begun, however old the last one is', [later(45_000_000)]],
  [false, 'fence_wait is 0', [fenceWait(0)]],
  [false, 'there is nothing to take over', [{ state: { groups: [] } }]],
  [true, 'the device has not been tried', [waiting()]],
  [false, 'the only device has failed', [waiting(1)]],
  [true, 'a second device has not been tried', [waiting(1), twoDevices]],
  [true, 'an attempt runs just before the bound', [attempting(), later(44_999_999)]],
  [false, 'an attempt still runs at the bound', [attempting(), later(45_000_000)]],
])('the end of a lease waits (%s) if %s', (waits, _why, changes) => {
  expect(awaitsDevices(nodeWith(requested, ...changes))).toBe(waits);
});

it('wakes at the bound, which counts from the request', () => {
  const { timers } = after(awaitsDevices, requested, attempting(), later(1_000_000));
  expect(timers.armed.get('fence wait')).toBe(nowUs + 45_000_000);
});

const trusting: Change = { settings: { trustsPhysicalPeer: true } };
const heardAgo = (us: number): Change => ({ peer: { lastHeardUs: nowUs - us, deadtimeMs: 10_000 } });

it.each<[boolean, string, string[], Change]>([
  [false, 'it is physical', ['lease,physical'], {}],
  [true, 'it does not say so', ['lease'], {}],
  [true, 'it no longer says so', ['physical', 'lease'], {}],
  [true, 'an earlier incarnation said so', ['physical'], { peer: { generation: 51 } }],
  [true, 'a replaced host said so', ['physical'], { peer: { uuid: 'other' } }],
  [true, 'this node has stalled since', ['physical'], { peer: { presence: 'never' } }],
  [false, 'the vote came in time', ['physical'], heardAgo(50_000_000)],
  [true, 'the vote came late', ['physical'], heardAgo(50_000_001)],
  [true, 'a reload has set fence_wait', ['physical'], { options: { fencing: nodeWith().options.fencing } }],
])('the takeover from a peer waits for a running attempt (%s) if %s', (waits, _why, statements, change) => {
  const state = nodeWith(requested, trusting, heardAgo(0), attempting());
  for (const pbcaps of statements) readPhysical(state, messageOf('status', { pbcaps }));
  Object.assign(state.peer, change.peer);
  Object.assign(state.options, change.options);
  expect(awaitsDevices(state)).toBe(waits);
});

it('still begins to fence a physical peer whose lease has ended', () => {
  const state = nodeWith(trusting, heardAgo(0));
  readPhysical(state, messageOf('status', { pbcaps: 'physical' }));
  expect(awaitsDevices(state)).toBe(true);
});

it("counts a physical peer's silence until the request, or until now if none has begun", () => {
  const skips = (...changes: Change[]): boolean => {
    const state = nodeWith(requested, trusting, heardAgo(0), later(60_000_000), ...changes);
    readPhysical(state, messageOf('status', { pbcaps: 'physical' }));
    return skipsDeviceWait(state);
  };
  expect([skips(attempting()), skips()]).toEqual([true, false]);
});

it('leaves the state alone with the settings of an earlier release, whose journal must replay', () => {
  const state = nodeWith();
  readPhysical(state, messageOf('status', { pbcaps: 'physical' }));
  expect(state.peer).toStrictEqual(nodeWith().peer);
});
