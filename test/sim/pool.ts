/**
 * Runs seeds in several processes and gives the results in the order of the seeds, so that what comes of them does not
 * depend on which process was faster. Some seeds are run twice, the second time in another process.
 */

import { type ChildProcess, fork } from 'node:child_process';
import { extname, join } from 'node:path';
import type { ManagerName } from './lives.ts';
import { brokenRun, type Result } from './totals.ts';
import type { Done, Job } from './worker.ts';

/** A run that takes longer does not end by itself: something in one step of it goes round and round. */
const stuckMs = 300_000;

export interface PoolOptions {
  readonly jobs: number;
  readonly first: number;
  /** Haresources, where nothing is said. */
  readonly manager?: ManagerName;
  readonly realMac: boolean;
  readonly repeatEvery: number;
  /** Asked before every seed. */
  readonly goesOn: (seed: number) => boolean;
  /** Called in the order of the seeds; `false`: the rest is not wanted. */
  readonly take: (result: Result) => boolean;
  /** A seed that was run twice has not come out the same. */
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
   * One for each lane, and at least two. All of them load the simulator now: one that did so at the end would have another
   * version of it wherever somebody has built one meanwhile, and the last seeds would not come out the same.
   */
  readonly #workers: readonly Worker[];
  #repeated = 0;

  constructor(options: PoolOptions) {
    this.#options = options;
    const { manager = 'haresources', realMac } = options;
    this.#workers = Array.from({ length: Math.max(2, options.jobs) }, () => new Worker({ manager, realMac }));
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

  /** What no other lane was there for. */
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

/** One process; another one after it had to be ended. */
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
        clearTimeout(timer);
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
      const timer = setTimeout(() => {
        child.removeAllListeners('exit');
        child.kill('SIGKILL');
        fail(`the run has not ended after ${stuckMs / 1000} s`);
      }, stuckMs);
      child.on('message', ({ result, processorS }: Done) => {
        this.#ofChildS = processorS;
        settle(result);
      });
      child.on('exit', (code, signal) => fail(`the simulator's own process ended (${signal ?? code})`));
      const job: Job = { seed, ...this.#how };
      child.send(job);
    });
  }

  /** Seconds of processor time that it has used. */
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
    // Events and packets are short-lived: a larger nursery spares their being moved about.
    execArgv: [
      '--max-semi-space-size=32',
      '--min-semi-space-size=32',
      ...(extension === '.ts' ? ['--import', 'tsx'] : []),
    ],
  });
}

/** Where two runs of one seed have parted; `undefined`: nowhere. */
export function differenceOf(first: Result, second: Result): string | undefined {
  const broken = [first, second].find(({ steps }) => steps === 0);
  if (broken !== undefined && first.steps !== second.steps) return `one of them broke: ${broken.violation?.text}`;
  const minute = first.hashes.findIndex((hash, at) => hash !== second.hashes[at]);
  if (minute >= 0) return `they part in minute ${minute + 1}`;
  const isSame = first.hash === second.hash && first.steps === second.steps;
  return isSame && first.hashes.length === second.hashes.length ? undefined : 'they part at the end';
}
