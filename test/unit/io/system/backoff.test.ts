import { expect, it } from 'vitest';
import { createBackoff } from '../../../../src/io/system/backoff.ts';

it('doubles after the uncounted failures, stops at its limit, and is reset after a quiet period', () => {
  let nowMs = 0;
  const backoff = createBackoff({ none: 0, first: 100, most: 500, free: 2, quietMs: 1000 }, () => nowMs);
  const afterSetback = (): number => {
    nowMs += 999;
    backoff.recordFailure();
    return backoff.value();
  };
  expect(Array.from({ length: 7 }, afterSetback)).toEqual([0, 0, 100, 200, 400, 500, 500]);
  nowMs += 1000;
  expect([backoff.value(), afterSetback()]).toEqual([0, 0]);
});
