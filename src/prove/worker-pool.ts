/** Runs trials on as many threads as there are processors; run from its sources, in place. */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type { Setup } from '../simulator/world/setup.ts';
import { runTrial, type Trial } from './trial.ts';
import type { UserPair } from './user-pair.ts';

export interface Job {
  readonly seed: number;
  /** As the files have it, if absent. */
  readonly setup?: Setup;
}

export interface PoolOptions {
  readonly signal: AbortSignal;
  /** After each trial. */
  readonly onDone: () => void;
}

const workerProgram = new URL('./prove-worker.js', import.meta.url);
const workersMax = 8;

/** In the order of the jobs; those that were not begun when the signal came are missing at the end. */
export async function runAll(pair: UserPair, jobs: readonly Job[], options: PoolOptions): Promise<Trial[]> {
  const trials: Trial[] = [];
  let next = 0;
  const take = (): number | undefined => (options.signal.aborted || next >= jobs.length ? undefined : next++);
  const done = (index: number, trial: Trial): void => {
    trials[index] = trial;
    options.onDone();
  };
  const size = existsSync(workerProgram) ? Math.min(workersMax, availableParallelism(), Math.ceil(jobs.length / 4)) : 0;
  if (size < 2) await runInThisThread(pair, jobs, take, done);
  else await Promise.all(Array.from({ length: size }, () => runWorker(pair, jobs, take, done)));
  return trials.filter((trial) => trial !== undefined);
}

type TakeJob = () => number | undefined;
type OnTrialDone = (index: number, trial: Trial) => void;

async function runInThisThread(pair: UserPair, jobs: readonly Job[], take: TakeJob, done: OnTrialDone): Promise<void> {
  for (let index = take(); index !== undefined; index = take()) {
    done(index, runJob(pair, jobs[index]!));
    // Ctrl-C gets a turn.
    await setImmediate();
  }
}

function runWorker(pair: UserPair, jobs: readonly Job[], take: TakeJob, done: OnTrialDone): Promise<void> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(workerProgram, { workerData: pair });
    let index = take();
    const sendNextJob = (): void => {
      if (index === undefined) void worker.terminate().then(() => resolve());
      else worker.postMessage(jobs[index]);
    };
    worker.on('message', (trial: Trial) => {
      done(index!, trial);
      index = take();
      sendNextJob();
    });
    worker.once('error', reject);
    sendNextJob();
  });
}

/** A simulation that breaks off is a fault of this program, and one seed less. */
export function runJob(pair: UserPair, { seed, setup }: Job): Trial {
  try {
    return runTrial(pair, seed, setup === undefined ? {} : { setup });
  } catch (error) {
    const fault = error instanceof Error ? error.message : String(error);
    return { seed, kind: '', description: '', outages: [], twice: undefined, stillDown: [], fault };
  }
}
