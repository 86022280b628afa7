/** Runs each test or simulation once without a mutant. One that fails then too proves nothing about a mutant. */
import { bundleWorker } from './bundle.ts';
import { Worker } from './pool.ts';
import type { UnitTests } from './unit-tests.ts';
import type { Job } from './worker.ts';

/** A hand-written mutant fails if it hangs, so the limit must be far beyond what a busy machine needs. */
export const jobTimeoutMs = 600_000;

export class UnchangedProduct {
  readonly #bundle: string;
  readonly #worker: Worker<Job>;
  readonly #objections = new Map<string, Promise<string | undefined>>();
  /** The last queued work of the worker, which runs one job at a time. */
  #last: Promise<unknown> | undefined;

  constructor(bundle: string) {
    this.#bundle = bundle;
    this.#worker = new Worker<Job>(bundle, { timeoutMs: jobTimeoutMs });
  }

  mustPass(job: Job): Promise<void> {
    return this.#once(JSON.stringify(job), async () => {
      const result = (this.#last ?? bundleWorker(this.#bundle, new Map())).then(() => this.#worker.run(job));
      this.#last = result;
      const { objection, text } = await result;
      return objection === undefined ? undefined : `${job.seed ?? job.situation ?? 'scenario'}: ${objection} ${text}`;
    });
  }

  mustPassTest(test: string, title: string | undefined, unitTests: UnitTests): Promise<void> {
    return this.#once(`${test} ${title}`, () => {
      unitTests.use(new Map());
      return unitTests.objection(0, [test], title);
    });
  }

  end(): void {
    this.#worker.end();
  }

  async #once(key: string, run: () => Promise<string | undefined>): Promise<void> {
    if (!this.#objections.has(key)) this.#objections.set(key, run());
    const objection = await this.#objections.get(key);
    if (objection !== undefined) throw new Error(`fails without a mutant too: ${objection}`);
  }
}
