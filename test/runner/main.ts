/** The entry point of `npm test`. test/suites.ts has the table of suites. */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Command, Option } from 'commander';
import { benchmarks } from '../benchmarks.ts';
import { suites } from '../suites.ts';
import { projectRoot } from '../support/project-root.ts';
import { askProgram, launchOf, prepare } from './launch.ts';
import { listSuites } from './list.ts';
import { lockFolder } from './lock.ts';
import { findMistake } from './mistakes.ts';
import type { RecordedTier } from './record.ts';
import { runRecorded } from './recorded-run.ts';
import { dueJobs, runPlan } from './run-plan.ts';
import { RunStore } from './run-store.ts';
import { findBenchmark, type Plan, planOf, type Selection } from './selection.ts';
import { type Tier, tiers } from './suite.ts';
import { summarize } from './summary.ts';
import { runTool } from './tool.ts';

interface Options {
  readonly tier?: Tier;
  readonly list?: true;
  readonly resume?: true;
  readonly failed?: true;
  readonly minutes?: number;
}

const allRuns = join(projectRoot, 'tmp/test-runs');
/** These limits only end a suite that hangs. */
const suiteLimitMinutes: Readonly<Record<Tier, number>> = { quick: 30, ci: 60, gate: 180, rotation: 720 };

const command: Command = new Command('npm test --')
  .description('Runs a tier of the tests, or one suite. Without arguments, it runs the quick tier.')
  .argument('[suite]', 'a suite, or the path of a test file or folder')
  .argument('[args...]', "the suite's own arguments; the options below must stand before its name")
  .addOption(new Option('--tier <tier>', 'run this tier, or run the suite as this tier does').choices(tiers))
  .addOption(new Option('--list', 'print the table of suites').conflicts(['resume', 'failed']))
  .option('--resume', 'continue an interrupted run')
  .option('--failed', 'repeat the tests that failed')
  .option('--minutes <number>', 'begin no suite of the gate or the rotation after this time', Number)
  .passThroughOptions()
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const options = command.opts<Options>();
const [name, ...args] = command.args.filter((arg) => arg !== '--');
const continues = options.resume === true || options.failed === true;

process.exitCode = await main();

async function main(): Promise<number> {
  const mistake = findMistake(command.args);
  if (mistake !== undefined) command.error(mistake);
  const selection = givenSelection() ?? defaultSelection();
  const plan = planOf(suites, selection);
  if (plan === undefined) return runBenchmark();
  const suite = plan.jobs[0]?.suite;
  if (suite?.program.kind === 'parts' && args.length > 0) {
    console.log(listSuites([suite]));
    if (['--help', '--list'].includes(args[0]!)) return 0;
    command.error(`The suite "${name}" has no part "${args[0]}". Name a part first, and then its arguments.`);
  }
  if (args.includes('--help') || args.includes('--list')) return askProgram(plan.jobs[0]!);
  const isRecorded = selection.kind === 'tier' && (plan.tier === 'gate' || plan.tier === 'rotation');
  if (options.minutes !== undefined && !(isRecorded && options.minutes > 0))
    command.error('--minutes needs a positive number, and "--tier gate" or "--tier rotation" without a suite.');
  if (!options.list) return isRecorded ? runPart(plan.tier) : run(plan, selection);
  console.log(listSuites(givenSelection() === undefined ? suites : plan.jobs.map(({ suite }) => suite)));
  return 0;
}

function givenSelection(): Selection | undefined {
  // Scripts that ask for the strict run with LAB=required must not get the quick tier.
  const tier = options.tier ?? (process.env['LAB'] === 'required' && name === undefined ? 'ci' : undefined);
  if (name !== undefined) return { kind: 'suite', name, args, ...(tier && { tier }) };
  return tier && { kind: 'tier', tier };
}

function defaultSelection(): Selection {
  if (!continues) return { kind: 'tier', tier: 'quick' };
  return RunStore.latestSelection(allRuns) ?? command.error('There is no run to continue. Start one with "npm test".');
}

function runBenchmark(): Promise<number> {
  const benchmark = findBenchmark(benchmarks, name ?? '');
  if (benchmark === undefined) command.error(`There is no suite "${name}". "npm test -- --list" prints the suites.`);
  if (Object.keys(options).length > 0) command.error(`"${name}" is a benchmark. Use "npm run bench -- ${name}".`);
  return runTool(benchmark, args);
}

async function lock(run: string): Promise<void> {
  if (!(await lockFolder(join(allRuns, run))))
    command.error(`Another run of "${run}" is under way in this checkout. Wait for its end.`);
}

function abortOnSignals(interruption: AbortController): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interruption.abort());
  process.stdout.on('error', () => interruption.abort());
}

async function runPart(tier: RecordedTier): Promise<number> {
  if (continues) command.error(`The ${tier} always continues its record. Leave out --resume and --failed.`);
  await lock(tier);
  const interruption = new AbortController();
  return runRecorded(tier, suites, {
    checkout: projectRoot,
    env: process.env,
    store: new RunStore(join(allRuns, tier), new Date().toISOString()),
    prepare: (jobs) => prepare(jobs, tier).finally(() => abortOnSignals(interruption)),
    launchOf,
    print: console.log,
    mode: { kind: 'tier', limitMs: suiteLimitMinutes[tier] * 60_000 },
    interruption: interruption.signal,
    minutes: options.minutes ?? Number.POSITIVE_INFINITY,
  });
}

async function run(plan: Plan, selection: Selection): Promise<number> {
  const store = new RunStore(allRuns, plan.name);
  await lock(plan.name);
  if (!continues) store.clear();
  else if (!isDeepStrictEqual(store.selection(), selection))
    command.error(`There is no run of ${plan.name} with these arguments to continue. Leave out --resume and --failed.`);
  store.open(selection);
  const continuation = { unfinished: options.resume ?? !continues, failed: options.failed ?? false };
  // A suite that prints JSON has the standard output to itself.
  const print = args.includes('--json') ? console.error : console.log;
  const due = dueJobs(plan, store, continuation);
  const title = `the ${selection.kind} "${plan.name}"`;
  if (due.length === 0)
    command.error(
      `The last run of ${title} has nothing to ${options.resume ? 'resume' : 'repeat'}. To continue another run, name its tier or suite.`,
    );
  print(`${continues ? 'Continuing' : 'Running'} ${title}.`);
  if (!(await prepare(due, plan.tier))) {
    print('The build failed, so no test has run.\n0 passed, 1 failed');
    return 1;
  }

  const interruption = new AbortController();
  abortOnSignals(interruption);
  const limitMs = suiteLimitMinutes[plan.tier] * 60_000;
  await runPlan(plan, {
    store,
    launchOf,
    continuation,
    print,
    mode: selection.kind === 'tier' ? { kind: 'tier', limitMs } : { kind: 'named' },
    interruption: interruption.signal,
    version: testedVersion(),
  });
  const { lines, hasPassed } = summarize(plan, store, performance.now());
  print(['', ...lines].join('\n'));
  if (interruption.signal.aborted) return 130;
  return hasPassed ? 0 : 1;
}

function testedVersion(): string {
  const git = spawnSync('git', ['describe', '--always', '--dirty'], { cwd: projectRoot, encoding: 'utf8' });
  return git.status === 0 ? git.stdout.trim() : 'an unknown commit';
}
