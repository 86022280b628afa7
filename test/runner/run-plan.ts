/** Runs the suites of a plan side by side, and stores their results. */
import type { Result } from '../support/results.ts';
import { Progress } from './progress.ts';
import { type JobContext, runJob } from './run-job.ts';
import type { RunStore } from './run-store.ts';
import { type Job, type Plan, partsOf } from './selection.ts';
import type { Suite } from './suite.ts';
import { type Continuation, isFailure, resultsToKeep } from './verdict.ts';

export interface RunContext extends JobContext {
  readonly continuation: Continuation;
  readonly version: string;
  readonly print: (text: string) => void;
  /** Is called before each suite. If it returns false, that suite does not run. */
  readonly begin?: (suite: string) => boolean;
  readonly end?: (suite: string) => void;
}

export function dueJobs({ jobs, tier }: Plan, store: RunStore, { unfinished, failed }: Continuation): Job[] {
  return jobs.filter(
    ({ suite: { name } }) =>
      (unfinished && store.completion(name) === undefined) ||
      (failed && store.results(name).some((result) => isFailure(result, tier))),
  );
}

export async function runPlan(plan: Plan, context: RunContext): Promise<void> {
  const { store, continuation, interruption, version } = context;
  const due = dueJobs(plan, store, continuation);
  const progress = context.mode.kind === 'tier' ? new Progress(plan, store, context.print) : undefined;
  const isRepeated = (result: Result): boolean => continuation.failed && isFailure(result, plan.tier);

  const begun = new Set<Job>();

  /** The store keeps each part as it does a suite, so a continued run repeats only the parts that need it. */
  async function runParts(suite: Suite): Promise<Result[]> {
    const all: Result[] = [];
    for (const [part, job] of partsOf(suite)) {
      const { name, program } = job.suite;
      if (dueJobs({ ...plan, jobs: [job] }, store, { ...continuation, unfinished: true }).length > 0) {
        const startedMs = performance.now();
        store.begin(name, resultsToKeep(program, store.results(name), isRepeated));
        const results = await runJob(job, context);
        if (interruption.aborted) break;
        store.complete(name, results, { ms: performance.now() - startedMs, version });
      }
      all.push(...store.results(name).map((result) => ({ ...result, name: `${part}: ${result.name}` })));
      store.begin(suite.name, all);
    }
    return all;
  }

  async function runInTurn(load: Suite['load']): Promise<void> {
    for (const job of due.filter(({ suite }) => suite.load === load)) {
      if (interruption.aborted) return;
      if (begun.has(job)) continue;
      begun.add(job);
      const { name, program } = job.suite;
      if (context.begin?.(name) === false) continue;
      const startedMs = performance.now();
      store.begin(name, resultsToKeep(program, store.results(name), isRepeated));
      progress?.started(name);
      const results = await (program.kind === 'parts' ? runParts(job.suite) : runJob(job, context));
      if (interruption.aborted) return;
      store.complete(name, results, { ms: performance.now() - startedMs, version });
      context.end?.(name);
      progress?.ended(name);
    }
  }

  for (const job of plan.jobs) if (!due.includes(job)) progress?.kept(job.suite.name);
  try {
    const lanes = [runInTurn('computes'), runInTurn('waits')];
    const freeLane = Promise.race(lanes).then(() => runInTurn('mixed'));
    // Most suites use one core only, so the free lane takes what the other one has left.
    const hasTwoLanes = due.some(({ suite }) => suite.load === 'waits');
    const help = (): Promise<void> => runInTurn('computes').then(() => runInTurn('waits'));
    await Promise.all([...lanes, freeLane.then(() => (hasTwoLanes ? help() : undefined))]);
    await runInTurn('alone');
  } finally {
    progress?.stop();
  }
}
