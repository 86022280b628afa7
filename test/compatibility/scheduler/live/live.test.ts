import { expect, it } from 'vitest';
import { nowS } from '../../../unit/planner/cluster.ts';
import { askProduct } from '../product.ts';
import { judgeStep, type Scheduler } from './judge.ts';
import { walk } from './walk.ts';

const policy: Scheduler = async (xml) => {
  const answer = askProduct(xml, nowS);
  if (typeof answer === 'string') throw new Error(answer);
  return answer;
};

it.each([1, 2, 3, 4, 5, 6])('a running pair does what the scheduler decides for its status, walk %i', async (seed) => {
  for (const step of walk(seed, 12)) {
    const { lines } = await judgeStep(step, policy);
    expect({ step: step.title, lines }).toEqual({ step: step.title, lines: [] });
  }
});
