/**
 * Simulates a pair with so many groups that the core must spread its work over several steps, under the usual faults
 * and checkers.
 */
import { expect, it } from 'vitest';
import { makeGroup, nodeNames } from '../../../src/simulator/world/setup.ts';
import { skipIfPlanLacksCore } from './previous/skip.ts';
import { runPlan } from './run-seed.ts';
import { drawPlan } from './swarm.ts';

const groups = Array.from({ length: 40 }, (_, at) =>
  makeGroup(`group${at}`, nodeNames[at % 8 === 0 ? 1 : 0]!, at % 5 === 0 ? ['address', 'service'] : ['address'], at),
);

it.for([1, 2, 3, 4])(
  'run %i with forty groups: nothing runs twice, and in the end everything runs',
  (seed, context) => {
    const plan = drawPlan(seed);
    const setup = { ...plan.setup, groups, versions: ['present', 'present'], answersTogether: true } as const;
    skipIfPlanLacksCore(context, { ...plan, setup });
    const { violation, faults } = runPlan({ ...plan, setup, mute: [], faultsForMs: 60_000 });
    expect(violation).toBeUndefined();
    expect(faults).toBeGreaterThan(0);
  },
);
