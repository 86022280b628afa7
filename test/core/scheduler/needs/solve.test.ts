import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Need, Step, Verdict } from '../../../../src/core/scheduler/model.ts';
import { solve } from '../../../../src/core/scheduler/needs/solve.ts';

const bonds = ['after', 'only-if', 'given', 'together', 'instead', 'unless'] as const;

interface Problem {
  steps: Step[];
  needs: Need[];
}

const problems: fc.Arbitrary<Problem> = fc
  .array(fc.record({ wanted: fc.boolean(), impossible: fc.boolean() }), { minLength: 1, maxLength: 12 })
  .chain((flags) => {
    const steps = flags.map(({ wanted, impossible }, index): Step => {
      const step: Step = { key: `step ${index}`, task: 'mark', intervalMs: 0, wanted, implied: false };
      return impossible ? { ...step, impossible: { rule: 'forbidden' } } : step;
    });
    const anyStep = fc.constantFrom(...steps);
    const need = fc
      .record({
        step: anyStep,
        others: fc.uniqueArray(anyStep, { maxLength: 3 }),
        bond: fc.constantFrom(...bonds),
        by: fc.nat(5),
      })
      .map(({ by, ...row }): Need => ({ ...row, why: { rule: 'row', by: String(by) } }));
    return fc.record({ steps: fc.constant(steps), needs: fc.array(need, { maxLength: 30 }) });
  });

/** The same by going over all rows again and again until nothing changes. */
function patiently({ steps, needs }: Problem): Map<Step, { needed: boolean; barred: boolean }> {
  const found = new Map(steps.map((step) => [step, { needed: step.wanted, barred: step.impossible !== undefined }]));
  for (let before = ''; before !== JSON.stringify([...found.values()]); ) {
    before = JSON.stringify([...found.values()]);
    for (const { step, others, bond } of needs) {
      const own = found.get(step) as { needed: boolean; barred: boolean };
      const all = others.map((other) => found.get(other) as { needed: boolean; barred: boolean });
      const needed = all.some((other) => other.needed);
      const held = all.every((other) => other.needed && other.barred);
      if (bond === 'together' && needed) own.needed = true;
      if (bond === 'unless' && needed) own.barred = true;
      if (bond === 'instead' && held) own.needed = true;
      if ((bond === 'only-if' || bond === 'given') && held) own.barred = true;
    }
  }
  return found;
}

test('finds what going over all rows again and again finds', () => {
  fc.assert(
    fc.property(problems, (problem) => {
      const verdicts = solve(problem.steps, problem.needs);
      for (const [step, { needed, barred }] of patiently(problem)) {
        const { outcome } = verdicts.get(step) as Verdict;
        if (!needed) expect(outcome).toBe('unneeded');
        else if (!barred) expect(outcome).toBe('done');
        else expect(outcome).not.toBe('done');
      }
    }),
  );
});

test('the order of steps and rows changes neither a verdict nor its cause', () => {
  fc.assert(
    fc.property(
      problems.chain((problem) =>
        fc.record({
          problem: fc.constant(problem),
          steps: fc.shuffledSubarray(problem.steps, { minLength: problem.steps.length }),
          needs: fc.shuffledSubarray(problem.needs, { minLength: problem.needs.length }),
        }),
      ),
      ({ problem, steps, needs }) => {
        const verdicts = solve(problem.steps, problem.needs);
        for (const [step, verdict] of solve(steps, needs)) expect(verdict).toEqual(verdicts.get(step));
      },
    ),
  );
});

test('the work grows with the rows and no faster', () => {
  const looked = (length: number): number => {
    let looks = 0;
    const steps = Array.from(
      { length },
      (_, index): Step => ({ key: `step ${index}`, task: 'mark', intervalMs: 0, wanted: index === 0, implied: false }),
    );
    const needs = steps.slice(1).map((step, index): Need => {
      const row: Need = { step, others: [steps[index] as Step], bond: 'together', why: { rule: 'chain' } };
      return Object.defineProperty({ ...row }, 'bond', {
        get: () => {
          looks += 1;
          return 'together';
        },
      });
    });
    expect([...solve(steps, needs).values()].every(({ outcome }) => outcome === 'done')).toBe(true);
    return looks;
  };
  expect(looked(2000)).toBeLessThan(2.1 * looked(1000));
});
