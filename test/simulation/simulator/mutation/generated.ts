/**
 * Runs the generated mutants through four stages, each with the mutants that are still alive: scenarios, quick unit
 * tests, simulator seeds and slow unit tests. A test that does not reach a mutant's code is skipped for that mutant.
 */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { projectRoot as root } from '../../../support/project-root.ts';
import { witnessSeedsFrom } from '../draw-witness.ts';
import { bundleWorker } from './bundle.ts';
import { guardedFiles, mutantsOf } from './guarded-files.ts';
import type { GuardMutant } from './guards.ts';
import { inParallel, Worker } from './pool.ts';
import { runUnitBatch } from './unit-batch.ts';
import { UnitTests } from './unit-tests.ts';
import type { Job } from './worker.ts';

export const allStages = ['scenarios', 'quick', 'seeds', 'slow'] as const;
export type Stage = (typeof allStages)[number];

export interface GeneratedOptions {
  /** Only files whose path contains this text are mutated. */
  readonly file: string;
  /** Only mutants whose key contains this text are run. */
  readonly only: string;
  /** The time budget. No stage or seed begins after it. */
  readonly budgetS: number;
  readonly seedsMax: number;
  /** The stages to run. `seeds` alone shows what the simulator's checkers catch by themselves. */
  readonly turns: readonly Stage[];
  readonly scratch: string;
  /** Returns the verdicts that are already known. Those mutants are not run again. */
  readonly known: (mutants: readonly GuardMutant[]) => readonly GeneratedVerdict[];
  readonly onVerdict: (verdict: GeneratedVerdict) => void;
  /** Reports progress, and tests or seeds that fail without a mutant. */
  readonly onProgress: (text: string) => void;
}

export interface GeneratedVerdict {
  readonly mutant: GuardMutant;
  /** `not run` means that the mutant was still alive when the budget ran out. */
  readonly outcome: 'killed' | 'survived' | 'not run';
  readonly by?: 'scenario' | 'unit test' | 'seed';
  /** The scenario, test or checker that caught the mutant. */
  readonly objector?: string;
  /** The number of seeds tried. The one that caught it is this number plus `seedBaseOf` the mutant. */
  readonly seeds?: number;
  /** False if no scenario, seed or unit test reaches the mutated code. */
  readonly reached: boolean;
}

interface Bench {
  readonly options: GeneratedOptions;
  readonly changed: ReadonlyMap<string, string>;
  readonly workers: readonly Worker<Job>[];
  readonly alive: Map<number, GuardMutant>;
  readonly verdicts: GeneratedVerdict[];
  readonly reached: Set<number>;
  readonly untilMs: number;
}

const width = 2;
export const jobTimeoutMs = 120_000;
/** The CPU time below which a test counts as quick. */
const quickMs = 300;
const cannotJudge = 'FAILS WITHOUT ANY MUTANT, so it is not used';

export async function tryGenerated(options: GeneratedOptions): Promise<readonly GeneratedVerdict[]> {
  const untilMs = performance.now() + options.budgetS * 1000;
  const guarded = guardedFiles(options.file);
  const mutants = mutantsOf(guarded).filter(({ key }) => key.includes(options.only));
  mkdirSync(options.scratch, { recursive: true });
  const bundle = join(options.scratch, 'worker.mjs');
  const changed = new Map(guarded.map(({ file, instrumented }) => [file, instrumented]));
  await bundleWorker(bundle, changed);
  const workers = Array.from({ length: width }, () => new Worker<Job>(bundle, { timeoutMs: jobTimeoutMs }));
  const alive = new Map(mutants.map((mutant) => [mutant.id, mutant]));
  const bench: Bench = { options, changed, workers, alive, verdicts: [], reached: new Set(), untilMs };
  for (const verdict of options.known(mutants)) if (alive.delete(verdict.mutant.id)) record(bench, verdict);
  try {
    const { turns: stages } = options;
    if (stages.includes('scenarios')) await tryScenarios(bench);
    if (stages.includes('quick')) await tryUnitTests(bench, 0, quickMs);
    if (stages.includes('seeds')) await trySeeds(bench);
    if (stages.includes('slow')) await tryUnitTests(bench, quickMs, Number.MAX_SAFE_INTEGER);
  } finally {
    for (const worker of workers) worker.end();
  }
  for (const mutant of alive.values()) {
    const outcome = isLate(bench) ? 'not run' : 'survived';
    record(bench, { mutant, outcome, reached: bench.reached.has(mutant.site) });
  }
  return bench.verdicts;
}

function record({ options, verdicts }: Bench, verdict: GeneratedVerdict): void {
  verdicts.push(verdict);
  options.onVerdict(verdict);
}

function kill(bench: Bench, mutant: GuardMutant, how: Pick<GeneratedVerdict, 'by' | 'objector' | 'seeds'>): void {
  if (!bench.alive.delete(mutant.id)) return;
  record(bench, { mutant, outcome: 'killed', ...how, reached: true });
}

const isLate = ({ untilMs }: Bench): boolean => performance.now() > untilMs;

async function tryScenarios(bench: Bench): Promise<void> {
  const { workers, options, reached, alive } = bench;
  const folder = join(root, 'test/simulation/scenarios');
  const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));
  options.onProgress(`${alive.size} mutants, ${names.length} scenarios`);
  const scenarios: { readonly name: string; readonly text: string; readonly sites: ReadonlySet<number> }[] = [];
  await inParallel(names, width, async (name, lane) => {
    const text = readFileSync(join(folder, name), 'utf8');
    const result = await workers[lane]!.run({ awake: 0, scenario: text });
    if (result.objection === undefined)
      scenarios.push({ name: basename(name, '.txt'), text, sites: new Set(result.reached) });
    else options.onProgress(`${cannotJudge}: scenario ${name}: ${result.objection} ${result.text}`);
    for (const site of result.reached) reached.add(site);
  });
  scenarios.sort((left, right) => left.text.length - right.text.length);
  await inParallel([...alive.values()], width, async (mutant, lane) => {
    for (const { name, text, sites } of scenarios) {
      if (!sites.has(mutant.site) || isLate(bench)) continue;
      const { objection } = await workers[lane]!.run({ awake: mutant.id, scenario: text });
      if (objection !== undefined) return kill(bench, mutant, { by: 'scenario', objector: `${name}: ${objection}` });
    }
  });
}

async function tryUnitTests(bench: Bench, fromMs: number, toMs: number): Promise<void> {
  const { options, changed, alive, reached } = bench;
  if (isLate(bench) || alive.size === 0) return;
  options.onProgress(`${alive.size} alive, ${fromMs === 0 ? 'quick' : 'slow'} unit tests`);
  const directory = join(options.scratch, `unit-from-${fromMs}`);
  const batch = { directory, changed, mutants: [...alive.values()], tests: unitTestFiles(), fromMs, toMs };
  const result = await runUnitBatch(batch);
  for (const text of result.unsound) options.onProgress(`${cannotJudge}: ${text}`);
  for (const site of result.reached) reached.add(site);
  for (const [id, test] of result.killed) kill(bench, alive.get(id)!, { by: 'unit test', objector: test });
  await tryOneByOne(bench, result.suspects, join(options.scratch, `alone-from-${fromMs}`));
}

async function tryOneByOne(bench: Bench, suspects: ReadonlyMap<number, string>, directory: string): Promise<void> {
  const unitTests = new UnitTests(directory, bench.changed);
  for (const [id, file] of suspects) {
    const mutant = bench.alive.get(id);
    if (mutant === undefined) continue;
    const objector = await unitTests.objection(id, [file]);
    if (objector !== undefined) kill(bench, mutant, { by: 'unit test', objector });
  }
  unitTests.end();
}

async function trySeeds(bench: Bench): Promise<void> {
  const { options, alive } = bench;
  options.onProgress(`${alive.size} alive, ${options.seedsMax} seeds`);
  for (let count = 1; count <= options.seedsMax && alive.size > 0 && !isLate(bench); count++)
    for (const base of new Set([...alive.values()].map(seedBaseOf))) await trySeed(bench, base, count);
}

/** Only a pair with a witness uses the lease. */
const seedBaseOf = ({ file }: GuardMutant): number => (file.startsWith('src/core/lease/') ? witnessSeedsFrom : 0);

async function trySeed(bench: Bench, base: number, count: number): Promise<void> {
  const { workers, options, reached, alive } = bench;
  const seed = base + count;
  const result = await workers[0]!.run({ awake: 0, seed });
  if (result.objection !== undefined)
    return options.onProgress(`${cannotJudge}: seed ${seed}: ${result.objection} ${result.text}`);
  const sites = new Set(result.reached);
  for (const site of sites) reached.add(site);
  const reachable = [...alive.values()].filter((mutant) => seedBaseOf(mutant) === base && sites.has(mutant.site));
  await inParallel(reachable, width, async (mutant, lane) => {
    if (isLate(bench)) return;
    const { objection } = await workers[lane]!.run({ awake: mutant.id, seed });
    if (objection !== undefined) kill(bench, mutant, { by: 'seed', objector: objection, seeds: count });
  });
}

/** Returns the unit tests of the core, except those of the configuration parsers. */
function unitTestFiles(): string[] {
  return readdirSync(join(root, 'test/unit/core'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.test.ts') && !name.startsWith('config/'))
    .map((name) => join('test/unit/core', name));
}
