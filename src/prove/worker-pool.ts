/**
 * Runs the trials of `pairbeat prove` in parallel, on up to one worker thread for each CPU. A trial is one simulated
 * failure, identified by its seed. The trials run in the calling thread if there are only a few, or if the worker
 * program has not been built, as in the tests.
 */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type { Setup } from '../simulator/world/setup.ts';
import { runCrmTrial } from './crm/trial.ts';
import { runTrial, type Trial } from './trial.ts';
import type { UserPair } from './user-pair.ts';

export interface Job {
  readonly seed: number;
  /** A changed setup to try instead of the configured one. */
  readonly setup?: Setup;
}

export interface PoolOptions {
  readonly signal: AbortSignal;
  /** Is called after each trial. */
  readonly onDone: () => void;
}

const workerProgram = new URL('./prove-worker.js', import.meta.url);
const workersMax = 8;

/**
 * Returns the trials in the order of the jobs. Jobs that had not begun when `signal` aborted are missing from the end.
 */
export async function runAll(pair: UserPair, jobs: readonly Job[], options: PoolOptions): Promise<Trial[]> {
  const trials: Trial[] = [];
  let next = 0;
  const take = (): number | undefined => (options.signal.aborted || next >= jobs.length ? undefined : next++);
  const done = (index: number, trial: Trial): void => {
    trials[index] = trial;
    options.onDone();
  };
  // A new thread has to compile the scheduler, which takes as long as dozens of trials.
  const jobsPerWorker = pair.crm === undefined ? 4 : 50;
  const size = existsSync(workerProgram)
    ? Math.min(workersMax, availableParallelism(), Math.ceil(jobs.length / jobsPerWorker))
    : 0;
  if (size < 2) await runInThisThread(pair, jobs, take, done);
  else await Promise.all(Array.from({ length: size }, () => runWorker(pair, jobs, take, done)));
  return trials.filter((trial) => trial !== undefined);
}

type TakeJob = () => number | undefined;
type OnTrialDone = (index: number, trial: Trial) => void;

async function runInThisThread(pair: UserPair, jobs: readonly Job[], take: TakeJob, done: OnTrialDone): Promise<void> {
  for (let index = take(); index !== undefined; index = take()) {
    done(index, runJob(pair, jobs[index]!));
    // Yields to the event loop, so that Ctrl-C is handled.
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

/**
 * Runs one trial. An exception is a bug in Pairbeat: it is reported as the trial's fault, and the other trials
 * continue.
 */
export function runJob(pair: UserPair, { seed, setup }: Job): Trial {
  try {
    return (pair.crm === undefined ? runTrial : runCrmTrial)(pair, seed, setup === undefined ? {} : { setup });
  } catch (error) {
    const fault = error instanceof Error ? error.message : String(error);
    return { seed, kind: '', description: '', outages: [], twice: undefined, stillDown: [], fault };
  }
}
