/**
 * Tests shrinking with a planted bug in the core. The failing plan must become short, and must still fail after it is
 * written to a file and run again.
 */
import { expect, it, vi } from 'vitest';
import { editedPlan, type Plan, writtenPlan } from '../../../src/simulator/plan.ts';
import { skipWithoutEarlierCores } from './previous/skip.ts';
import { runPlan } from './run-seed.ts';
import { shrink } from './shrink.ts';
import { drawPlan } from './swarm.ts';

type Letters = typeof import('../../../src/core/node/ownership/ownership-state.ts');

/** The planted bug: a group that the peer is still stopping counts as stopped. */
vi.mock('../../../src/core/node/ownership/ownership-state.ts', async (importOriginal) => {
  const original = await importOriginal<Letters>();
  const isHeld: Letters['isHeld'] = (ownership) => ownership !== 'stopping' && original.isHeld(ownership);
  return { ...original, isHeld };
});

function firstViolating(): Plan {
  for (let seed = 1; ; seed++) {
    const plan = { ...drawPlan(seed), faultsForMs: 60_000 };
    if (plan.setup.keepaliveMs < 500 && runPlan(plan).violation?.checker === 'S2') return plan;
  }
}

it('reduces hundreds of faults to a short list', (context) => {
  skipWithoutEarlierCores(context);
  const plan = firstViolating();
  const { plan: short, violation } = shrink(plan)!;
  expect(violation.checker).toBe('S2');
  expect(short.faults.length).toBeLessThanOrEqual(3);
  expect(short.setup.groups.length).toBe(1);
  expect(short.faultsForMs).toBeLessThan(plan.faultsForMs);
  const again = runPlan(editedPlan(drawPlan(plan.seed), writtenPlan(short)));
  expect(again.violation).toEqual(violation);
});

it('returns nothing for a plan without a violation', (context) => {
  skipWithoutEarlierCores(context);
  expect(shrink({ ...drawPlan(1), faultsForMs: 1000, faults: [] })).toBeUndefined();
});
