/** When the holder of the vote needs a device. */
import { expect, it } from 'vitest';
import { fencesUnresponsivePeer, needsDeviceAfterLease } from '../../../../../src/core/node/fencing/unenforced-peer.ts';
import { asking, type Change, leased, noDevices, proven, silent } from '../node-changes.ts';

it('needs a device only if it has one and nothing has enforced the end of the lease', () => {
  const needs = asking(needsDeviceAfterLease, leased({ peerEndedBy: 'none' }));
  expect([needs(), needs(noDevices), needs(leased({ peerEndedBy: 'watchdog' }))]).toEqual([true, false, false]);
});

it('demands the fencing of an unresponsive peer until it is silent or the proof is gone', () => {
  const demands = asking(fencesUnresponsivePeer);
  const due: Change = { fencing: { unresponsivePeer: 'due' } };
  const fenced: Change = { fencing: { unresponsivePeer: 'fenced' } };
  expect([demands(due), demands(fenced, proven())]).toEqual([true, true]);
  expect([demands(due, silent), demands(fenced), demands(proven())]).toEqual([false, false, false]);
});
