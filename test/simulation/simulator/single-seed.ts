/**
 * Runs one simulator seed for debugging. It can print the trace or the digests, replace the list of faults, or shrink
 * it.
 */
import { readFileSync } from 'node:fs';
import type { Hashes } from '../../../src/core/transport/auth/mac.ts';
import { byKind } from '../../../src/simulator/matrix.ts';
import { describePlan, editedPlan, type Plan, writtenPlan } from '../../../src/simulator/plan.ts';
import type { ModeRuns } from './modes.ts';
import { overlapLine } from './overlap-report.ts';
import type { Outcome } from './run-seed.ts';
import { shrink } from './shrink.ts';

export interface OneOptions {
  readonly trace: boolean;
  readonly traceAll: boolean;
  readonly listHashes: boolean;
  /** The path of a JSON file, or the JSON itself. */
  readonly faults: string | undefined;
  readonly shrink: boolean;
  readonly hashes?: Hashes;
}

export function runOne(seed: number, lives: ModeRuns, options: OneOptions): number {
  const plan = planFor(lives.plan(seed), options.faults);
  if (options.shrink) return shrinkOne(plan, lives);
  const outcome = lives.run(plan, {
    ...(options.hashes === undefined ? {} : { hashes: options.hashes }),
    traceAll: options.traceAll,
    ...(options.trace ? { onTrace: (line: string) => console.log(line) } : {}),
  });
  if (options.listHashes) for (const [minute, hash] of outcome.hashes.entries()) console.log(`${minute + 1}  ${hash}`);
  for (const overlap of outcome.overlaps) console.log(overlapLine(overlap));
  for (const line of describeOutcome(outcome)) console.log(line);
  return outcome.violation === undefined ? 0 : 1;
}

/** Returns the seed's plan, with the given faults if there are any. */
function planFor(drawn: Plan, faults: string | undefined): Plan {
  if (faults === undefined) return drawn;
  return editedPlan(drawn, /^\s*[[{]/.test(faults) ? faults : readFileSync(faults, 'utf8'));
}

function describeOutcome({ seed, simulatedUs, steps, faults, matrix, hash, ending, violation }: Outcome): string[] {
  const kinds = Object.entries(byKind(matrix)).filter(([, count]) => count > 0);
  const lines = [
    `seed ${seed}: ${(simulatedUs / 1e6).toFixed(1)} s, ${steps} steps, ${faults} faults ` +
      `(${kinds.map(([kind, count]) => `${count} ${kind}`).join(', ')}), state ${hash.toString(16)}`,
    ...ending,
  ];
  return violation === undefined
    ? lines
    : [...lines, `VIOLATION ${violation.checker} at ${violation.atUs / 1e6} s: ${violation.text}`];
}

function shrinkOne(plan: Plan, { run }: ModeRuns): number {
  const shrunk = shrink(plan, (line) => console.error(line), run);
  if (shrunk === undefined) {
    console.log(`seed ${plan.seed}: no checker objects, there is nothing to shrink`);
    return 0;
  }
  const { violation, runs } = shrunk;
  for (const line of describePlan(shrunk.plan)) console.log(line);
  console.log(
    `${plan.faults.length} faults in ${plan.faultsForMs / 1000} s became ${shrunk.plan.faults.length} in ` +
      `${shrunk.plan.faultsForMs / 1000} s, in ${runs} runs`,
  );
  console.log(`VIOLATION ${violation.checker} at ${violation.atUs / 1e6} s: ${violation.text}`);
  console.log(
    `as a file for npm test -- sim ${plan.setup.crm === true ? '--crm ' : ''}--seed ${plan.seed} --trace --faults FILE:`,
  );
  console.log(writtenPlan(shrunk.plan));
  return 1;
}
