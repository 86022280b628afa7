/** The warnings about an attempt that was cancelled. */
import { expect, it } from 'vitest';
import { cancelAttempt, settleCancelledAttempt } from '../../../../../src/core/node/fencing/cancelled-attempt.ts';
import { after, alarmsOf, type Change, departed, later, logged, nowUs, silent } from '../node-changes.ts';

const settled = (isReported: boolean, ...changes: Change[]) =>
  after(
    settleCancelledAttempt,
    { fencing: { cancelled: { device: 'ipmi', untilUs: nowUs + 1, isReported } } },
    ...changes,
  );

it('cancels nothing without an attempt', () => {
  expect(after(cancelAttempt).effects).toEqual([]);
});

it('warns once when the peer is heard', () => {
  expect(logged(settled(false))).toEqual(['warning fencing-called-back']);
  expect(logged(settled(true))).toEqual([]);
});

it('keeps the alarm while the attempt can still take effect', () => {
  expect(alarmsOf(settled(false))).toEqual(['fencing-called-back']);
});

it('forgets the attempt when it can no longer take effect', () => {
  expect(settled(true, later(1)).fencing.cancelled).toBeUndefined();
});

it('blames the device only if a peer that was heard falls silent', () => {
  expect(logged(settled(true, silent))).toEqual(['warning fencing-struck-late']);
  expect(logged(settled(false, silent))).toEqual([]);
  expect(logged(settled(true, departed))).toEqual([]);
});
