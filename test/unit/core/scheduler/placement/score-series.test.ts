import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { infinity } from '../../../../../src/core/cib/values.ts';
import {
  concatenated,
  keepsNodeEligible,
  seriesOf,
  withSeries,
} from '../../../../../src/core/scheduler/placement/score-series.ts';
import { addNodeScores, isEligible } from '../../../../../src/core/scheduler/placement/score-table.ts';

const score = fc.constantFrom(0, 1, -1, 100, -100, 600_000, -600_000, 999_999, -999_999, infinity, -infinity);
const scores = fc.array(score, { minLength: 2, maxLength: 2 });

it('gives the result of adding the scores one by one, whenever it gives one', async () => {
  let answers = 0;
  await fc.assert(
    fc.property(scores, fc.array(scores, { minLength: 1, maxLength: 6 }), (start, added) => {
      const series = added.map(seriesOf).reduce((first, second) => concatenated(first, second));
      const totals = [start];
      for (const next of added) totals.push(addNodeScores(totals.at(-1)!, next));
      if (keepsNodeEligible(start, series)) expect(totals.every((total) => total.some(isEligible))).toBe(true);
      const atOnce = withSeries(start, series);
      if (atOnce === undefined) return;
      answers += 1;
      expect(atOnce).toEqual(totals.at(-1));
    }),
    { numRuns: 2000 },
  );
  expect(answers).toBeGreaterThan(1000);
});
