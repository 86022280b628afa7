/** So many groups that no step holds all that is to be done (core/node/pace.ts), under the faults and checkers of any life. */
import { expect, it } from 'vitest';
import { makeGroup, nodeNames } from '../../src/simulator/world/setup.ts';
import { runPlan } from './run-seed.ts';
import { drawPlan } from './swarm.ts';

const groups = Array.from({ length: 40 }, (_, at) =>
  makeGroup(`group${at}`, nodeNames[at % 8 === 0 ? 1 : 0]!, at % 5 === 0 ? ['address', 'service'] : ['address'], at),
);

it.each([1, 2, 3, 4])('life %i with forty groups: nothing runs twice, and in the end everything runs', (seed) => {
  const plan = drawPlan(seed);
  const setup = { ...plan.setup, groups, versions: ['present', 'present'], answersTogether: true } as const;
  const { violation, faults } = runPlan({ ...plan, setup, mute: [], faultsForMs: 60_000 });
  expect(violation).toBeUndefined();
  expect(faults).toBeGreaterThan(0);
});
