/**
 * A vitest runner that runs each unit test many times: once unchanged, and then once for every live mutant that the
 * test reaches. One start of vitest therefore judges all mutants. `unit-batch.ts` supplies the mutants and reads the
 * results.
 */
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { RunnerTestCase } from 'vitest';
import { VitestTestRunner } from 'vitest/runners';
import { getFn } from 'vitest/suite';
import { projectRoot as root } from '../../../support/project-root.ts';
import { type BatchLine, type BatchPlan, batchVariable, beganPrefix, readLines } from './batch-files.ts';
import { switchboard } from './instrument.ts';

/** More site visits than any finite test makes. */
const plenty = 1e12;

export default class MutantRunner extends VitestTestRunner {
  readonly #directory = process.env[batchVariable] ?? '';
  readonly #plan = JSON.parse(readFileSync(join(this.#directory, 'plan.json'), 'utf8')) as BatchPlan;

  async runTask(test: RunnerTestCase): Promise<void> {
    const run = getFn(test) as () => unknown;
    const name = [...namesOf(test)].reverse().join(' > ');
    const file = relative(root, test.file.filepath);
    const switches = switchboard();
    switches.awake = 0;
    switches.reached.fill(0);
    switches.fuel = plenty;
    const first = await failureOf(run);
    const fuel = 100_000 + 20 * (plenty - switches.fuel);
    const reached = switches.reached.slice();
    const beganMs = process.cpuUsage().user / 1000;
    const second = first ?? (await failureOf(run));
    const tookMs = process.cpuUsage().user / 1000 - beganMs;
    if (second !== undefined) return this.#note({ what: 'unsound', test: `${file} > ${name}`, words: second });
    this.#note({ what: 'reached', sites: [...reached.keys()].filter((site) => reached[site] === 1) });
    if (tookMs < this.#plan.fromMs || tookMs >= this.#plan.toMs) return;
    for (const { id, site } of this.#alive()) {
      if (reached[site] !== 1) continue;
      this.#begin(id, file);
      switches.awake = id;
      switches.fuel = fuel;
      const objection = await failureOf(run);
      switches.awake = 0;
      switches.fuel = plenty;
      rmSync(join(this.#directory, `${beganPrefix}${process.pid}`), { force: true });
      if (objection === undefined) continue;
      const hasLeftState = (await failureOf(run)) !== undefined;
      this.#note(hasLeftState ? { what: 'suspect', id, file } : { what: 'killed', id, test: name, file });
      if (hasLeftState) return;
    }
  }

  #alive(): BatchPlan['mutants'] {
    const killed = new Set(readLines(this.#directory).flatMap((line) => (line.what === 'killed' ? line.id : [])));
    return this.#plan.mutants.filter(({ id }) => !killed.has(id));
  }

  #note(line: BatchLine): void {
    appendFileSync(join(this.#directory, 'found.jsonl'), `${JSON.stringify(line)}\n`);
  }

  /** Writes the marker file that identifies the mutant if it never returns. */
  #begin(id: number, file: string): void {
    writeFileSync(join(this.#directory, `${beganPrefix}${process.pid}`), `${id} ${file}`);
  }
}

async function failureOf(run: () => unknown): Promise<string | undefined> {
  try {
    await run();
    return undefined;
  } catch (error) {
    return String(error).split('\n')[0];
  }
}

function* namesOf(test: RunnerTestCase): Generator<string> {
  yield test.name;
  for (let suite = test.suite; suite !== undefined; suite = suite.suite) yield suite.name;
}
