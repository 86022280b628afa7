/**
 * Runs unit tests against one mutant. The tests run from the sources, and the mutated files are substituted when vitest
 * loads them.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { Worker } from './pool.ts';
import type { UnitJob } from './unit-runner.ts';

/** The environment variable through which `vitest.mutants.config.ts` finds the mutated files. */
export const sourcesVariable = 'PAIRBEAT_CHANGED_SOURCES';
const runner = join(import.meta.dirname, `unit-runner${extname(import.meta.filename)}`);
/** Some tests run many simulations, which takes minutes on a busy machine. */
const timeoutMs = 1_800_000;

/** These results show that the mutant or the machine is broken, and not that a check works. */
export const isBreakdown = (objection: string): boolean =>
  /^(?:hangs$|dies$|vitest: )|cannot be loaded$/.test(objection);

export class UnitTests {
  readonly #worker: Worker<UnitJob>;
  readonly #sources: string;
  #changed: readonly string[] = [];
  /** The files whose text may differ from the one in vitest's cache. */
  readonly #stale: string[] = [];

  /**
   * `scratch` is a directory for this instance alone. `changed` maps paths from the project root to their replacement
   * text.
   */
  constructor(scratch: string, changed: ReadonlyMap<string, string>) {
    mkdirSync(scratch, { recursive: true });
    this.#sources = join(scratch, 'sources.json');
    this.use(changed);
    this.#worker = new Worker(runner, { timeoutMs, saysReady: true, variables: { [sourcesVariable]: this.#sources } });
  }

  /** Replaces the mutated files. The other files stay in vitest's cache, which saves most of the time of a run. */
  use(changed: ReadonlyMap<string, string>): void {
    writeFileSync(this.#sources, JSON.stringify(Object.fromEntries(changed)));
    this.#stale.push(...this.#changed, ...changed.keys());
    this.#changed = [...changed.keys()];
  }

  /** Returns a description of the first test that fails with mutant `awake` active (0 for none), or `undefined`. */
  async objection(awake: number, tests: readonly string[], title?: string): Promise<string | undefined> {
    return (await this.#worker.run({ awake, tests, title, stale: this.#stale.splice(0) })).objection;
  }

  end(): void {
    this.#worker.end();
  }
}
