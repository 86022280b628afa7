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
const timeoutMs = 300_000;

export class UnitTests {
  readonly #worker: Worker<UnitJob>;

  /**
   * `scratch` is a directory for this instance alone. `changed` maps paths from the project root to their replacement
   * text.
   */
  constructor(scratch: string, changed: ReadonlyMap<string, string>) {
    mkdirSync(scratch, { recursive: true });
    const sources = join(scratch, 'sources.json');
    writeFileSync(sources, JSON.stringify(Object.fromEntries(changed)));
    this.#worker = new Worker(runner, { timeoutMs, saysReady: true, variables: { [sourcesVariable]: sources } });
  }

  /** Returns a description of the first test that fails with mutant `awake` active (0 for none), or `undefined`. */
  async objection(awake: number, tests: readonly string[]): Promise<string | undefined> {
    return (await this.#worker.run({ awake, tests })).objection;
  }

  end(): void {
    this.#worker.end();
  }
}
