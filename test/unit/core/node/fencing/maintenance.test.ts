/** When maintenance keeps a lost peer from being fenced. */
import { expect, it } from 'vitest';
import {
  hasLeftResourcesRunning,
  isFencingSuspended,
  noteSparedPeer,
} from '../../../../../src/core/node/fencing/maintenance.ts';
import {
  after,
  asking,
  type Change,
  dbIs,
  departed,
  guardianDone,
  inMaintenance,
  insisting,
  leftDbRunning,
  logged,
  nodeWith,
  ordered,
  silent,
} from '../node-changes.ts';

const isSuspended = asking(isFencingSuspended);

it('counts resources as left running only after a clean end of the daemon', () => {
  const hasLeft = asking(hasLeftResourcesRunning, leftDbRunning);
  expect([hasLeft(departed), hasLeft(silent, guardianDone)]).toEqual([true, true]);
  expect([hasLeft(silent), hasLeft(guardianDone)]).toEqual([false, false]);
  expect(hasLeftResourcesRunning(nodeWith(departed))).toBe(false);
});

it('suspends fencing in maintenance mode, except for an administrator', () => {
  expect([isSuspended(inMaintenance), isSuspended()]).toEqual([true, false]);
  expect([isSuspended(inMaintenance, ordered), isSuspended(inMaintenance, insisting)]).toEqual([false, false]);
});

it('fences for a resource that is managed again only if the daemon of the peer has failed', () => {
  expect(isSuspended(leftDbRunning, departed)).toBe(true);
  expect(isSuspended(leftDbRunning, silent, guardianDone)).toBe(false);
  expect(isSuspended(leftDbRunning, silent, guardianDone, dbIs('stopped', { isUnmanaged: true }))).toBe(true);
});

it('warns once about a silent peer that is spared', () => {
  const log = (isSpared: boolean, ...changes: Change[]) =>
    logged(after((state) => noteSparedPeer(state, isSpared), ...changes));
  expect(log(true, silent)).toEqual(['warning fencing-suspended']);
  expect([log(false, silent), log(true, departed), log(true, silent, { alarm: 'fencing-suspended' })]).toEqual([
    [],
    [],
    [],
  ]);
});
