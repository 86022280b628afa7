/** Runs the endings of `last-survivor.ts` alone, in fenced pairs without other faults. */
import { expect, it } from 'vitest';
import { lives, type ModeRuns } from './modes.ts';

it.each(['haresources', 'crm'] as const)(
  'a node serves alone after a boot, and after a restart of its daemon (%s)',
  (manager) => {
    const { firstSeed, plan: planOf, run }: ModeRuns = lives[manager];
    const plans = Array.from({ length: 40 }, (_, at) => planOf(firstSeed + at));
    const outcomes = plans
      .filter(({ setup }) => setup.fencing !== undefined)
      .map((plan) => run({ ...plan, faults: [], faultsForMs: plan.boot.secondMs + 1000 }));
    expect(outcomes.flatMap(({ seed, violation }) => (violation === undefined ? [] : [{ seed, violation }]))).toEqual(
      [],
    );
    for (const name of ['daemon restarted while its peer hangs', 'both off, the first with power serves'] as const)
      expect(outcomes.filter(({ sometimes }) => (sometimes.counts.get(name) ?? 0) > 0).length, name).toBeGreaterThan(1);
  },
);
