import { expect, it } from 'vitest';
import { createRefusalBudget, refusalsPerMinute } from '../../../../src/core/base/refusal-budget.ts';

it('limits the lines of each sender until the minute ends', () => {
  let nowMs = 0;
  const mayLog = createRefusalBudget(() => nowMs);
  expect(Array.from({ length: 100 }, () => mayLog('ann')).filter(Boolean)).toHaveLength(refusalsPerMinute);
  expect(mayLog('bob')).toBe(true);
  nowMs = 60_000;
  expect(mayLog('ann')).toBe(true);
});
