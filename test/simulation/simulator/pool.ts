/**
 * Runs simulator seeds in several processes, and returns the results in seed order, so that the totals do not depend on
 * timing. Some seeds are run again in another process to check that runs are deterministic.
 */

import { type ChildProcess, fork } from 'node:child_process';
import { extname, join } from 'node:path';
import { readScheduling } from '../../../src/io/system/scheduling.ts';
import type { ManagerName } from './modes.ts';
import { brokenRun, type Result } from './totals.ts';
import type { Done, Job } from './worker.ts';

/** A run that takes longer than this is in an endless loop. The time in which it waits for a CPU does not count. */
const hangTimeoutMs = 300_000;

export interface PoolOptions {
  readonly jobs: number;
  readonly first: number;
  /** The mode. The default is haresources. */
  readonly manager?: ManagerName;
  readonly realMac: boolean;
  readonly repeatEvery: number;
  /** Called before every seed to decide whether to run it. */
  readonly goesOn: (seed: number) => boolean;
  /** Called with each result in seed order. Returning `false` ends the batch. */
  readonly take: (result: Result) => boolean;
  /** Called if two runs of one seed differ. */
  readonly differs?: (seed: number, how: string) => void;
}

export interface PoolOutcome {
  readonly processorS: number;
  readonly repeated: number;
  readonly notRepeatable: readonly number[];
}

export async function runPool(options: PoolOptions): Promise<PoolOutcome> {
  const pool = new Pool(options);
  const lanes = Array.from({ length: options.jobs }, (_, lane) => lane);
  try {
    await Promise.all(lanes.map((lane) => pool.work(lane)));
    await pool.repeatTheRest();
    return pool.outcome();
  } finally {
    pool.end();
  }
}

class Pool {
  readonly #options: PoolOptions;
  #next: number;
  #nextTaken: number;
  #ended = false;
  readonly #ahead = new Map<number, Result>();
  readonly #repeats: { readonly result: Result; readonly lane: number }[] = [];
  readonly #notRepeatable: number[] = [];
  /**
   * One worker per lane, and at least two. All of them load the simulator at the start, so that a build during the
   * batch cannot change the last runs.
   */
  readonly #workers: readonly Worker[];
  #repeated = 0;

  constructor(options: PoolOptions) {
    this.#options = options;
    const { manager = 'haresources', realMac, repeatEvery } = options;
    this.#workers = Array.from(
      { length: Math.max(2, options.jobs) },
      () => new Worker({ manager, realMac, repeatEvery }),
    );
    this.#next = options.first;
    this.#nextTaken = options.first;
  }

  async work(lane: number): Promise<void> {
    for (let seed = this.#nextSeed(); seed !== undefined; seed = this.#nextSeed()) {
      const result = await this.#workers[lane]!.run(seed);
      if (seed % this.#options.repeatEvery === 0) this.#repeats.push({ result, lane });
      this.#deliver(result);
      await this.#repeatIn(lane);
    }
  }

  /** Runs the repetitions for which no other lane was free. */
  async repeatTheRest(): Promise<void> {
    await Promise.all(this.#workers.map((_, lane) => this.#repeatIn(lane)));
  }

  end(): void {
    for (const worker of this.#workers) worker.end();
  }

  outcome(): PoolOutcome {
    const processorS = this.#workers.reduce((sum, worker) => sum + worker.processorS, 0);
    const notRepeatable = this.#notRepeatable.toSorted((left, right) => left - right);
    return { processorS, repeated: this.#repeated, notRepeatable };
  }

  async #repeatIn(lane: number): Promise<void> {
    for (;;) {
      const repeat = this.#repeats.find((candidate) => candidate.lane !== lane);
      if (repeat === undefined) return;
      this.#repeats.splice(this.#repeats.indexOf(repeat), 1);
      const { seed } = repeat.result;
      this.#repeated++;
      const how = differenceOf(repeat.result, await this.#workers[lane]!.run(seed));
      if (how === undefined) continue;
      this.#notRepeatable.push(seed);
      this.#options.differs?.(seed, how);
    }
  }

  #nextSeed(): number | undefined {
    if (this.#ended || !this.#options.goesOn(this.#next)) return undefined;
    return this.#next++;
  }

  #deliver(result: Result): void {
    this.#ahead.set(result.seed, result);
    for (let next = this.#ahead.get(this.#nextTaken); next !== undefined; next = this.#ahead.get(this.#nextTaken)) {
      this.#ahead.delete(this.#nextTaken++);
      if (!this.#ended && !this.#options.take(next)) this.#ended = true;
    }
  }
}

/** One worker process, which is replaced if it has to be killed. */
class Worker {
  readonly #how: Omit<Job, 'seed'>;
  #child: ChildProcess | undefined = startWorker();
  #ofFormerS = 0;
  #ofChildS = 0;

  constructor(how: Omit<Job, 'seed'>) {
    this.#how = how;
  }

  run(seed: number): Promise<Result> {
    this.#child ??= startWorker();
    const child = this.#child;
    return new Promise((resolve) => {
      const settle = (result: Result): void => {
        clearInterval(timer);
        child.removeAllListeners('message');
        child.removeAllListeners('exit');
        resolve(result);
      };
      const fail = (text: string): void => {
        this.#child = undefined;
        this.#ofFormerS += this.#ofChildS;
        this.#ofChildS = 0;
        settle(brokenRun(seed, 'livelock', text));
      };
      const ownTimeMs = (): number => performance.now() - (readScheduling(child.pid!)?.waitUs ?? 0) / 1000;
      const startedMs = ownTimeMs();
      const timer = setInterval(() => {
        if (ownTimeMs() - startedMs < hangTimeoutMs) return;
        child.removeAllListeners('exit');
        child.kill('SIGKILL');
        fail(`the run has not ended after ${hangTimeoutMs / 1000} s`);
      }, hangTimeoutMs / 10);
      child.on('message', ({ result, processorS }: Done) => {
        this.#ofChildS = processorS;
        settle(result);
      });
      child.on('exit', (code, signal) => fail(`the simulator's own process ended (${signal ?? code})`));
      const job: Job = { seed, ...this.#how };
      child.send(job);
    });
  }

  /** The CPU time that it has used, in seconds. */
  get processorS(): number {
    return this.#ofFormerS + this.#ofChildS;
  }

  end(): void {
    this.#child?.removeAllListeners();
    this.#child?.disconnect();
  }
}

function startWorker(): ChildProcess {
  const extension = extname(import.meta.filename);
  return fork(join(import.meta.dirname, `worker${extension}`), {
    // Events and packets are short-lived, so a larger young generation saves copying.
    execArgv: ['--max-semi-space-size=32', '--min-semi-space-size=32'],
  });
}

/** Returns where two runs of one seed diverge, or `undefined` if they are equal. */
export function differenceOf(first: Result, second: Result): string | undefined {
  const broken = [first, second].find(({ steps }) => steps === 0);
  if (broken !== undefined && first.steps !== second.steps) return `one of them broke: ${broken.violation?.text}`;
  const minute = first.hashes.findIndex((hash, at) => hash !== second.hashes[at]);
  if (minute >= 0) return `they part in minute ${minute + 1}`;
  const isSame = first.hash === second.hash && first.steps === second.steps;
  return isSame && first.hashes.length === second.hashes.length ? undefined : 'they part at the end';
}
