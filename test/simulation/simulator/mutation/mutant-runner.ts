/**
 * A vitest runner that runs each unit test many times: as a survey (`instrument.ts`), unchanged, and then once for every
 * live mutant that differed in the survey. One start of vitest therefore judges all mutants. `unit-batch.ts` supplies
 * the mutants and reads the results.
 */
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { type RunnerTestCase, TestRunner } from 'vitest';
import { projectRoot as root } from '../../../support/project-root.ts';
import { type BatchLine, type BatchPlan, batchVariable, beganPrefix, readLines } from './batch-files.ts';
import { cpuTimeMs } from './cpu-time.ts';
import { switchboard } from './instrument.ts';
import { isNamedAfter } from './test-names.ts';

/** More site visits than any finite test makes. */
const plenty = 1e12;
/** The extra time for a survey, which is the first run of its test. */
const warmUpMs = 20;
const noted = new Set<number>();
const tries = new Map<number, number>();

export default class MutantRunner extends TestRunner {
  readonly #directory = process.env[batchVariable] ?? '';
  readonly #plan = JSON.parse(readFileSync(join(this.#directory, 'plan.json'), 'utf8')) as BatchPlan;

  async runTask(test: RunnerTestCase): Promise<void> {
    const run = TestRunner.getTestFn(test) as () => unknown;
    const name = [...namesOf(test)].reverse().join(' > ');
    const file = relative(root, test.file.filepath);
    const switches = switchboard();
    switches.awake = 0;
    switches.reached.fill(0);
    switches.fuel = plenty;
    const alive = this.#alive().filter(
      (mutant) => isNamedAfter(file, mutant.file) || (tries.get(mutant.id) ?? 0) < this.#plan.otherTestsMax,
    );
    if (alive.length === 0) return;
    const agreeing = new Set(alive.map(({ id }) => id));
    switches.agreeing = agreeing;
    switches.untilCpuUs = process.cpuUsage().user + (2 * this.#plan.toMs + warmUpMs) * 1000;
    const isSurveyed = (await failureOf(run)) === undefined;
    switches.agreeing = undefined;
    switches.untilCpuUs = undefined;
    const isTooSlow = switches.fuel < 0;
    switches.fuel = plenty;
    this.#noteReached(switches.reached);
    if (isTooSlow || (isSurveyed && agreeing.size === alive.length)) return;
    const beganMs = process.cpuUsage().user / 1000;
    const failure = await failureOf(run);
    const tookMs = process.cpuUsage().user / 1000 - beganMs;
    const fuel = 100_000 + 20 * (plenty - switches.fuel);
    if (failure !== undefined) return this.#note({ what: 'unsound', test: `${file} > ${name}`, words: failure });
    if (tookMs >= this.#plan.toMs) return;
    const due = alive.filter(({ id, site }) => (isSurveyed ? !agreeing.has(id) : switches.reached[site] === 1));
    for (const { id, file: source } of due) {
      if (!isNamedAfter(file, source)) tries.set(id, (tries.get(id) ?? 0) + 1);
      this.#begin(id, file);
      switches.awake = id;
      switches.fuel = fuel;
      const objection = await failureOf(run);
      switches.awake = 0;
      switches.fuel = plenty;
      rmSync(join(this.#directory, `${beganPrefix}${process.pid}`), { force: true });
      // A timeout may be the fault of a busy machine.
      if (objection === undefined || objection.includes('Test timed out')) continue;
      const hasLeftState = (await failureOf(run)) !== undefined;
      this.#note(hasLeftState ? { what: 'suspect', id, file } : { what: 'killed', id, test: name, file });
      if (hasLeftState) return;
    }
  }

  #alive(): BatchPlan['mutants'] {
    const killed = new Set(readLines(this.#directory).flatMap((line) => (line.what === 'killed' ? line.id : [])));
    return this.#plan.mutants.filter(({ id }) => !killed.has(id));
  }

  /** Notes each site once, because the file is read again for every test. */
  #noteReached(reached: Uint8Array): void {
    const sites = this.#plan.mutants.map(({ site }) => site).filter((site) => reached[site] === 1 && !noted.has(site));
    for (const site of sites) noted.add(site);
    if (sites.length > 0) this.#note({ what: 'reached', sites });
  }

  #note(line: BatchLine): void {
    appendFileSync(join(this.#directory, 'found.jsonl'), `${JSON.stringify(line)}\n`);
  }

  /** Writes the marker file that identifies the mutant if it never returns. */
  #begin(id: number, file: string): void {
    writeFileSync(join(this.#directory, `${beganPrefix}${process.pid}`), `${id} ${file} ${cpuTimeMs(process.pid)}`);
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
