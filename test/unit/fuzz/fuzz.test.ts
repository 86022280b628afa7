/** Runs a short, fixed part of `npm test -- fuzz`. */
import { expect, it } from 'vitest';
import { fuzz } from './fuzz.ts';

/** The seeds of rounds that once found a bug. */
const found: readonly number[] = [];

it('60,000 malformed packets do no harm', { timeout: 300_000 }, () => {
  const report = fuzz(60_000, 1);
  expect(report.wrong).toBeUndefined();
  // Enough packets must pass authentication, or the parsers behind it were not tested.
  expect(report.believed).toBeGreaterThan(1500);
  expect(report.strangers - report.stillValid).toBeGreaterThan(40_000);
});

it.each(found)('round %i', (seed) => expect(fuzz(2000, seed).wrong).toBeUndefined());
