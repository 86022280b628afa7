/** When the lease record is written, and when it counts as stored. */
import { expect, it } from 'vitest';
import { recordWritten, writeRecord } from '../../../../src/core/lease/disk.ts';
import type { LeaseStep } from '../../../../src/core/lease/state.ts';
import { nowUs, situation } from './situation.ts';

/** Returns `hasCeded` of each record that is written. */
function written(step: LeaseStep, hasCeded: boolean): boolean[] {
  step.state.record = { ...step.state.record, hasCeded };
  writeRecord(step);
  return step.effects
    .splice(0)
    .flatMap((each) => (each.type === 'persistLease' ? JSON.parse(each.content).hasCeded : []));
}

it('counts a changed record as stored after two writes, one at a time', () => {
  const step = situation();
  expect(written(step, false)).toEqual([]);
  for (const isStored of [false, true]) {
    expect([written(step, true), written(step, true)]).toEqual([[true], []]);
    recordWritten(step.state, true);
    expect(step.state.disk.stored.hasCeded).toBe(isStored);
  }
});

it('repeats a failed write after a second, even if the change was undone', () => {
  const step = situation();
  written(step, true);
  recordWritten(step.state, false);
  expect([written(step, false), step.state.deadlineUs]).toEqual([[], nowUs + 1e6]);
  step.state.nowUs += 1e6;
  expect(written(step, false)).toEqual([true]);
});

it('keeps the stored record after results that belong to no write', () => {
  const { state } = situation();
  recordWritten(state, true);
  recordWritten(state, true);
  expect(state.disk.stored).toBe(state.record);
});
