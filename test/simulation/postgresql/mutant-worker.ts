/** Runs cases with one mutant at a time. mutants.ts bundles it with the instrumented sources. */
import { switchboard } from '../simulator/mutation/instrument.ts';
import type { JobResult } from '../simulator/mutation/worker.ts';
import { type Case, runCase } from './run-case.ts';

export interface Job {
  readonly which: Case;
  /** The ID of the mutant, or 0 for the product. */
  readonly awake: number;
  readonly surveyed?: readonly number[];
}

const switches = switchboard();

async function perform({ which, awake, surveyed }: Job): Promise<JobResult> {
  Object.assign(switches, { awake, agreeing: surveyed && new Set(surveyed), fuel: 20_000_000 });
  const { violation } = await runCase(which);
  const found = violation && { objection: violation.check, text: violation.message };
  return { ...found, reached: [], agreeing: [...(switches.agreeing ?? [])] };
}

process.on('message', async (job: Job) => process.send?.(await perform(job)));
process.on('disconnect', () => process.exit(0));
