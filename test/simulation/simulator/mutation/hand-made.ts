/**
 * Runs the hand-written mutants of `../mutant-list.ts`. A mutant that names a scenario or a test must be caught by it.
 * Every other mutant is run with simulator seeds until a checker reports a violation.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { witnessSeedsFrom } from '../draw-witness.ts';
import type { Mutant } from '../mutant-list.ts';
import { bundleWorker } from './bundle.ts';
import { replaceCode } from './code-pattern.ts';
import { jobTimeoutMs } from './generated.ts';
import { inParallel, Worker } from './pool.ts';
import { root } from './root.ts';
import { UnitTests } from './unit-tests.ts';
import type { Job } from './worker.ts';

export interface HandMadeVerdict {
  readonly mutant: Mutant;
  /** The checker, scenario or test that caught the mutant. */
  readonly caughtBy: string | undefined;
  /** The seed that caught the mutant, if a seed did. */
  readonly seeds?: number;
}

const width = 2;
export const firstSeedsFile = join(root, 'test/simulation/simulator/mutation/first-seeds.json');
const firstSeeds = JSON.parse(readFileSync(firstSeedsFile, 'utf8')) as Readonly<Record<string, number>>;

export interface HandMadeOptions {
  readonly seedsMax: number;
  /** Whether to try seeds from 1, instead of first trying the seed that caught the mutant last time. */
  readonly measure: boolean;
  readonly scratch: string;
  readonly onVerdict: (verdict: HandMadeVerdict) => void;
  /** Reports a test or seed that fails without a mutant. */
  readonly onProblem: (text: string) => void;
}

export async function tryHandMade(
  mutants: readonly Mutant[],
  options: HandMadeOptions,
): Promise<readonly HandMadeVerdict[]> {
  const { scratch, onProblem, onVerdict } = options;
  const verdicts: HandMadeVerdict[] = [];
  const all = mutants.map((mutant, index) => ({ mutant, directory: join(scratch, String(index)) }));
  const right = await RightVersion.build(join(scratch, 'right'), onProblem);
  try {
    await inParallel(all, width, async ({ mutant, directory }) => {
      const verdict = await judge(mutant, options, directory, right);
      verdicts.push(verdict);
      onVerdict(verdict);
    });
  } finally {
    right.end();
  }
  return verdicts;
}

/** Runs the unchanged product. A test or seed that fails here too proves nothing about a mutant. */
class RightVersion {
  readonly #worker: Worker<Job>;
  readonly #unitTests: UnitTests;
  readonly #passed = new Map<string, Promise<boolean>>();
  readonly #onProblem: (text: string) => void;
  /** The last queued job. Jobs run one at a time. */
  #last: Promise<boolean> = Promise.resolve(true);

  static async build(directory: string, onProblem: (text: string) => void): Promise<RightVersion> {
    const bundle = join(directory, 'worker.mjs');
    await bundleWorker(bundle, new Map());
    const worker = new Worker<Job>(bundle, { timeoutMs: jobTimeoutMs });
    return new RightVersion(worker, new UnitTests(directory, new Map()), onProblem);
  }

  constructor(worker: Worker<Job>, unitTests: UnitTests, onProblem: (text: string) => void) {
    this.#worker = worker;
    this.#unitTests = unitTests;
    this.#onProblem = onProblem;
  }

  passes(job: Job): Promise<boolean> {
    const what = job.seed === undefined ? 'a scenario' : `seed ${job.seed}`;
    return this.#enqueue(async () => {
      const { objection, text } = await this.#worker.run(job);
      return objection === undefined ? undefined : `${what}: ${objection} ${text}`;
    });
  }

  passesTest(test: string): Promise<boolean> {
    const known = this.#passed.get(test) ?? this.#enqueue(() => this.#unitTests.objection(0, [test]));
    this.#passed.set(test, known);
    return known;
  }

  #enqueue(objection: () => Promise<string | undefined>): Promise<boolean> {
    this.#last = this.#last.then(async () => {
      const text = await objection();
      if (text !== undefined) this.#onProblem(`FAILS WITHOUT ANY MUTANT, so it is not used: ${text}`);
      return text === undefined;
    });
    return this.#last;
  }

  end(): void {
    this.#unitTests.end();
    this.#worker.end();
  }
}

function* seedsToTry({ name, needsWitness }: Mutant, { seedsMax, measure }: HandMadeOptions): Generator<number> {
  const first = measure ? undefined : firstSeeds[name];
  if (first !== undefined) yield first;
  const from = needsWitness ? witnessSeedsFrom : 0;
  for (let seed = from + 1; seed <= from + seedsMax; seed++) if (seed !== first) yield seed;
}

/** Returns the stored first seeds, updated with those of `verdicts`. */
export function firstSeedsOf(verdicts: readonly HandMadeVerdict[]): Readonly<Record<string, number>> {
  const measured = verdicts.flatMap((verdict): [string, number][] =>
    isCaught(verdict) && verdict.seeds !== undefined ? [[verdict.mutant.name, verdict.seeds]] : [],
  );
  return { ...firstSeeds, ...Object.fromEntries(measured) };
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

async function judge(
  mutant: Mutant,
  options: HandMadeOptions,
  directory: string,
  right: RightVersion,
): Promise<HandMadeVerdict> {
  const changed = new Map([[mutant.file, changedSource(mutant)]]);
  if (mutant.test !== undefined) return byTest(mutant, mutant.test, new UnitTests(directory, changed), right);
  const bundle = join(directory, 'worker.mjs');
  await bundleWorker(bundle, changed);
  const worker = new Worker<Job>(bundle, { timeoutMs: jobTimeoutMs });
  try {
    if (mutant.scenario !== undefined) return await byScenario(mutant, worker, mutant.scenario, right);
    for (const seed of seedsToTry(mutant, options)) {
      const { objection } = await worker.run({ awake: 0, seed });
      if (objection !== undefined && (await right.passes({ awake: 0, seed })))
        return { mutant, caughtBy: objection, seeds: seed };
    }
    return { mutant, caughtBy: undefined, seeds: options.seedsMax };
  } finally {
    worker.end();
  }
}

async function byTest(
  mutant: Mutant,
  test: string,
  unitTests: UnitTests,
  right: RightVersion,
): Promise<HandMadeVerdict> {
  try {
    const objection = await unitTests.objection(0, [test]);
    return { mutant, caughtBy: objection !== undefined && (await right.passesTest(test)) ? objection : undefined };
  } finally {
    unitTests.end();
  }
}

async function byScenario(
  mutant: Mutant,
  worker: Worker<Job>,
  name: string,
  right: RightVersion,
): Promise<HandMadeVerdict> {
  const scenario = readFileSync(join(root, 'test/simulation/scenarios', `${name}.txt`), 'utf8');
  const { objection } = await worker.run({ awake: 0, scenario });
  const isCaught = objection !== undefined && (await right.passes({ awake: 0, scenario }));
  return { mutant, caughtBy: isCaught ? `scenario ${name}` : undefined };
}

export function isCaught({ mutant, caughtBy }: HandMadeVerdict): boolean {
  return caughtBy !== undefined && (mutant.by === undefined || mutant.by === caughtBy);
}

export function describeHandMade(verdict: HandMadeVerdict): string {
  const { mutant, caughtBy, seeds } = verdict;
  if (caughtBy === undefined) return `SURVIVED ${mutant.name}`;
  const wrong = isCaught(verdict) ? '' : ` (expected ${mutant.by})`;
  return `caught by ${caughtBy}${seeds === undefined ? '' : ` at seed ${seeds}`}: ${mutant.name}${wrong}`;
}
