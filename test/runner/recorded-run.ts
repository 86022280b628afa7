/** Runs a part of the gate or of the rotation, and adds each suite's result to the record. */
import { hash } from 'node:crypto';
import { globSync, readFileSync, renameSync } from 'node:fs';
import { join, relative } from 'node:path';
import { packageVariable } from '../system/hosts/packages.ts';
import {
  appendEntry,
  type Build,
  type Entry,
  isSameCode,
  jobsToRun,
  judgeRecord,
  type RecordedTier,
  readRecord,
  recordPath,
  sourcesOf,
  uncommittedChange,
} from './record.ts';
import { type RunContext, runPlan } from './run-plan.ts';
import { type Job, jobsOf } from './selection.ts';
import type { Suite } from './suite.ts';
import { resultLines } from './summary.ts';

export interface RecordedContext extends Pick<RunContext, 'store' | 'launchOf' | 'mode' | 'interruption' | 'print'> {
  readonly checkout: string;
  /** The environment of the suites, in which `prepare` names the package. */
  readonly env: NodeJS.ProcessEnv;
  /** Builds, and returns false if that fails. */
  readonly prepare: (jobs: readonly Job[]) => Promise<boolean>;
  /** No suite begins after this time. */
  readonly minutes: number;
}

/** These variables replace the package, or change what a test accepts. */
const forbiddenVariable: RegExp = /^(PAIRBEAT_TEST_\w+|PAIRBEAT_RECORD|UPDATE_GOLDEN|UPDATE_SCENARIOS|PROPERTY_SEED)$/;

/** Returns the exit code. */
export async function runRecorded(
  tier: RecordedTier,
  suites: readonly Suite[],
  context: RecordedContext,
): Promise<number> {
  const { checkout, env, store, interruption, print } = context;
  const refuse = (text: string): number => {
    print(text);
    return 2;
  };
  const change = uncommittedChange(checkout);
  if (change !== undefined) return refuse(`The ${tier} tests a commit. Commit or remove the changes (${change}).`);
  const variable = Object.keys(env).find((name) => env[name] && forbiddenVariable.test(name));
  if (variable !== undefined) return refuse(`${variable} would change what the ${tier} tests. Unset it.`);

  const startedMs = performance.now();
  const sources = sourcesOf(checkout);
  const record = readRecord(checkout, tier);
  const entries = record.filter(({ product }) => tier === 'rotation' || product === sources.product);
  store.open({ kind: 'tier', tier });
  if (entries.length === 0 && record.length > 0) {
    renameSync(join(checkout, recordPath(tier)), join(store.folder, 'earlier-record'));
    print(`More than tests has changed since ${record[0]!.commit}, so the gate begins again.`);
  }
  const jobs = jobsOf(suites, tier);
  const due = jobsToRun(tier, jobs, entries, sources);
  const earlierParts = tier === 'gate' ? entries : [];
  const build = due.length === 0 ? undefined : await buildFor(jobs, earlierParts, context);
  if (typeof build === 'string') return refuse(build);

  const isUnchanged = (): boolean => !uncommittedChange(checkout) && isSameCode(sourcesOf(checkout), sources);
  const added: Entry[] = [];
  const begun = new Map<string, number>();
  let recordedMs = startedMs;
  const add = (suite: string): void => {
    const outcomes = store.results(suite).map(({ outcome }) => outcome);
    const isWhole = store.completion(suite) !== undefined && !outcomes.includes('skipped') && isUnchanged();
    const outcome = outcomes.includes('failed') ? 'failed' : isWhole ? 'passed' : 'incomplete';
    const nowMs = performance.now();
    const times = { ms: Math.round(nowMs - begun.get(suite)!), addedMs: Math.round(nowMs - recordedMs) };
    const failure = store.results(suite).find((result) => result.outcome === 'failed');
    added.push({
      suite,
      outcome,
      ...(failure && { firstFailure: failure.name }),
      ...times,
      date: new Date().toISOString(),
      ...sources,
      ...build!,
    });
    appendEntry(checkout, tier, added.at(-1)!);
    recordedMs = nowMs;
    begun.delete(suite);
  };
  // An interruption must not erase the failures so far, nor record those that it causes itself.
  interruption.addEventListener('abort', () => [...begun.keys()].forEach(add));
  const plan = { name: tier, tier, jobs: due };
  const deadlineMs = performance.now() + context.minutes * 60_000;
  await runPlan(plan, {
    ...context,
    continuation: { unfinished: true, failed: false },
    version: sources.commit,
    begin: (suite) => {
      if (performance.now() > deadlineMs || !isUnchanged()) return false;
      begun.set(suite, performance.now());
      return true;
    },
    end: add,
  });

  const { lines, hasPassed } = judgeRecord(checkout, tier, suites);
  const passed = added.filter(({ outcome }) => outcome === 'passed').length;
  print(['', ...resultLines(plan, store)].join('\n'));
  if (!isUnchanged()) print('The checkout has changed during the run, so no later pass counts.');
  print(`${passed} of ${added.length} suites passed. The logs are in ${relative('.', store.folder)}.`);
  for (const line of lines) print(line);
  if (interruption.aborted) return 130;
  return hasPassed && passed === added.length ? 0 : 1;
}

/** Uses the package of the earlier parts if it is in the checkout. Returns a text if the build is not theirs. */
async function buildFor(
  jobs: readonly Job[],
  earlierParts: readonly Entry[],
  { checkout, env, prepare }: RecordedContext,
): Promise<Build | string> {
  const checksumOf = (file: string): string => hash('sha256', readFileSync(file));
  const checksums = earlierParts.map((entry) => entry.package);
  const kept = globSync('pairbeat_*.deb', { cwd: checkout })
    .map((name) => join(checkout, name))
    .find((file) => checksums.includes(checksumOf(file)));
  if (kept !== undefined) env[packageVariable] = kept;
  if (!(await prepare(jobs))) return 'The build failed, so no test has run.';
  // A package's checksum also depends on the time of its build.
  const build = `build ${readFileSync(join(checkout, 'dist/bin/build-id'), 'utf8')} with Node.js ${process.version}`;
  const expected = earlierParts[0]?.build ?? build;
  if (build !== expected)
    return `The gate began on ${expected}, but this is ${build}. Use that Node.js, and run "npm ci".`;
  const file = env[packageVariable];
  return { build, package: file ? checksumOf(file) : undefined };
}
