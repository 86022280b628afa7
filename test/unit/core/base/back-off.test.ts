import { expect, it } from 'vitest';
import { pauseAfter, pauseAfterWaiting } from '../../../../src/core/base/back-off.ts';

it('doubles the pause after the given number of attempts, up to the limit', () => {
  const backOff = { firstUs: 10, longestUs: 50, doublesEvery: 2 };
  expect([0, 1, 2, 3, 5, 7, 5000].map((attempt) => pauseAfter(attempt, backOff))).toEqual([10, 10, 10, 20, 40, 50, 50]);
});

it('lets the pause grow with the time waited, up to five times the first', () => {
  expect([0, 40, 100, 10_000].map((waitedUs) => pauseAfterWaiting(waitedUs, 10))).toEqual([10, 10, 25, 50]);
});
