/** Runs the program of one suite, and makes sure that its results show how the program ended. */
import { closeSync, openSync, readFileSync } from 'node:fs';
import { execa, type Options } from 'execa';
import { projectRoot } from '../support/project-root.ts';
import { type Result, resultsVariable } from '../support/results.ts';
import type { RunStore } from './run-store.ts';
import type { Job } from './selection.ts';
import { wholeSuite } from './verdict.ts';

export type Launch =
  { readonly argv: readonly string[]; readonly env: NodeJS.ProcessEnv } | { readonly skipReason: string };

export interface JobContext {
  readonly store: RunStore;
  readonly launchOf: (job: Job) => Launch;
  /**
   * A suite that the user has named writes to the terminal and has no time limit. It may also end without a result,
   * because of an option such as `--help`.
   */
  readonly mode: { readonly kind: 'named' } | { readonly kind: 'tier'; readonly limitMs: number };
  readonly interruption: AbortSignal;
}

const shownLogLines = 40;

/** Returns all results of the suite, including those that the store has kept. */
export async function runJob(job: Job, { store, launchOf, mode, interruption }: JobContext): Promise<Result[]> {
  const { name, program } = job.suite;
  const keptCount = store.results(name).length;
  const launch = launchOf(job);
  if ('skipReason' in launch)
    return [...store.results(name), { name: wholeSuite, outcome: 'skipped', detail: launch.skipReason }];

  const log = openSync(store.logFile(name), 'a');
  const ofMode = mode.kind === 'named' ? { stdio: 'inherit' } : { stdio: ['ignore', log, log], timeout: mode.limitMs };
  const [command, ...args] = launch.argv;
  const end = await execa(command!, args, {
    ...(ofMode as Options),
    cwd: projectRoot,
    env: { ...launch.env, [resultsVariable]: store.resultsFile(name) },
    extendEnv: false,
    cancelSignal: interruption,
    reject: false,
  });
  closeSync(log);

  const results = store.results(name);
  const withFailure = (cause: string): Result[] => {
    const lastLines = readFileSync(store.logFile(name), 'utf8').split('\n').slice(-shownLogLines);
    return [...results, { name: wholeSuite, outcome: 'failed', detail: [cause, ...lastLines].join('\n') }];
  };
  const isExplained = end.exitCode === 1 && results.slice(keptCount).some(({ outcome }) => outcome === 'failed');
  if (end.timedOut || (end.failed && !isExplained)) return withFailure(end.shortMessage ?? 'The program failed.');
  if (program.kind === 'script') return [{ name: `npm run ${program.name}`, outcome: 'passed' }];
  const mayBeEmpty = mode.kind === 'named' && job.args.length > 0;
  return results.length > 0 || mayBeEmpty ? results : withFailure('The program reported no test.');
}
