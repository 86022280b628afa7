/**
 * Runs the hand-written mutants of `../mutant-list.ts`. A mutant that names a scenario, a situation or a test must be
 * caught by it. Every other mutant is run with simulator seeds until a checker reports a violation.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot as root } from '../../../support/project-root.ts';
import { complaintSeedsFrom } from '../complaint-runs.ts';
import { witnessSeedsFrom } from '../draw-witness.ts';
import type { Mutant } from '../mutant-list.ts';
import { Bundler } from './bundle.ts';
import { replaceCode } from './code-pattern.ts';
import { inParallel, Worker } from './pool.ts';
import { jobTimeoutMs, UnchangedProduct } from './unchanged-product.ts';
import { isBreakdown, UnitTests } from './unit-tests.ts';
import type { Job, JobResult } from './worker.ts';

interface Finding {
  readonly isCaught: boolean;
  /** The checker, scenario or test that caught the mutant, or the reason why it does not count as caught. */
  readonly detail: string;
  /** The seed that caught the mutant, if a seed did. */
  readonly seed?: number;
  /** The full name of the test that caught the mutant, if a test did. */
  readonly title?: string;
}

export interface HandMadeVerdict extends Finding {
  readonly mutant: Mutant;
  readonly ms: number;
}

/** These two files store what caught each mutant last time. It is tried first, which only saves time. */
export const firstTestsFile = join(root, 'test/simulation/simulator/mutation/first-tests.json');
export const firstSeedsFile = join(root, 'test/simulation/simulator/mutation/first-seeds.json');
export const firstTests = JSON.parse(readFileSync(firstTestsFile, 'utf8')) as Readonly<Record<string, string>>;
export const firstSeeds = JSON.parse(readFileSync(firstSeedsFile, 'utf8')) as Readonly<Record<string, number>>;

export interface HandMadeOptions {
  /** The number of seeds to try if the stored one does not catch the mutant. */
  readonly seedsMax: number;
  readonly jobs: number;
  readonly scratch: string;
  readonly onVerdict: (verdict: HandMadeVerdict) => void;
}

/** Lets a job make one exception of a checker apply always. `worker.ts` sets the variable. */
const widening = {
  name: 'an exception always applies',
  file: 'src/simulator/checkers/exceptions.ts',
  find: 'return applies;',
  replace: 'return applies || _name === globalThis.widenedException;',
};

const missed = (detail: string): Finding => ({ isCaught: false, detail });

export async function tryHandMade(mutants: readonly Mutant[], options: HandMadeOptions): Promise<void> {
  const { scratch, jobs, seedsMax, onVerdict } = options;
  const unchanged = new UnchangedProduct(join(scratch, 'unchanged.mjs'));
  const lanes = Array.from({ length: jobs }, (_, lane) => new UnitTests(join(scratch, String(lane)), new Map()));
  const files = [widening, ...mutants.filter(({ test }) => test === undefined)].map(({ file }) => file);
  const bundlers = lanes.map((_, lane) => new Bundler(join(scratch, `${lane}.mjs`), files));
  try {
    await inParallel(mutants, jobs, async (mutant, lane) => {
      const startedMs = performance.now();
      const judging =
        mutant.test === undefined
          ? bySimulator(mutant, bundlers[lane]!, seedsMax, unchanged)
          : byTest(mutant, mutant.test, lanes[lane]!, unchanged);
      const finding = await judging.catch((error: unknown) => missed(String(error)));
      onVerdict({ ...finding, mutant, ms: performance.now() - startedMs });
    });
  } finally {
    unchanged.end();
    for (const unitTests of lanes) unitTests.end();
    for (const bundler of bundlers) await bundler.end();
  }
}

/** Returns the mutated source of the mutant's file. Throws unless the code to replace occurs exactly once. */
export function changedSource({
  name,
  file,
  find,
  replace,
}: Pick<Mutant, 'name' | 'file' | 'find' | 'replace'>): string {
  try {
    return replaceCode(readFileSync(join(root, file), 'utf8'), find, replace);
  } catch (cause) {
    throw new Error(`mutant "${name}" does not apply to ${file}: ${String(cause)}`, { cause });
  }
}

async function byTest(
  mutant: Mutant,
  test: string,
  unitTests: UnitTests,
  unchanged: UnchangedProduct,
): Promise<Finding> {
  unitTests.use(new Map([[mutant.file, changedSource(mutant)]]));
  const stored = firstTests[mutant.name];
  let objection = stored === undefined ? undefined : await unitTests.objection(0, [test], stored);
  if (objection === undefined || isBreakdown(objection)) objection = await unitTests.objection(0, [test]);
  if (objection === undefined) return missed(`survives ${test}`);
  if (isBreakdown(objection)) return missed(objection);
  const title = objection.startsWith(`${test} > `)
    ? objection.slice(`${test} > `.length).split('\nunhandled: ')[0]
    : undefined;
  await unchanged.mustPassTest(test, title, unitTests);
  return { isCaught: true, detail: objection, ...(title === undefined ? {} : { title }) };
}

async function bySimulator(
  mutant: Mutant,
  bundler: Bundler,
  seedsMax: number,
  unchanged: UnchangedProduct,
): Promise<Finding> {
  const changes = mutant.exceptions === undefined ? [mutant] : [mutant, widening];
  await bundler.write(new Map(changes.map((change) => [change.file, changedSource(change)])));
  const worker = new Worker<Job>(bundler.outfile, { timeoutMs: jobTimeoutMs });
  try {
    let last = 'has no stored seed';
    for (const [where, job] of jobsFor(mutant, seedsMax)) {
      const watched = mutant.by === undefined ? job : { ...job, only: mutant.by };
      const result = await worker.run(watched);
      const { objection, text = '' } = result;
      last = objection === undefined ? `survives ${where}` : `${where} ends with "${objection}" instead: ${text}`;
      if (objection === undefined || isBreakdown(objection) || objection !== (mutant.by ?? objection)) continue;
      await unchanged.mustPass(job);
      const detail = `${objection} in ${where}: ${text.split('\n')[0]}`;
      const unrelated = await unrelatedExceptions(mutant, worker, watched, result);
      if (unrelated.length > 0) return missed(`${detail}, which does not depend on: ${unrelated.join('; ')}`);
      return { isCaught: true, detail, ...(job.seed === undefined ? {} : { seed: job.seed }) };
    }
    return missed(last);
  } finally {
    worker.end();
  }
}

/** Yields the simulator runs that may catch the mutant, each after its description. */
function* jobsFor(
  { name, scenario, situation, needsWitness, complaints }: Mutant,
  seedsMax: number,
): Generator<[string, Job]> {
  if (situation !== undefined) return yield [`the situation "${situation}"`, { awake: 0, situation }];
  if (scenario !== undefined) {
    const text = readFileSync(join(root, 'test/simulation/scenarios', `${scenario}.txt`), 'utf8');
    return yield [`the scenario ${scenario}`, { awake: 0, scenario: text }];
  }
  const job = { awake: 0, ...(complaints && { complaints }) };
  const first = firstSeeds[name];
  if (first !== undefined) yield [`seed ${first}`, { ...job, seed: first }];
  const from = complaints ? complaintSeedsFrom : needsWitness ? witnessSeedsFrom : 0;
  for (let seed = from + 1; seed <= from + seedsMax; seed++)
    if (seed !== first) yield [`seed ${seed}`, { ...job, seed }];
}

/**
 * Returns the exceptions that the mutant names without testing them. If an exception is made to apply always and the
 * same violation is still reported, the mutant would not reveal that the exception has disabled its checker.
 */
async function unrelatedExceptions(
  mutant: Mutant,
  worker: Worker<Job>,
  job: Job,
  caught: JobResult,
): Promise<string[]> {
  const unrelated: string[] = [];
  for (const widened of mutant.exceptions ?? []) {
    const { objection = '', text } = await worker.run({ ...job, widened });
    if (text === caught.text || isBreakdown(objection)) unrelated.push(widened);
  }
  return unrelated;
}
