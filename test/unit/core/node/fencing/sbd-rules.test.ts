/** The announcements and the lapse of an `sbd` daemon, one situation at a time. */
import { expect, it } from 'vitest';
import {
  noteSbdObservation,
  readSbdFields,
  sbdFields,
  sbdObstacleOf,
  secondStageSecondsOf,
  settleSbd,
} from '../../../../../src/core/node/fencing/sbd.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import {
  after,
  asking,
  type Change,
  departed,
  disabled,
  later,
  logged,
  noDevices,
  nodeWith,
  notFresh,
  nowUs,
  proven,
  sbdDevice,
  silent,
} from '../node-changes.ts';

const read = (fields: Record<string, string>, ...changes: Change[]) =>
  after((state) => readSbdFields(state, messageOf('status', fields)), ...changes).fencing.sbd;
const lapsed = sbdDevice({ lapsedUs: nowUs });

it('announces its daemon only if either node has an SBD device', () => {
  const names = asking((state) => sbdFields(state).map(({ name }) => name));
  expect(names(sbdDevice())).toEqual(['pbsbd', 'pbsbdack']);
  expect(names(sbdDevice({ peerAck: '0' }), noDevices)).toEqual(['pbsbd']);
  expect(names(sbdDevice(), noDevices)).toEqual([]);
});

it('refuses a device of whose disks the peer reads only some', () => {
  const headers = { sbd: ['aa', 'bb'].map((uuid) => ({ uuid, watchdogSeconds: 2, msgwaitSeconds: 8 })) };
  expect(sbdObstacleOf(nodeWith(sbdDevice({ own: { daemon: { kind: 'not-running' }, headers } })), 'sbd')).toBe(
    'other-disks',
  );
});

it('awaits no second watchdog stage after another kind of device', () => {
  expect(secondStageSecondsOf(nodeWith(sbdDevice({ peer: '9 aa 2' })), 'ipmi')).toBe(0);
});

it('notes a lapse only if the daemon has changed', () => {
  const lapseUs = (pid: number) =>
    after(
      (state) => noteSbdObservation(state, { daemon: { kind: 'watching', pid, disks: ['aa'] }, headers: {} }),
      sbdDevice(),
    ).fencing.sbd?.lapsedUs;
  expect([lapseUs(7), lapseUs(8)]).toEqual([undefined, nowUs]);
});

it('reads either field alone, and forgets an announcement that has ended', () => {
  expect(read({})).toBeUndefined();
  expect(read({ pbsbd: '9 aa' })).toEqual({ peer: '9 aa' });
  expect(read({ pbsbdack: '7' })).toEqual({ peerAck: '7' });
  expect(read({}, sbdDevice())?.peer).toBeUndefined();
});

it('ends a lapse only when a fresh report no longer counts on the former daemon', () => {
  const lasts = (pbsbdack: string, change: Change = {}) => read({ pbsbdack }, lapsed, change)?.lapsedUs !== undefined;
  expect([lasts('0'), lasts('7')]).toEqual([false, false]);
  expect([lasts('6'), lasts('0', notFresh)]).toEqual([true, true]);
});

it('releases the resources after a lapse if the peer is silent or has not answered for a deadtime', () => {
  const releases = asking(settleSbd, lapsed);
  expect([releases(silent), releases(later(300_000)), releases(later(299_999))]).toEqual([true, true, false]);
});

it('forgets a lapse on which the peer cannot act', () => {
  for (const change of [proven(), departed, disabled]) {
    const state = nodeWith(lapsed, change);
    expect([settleSbd(state), state.fencing.sbd?.lapsedUs]).toEqual([false, undefined]);
  }
});

it('logs a fault of the daemon once', () => {
  const state = after(settleSbd, sbdDevice({ own: { daemon: { kind: 'not-running' }, headers: {} } }));
  settleSbd(state);
  expect(logged(state)).toEqual(['error sbd-not-running']);
});
