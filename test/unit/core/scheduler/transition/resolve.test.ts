import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Action, Dependency, Resolution } from '../../../../../src/core/scheduler/model.ts';
import { resolveActions } from '../../../../../src/core/scheduler/transition/resolve.ts';

const kinds = ['after', 'requires', 'blocked-with', 'triggered-by', 'if-blocked', 'unless'] as const;

interface Problem {
  steps: Action[];
  needs: Dependency[];
}

const problems: fc.Arbitrary<Problem> = fc
  .array(fc.record({ wanted: fc.boolean(), impossible: fc.boolean() }), { minLength: 1, maxLength: 12 })
  .chain((flags) => {
    const steps = flags.map(({ wanted, impossible }, index): Action => {
      const step: Action = { key: `step ${index}`, task: 'pseudo', intervalMs: 0, required: wanted, implied: false };
      return impossible ? { ...step, impossible: { rule: 'forbidden' } } : step;
    });
    const anyStep = fc.constantFrom(...steps);
    const need = fc
      .record({
        action: anyStep,
        others: fc.uniqueArray(anyStep, { maxLength: 3 }),
        kind: fc.constantFrom(...kinds),
        by: fc.nat(5),
      })
      .map(({ by, ...dependency }): Dependency => ({ ...dependency, why: { rule: 'row', by: String(by) } }));
    return fc.record({ steps: fc.constant(steps), needs: fc.array(need, { maxLength: 30 }) });
  });

/** A reference implementation, which applies all dependencies repeatedly until nothing changes. */
function resolveNaively({ steps, needs: dependencies }: Problem): Map<Action, { needed: boolean; barred: boolean }> {
  const found = new Map(steps.map((step) => [step, { needed: step.required, barred: step.impossible !== undefined }]));
  for (let before = ''; before !== JSON.stringify([...found.values()]);) {
    before = JSON.stringify([...found.values()]);
    for (const { action: step, others, kind } of dependencies) {
      const own = found.get(step) as { needed: boolean; barred: boolean };
      const all = others.map((other) => found.get(other) as { needed: boolean; barred: boolean });
      const needed = all.some((other) => other.needed);
      const held = all.every((other) => other.needed && other.barred);
      if (kind === 'triggered-by' && needed) own.needed = true;
      if (kind === 'unless' && needed) own.barred = true;
      if (kind === 'if-blocked' && held) own.needed = true;
      if ((kind === 'requires' || kind === 'blocked-with') && held) own.barred = true;
    }
  }
  return found;
}

test('agrees with applying all dependencies until nothing changes', async () => {
  await fc.assert(
    fc.property(problems, (problem) => {
      const resolutions = resolveActions(problem.steps, problem.needs);
      for (const [step, { needed, barred }] of resolveNaively(problem)) {
        const { outcome } = resolutions.get(step) as Resolution;
        if (!needed) expect(outcome).toBe('unneeded');
        else if (!barred) expect(outcome).toBe('scheduled');
        else expect(outcome).not.toBe('scheduled');
      }
    }),
  );
});

test('the order of actions and dependencies changes neither an outcome nor its cause', async () => {
  await fc.assert(
    fc.property(
      problems.chain((problem) =>
        fc.record({
          problem: fc.constant(problem),
          steps: fc.shuffledSubarray(problem.steps, { minLength: problem.steps.length }),
          needs: fc.shuffledSubarray(problem.needs, { minLength: problem.needs.length }),
        }),
      ),
      ({ problem, steps, needs: dependencies }) => {
        const resolutions = resolveActions(problem.steps, problem.needs);
        for (const [step, verdict] of resolveActions(steps, dependencies))
          expect(verdict).toEqual(resolutions.get(step));
      },
    ),
  );
});

test('the work grows linearly with the number of dependencies', () => {
  const looked = (length: number): number => {
    let reads = 0;
    const steps = Array.from(
      { length },
      (_, index): Action => ({
        key: `step ${index}`,
        task: 'pseudo',
        intervalMs: 0,
        required: index === 0,
        implied: false,
      }),
    );
    const dependencies = steps.slice(1).map((step, index): Dependency => {
      const dependency: Dependency = {
        action: step,
        others: [steps[index] as Action],
        kind: 'triggered-by',
        why: { rule: 'chain' },
      };
      return Object.defineProperty({ ...dependency }, 'kind', {
        get: () => {
          reads += 1;
          return 'triggered-by';
        },
      });
    });
    expect([...resolveActions(steps, dependencies).values()].every(({ outcome }) => outcome === 'scheduled')).toBe(
      true,
    );
    return reads;
  };
  expect(looked(2000)).toBeLessThan(2.1 * looked(1000));
});
