/** The records of the gate and of the rotation, which the release script reads. docs/internals/testing.md has the rules. */
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Job, jobsOf } from './selection.ts';
import type { Suite } from './suite.ts';
import { formatTime, type Summary } from './summary.ts';

export type RecordedTier = 'gate' | 'rotation';

/** The digests decide whether a result applies, because a rebase or the record's own commit changes the commit. */
export interface Sources {
  readonly commit: string;
  /** The digest of all files except the tests and the records. */
  readonly product: string;
  readonly tests: string;
}

export interface Build {
  /** The `build-id` of the programs, and the version of the Node.js that the package includes. */
  readonly build: string;
  /** The SHA-256 of the Debian package. A machine without test hosts builds none. */
  readonly package: string | undefined;
}

/** One run of one suite, and one line of a record. */
export interface Entry extends Sources, Build {
  readonly suite: string;
  /** An incomplete suite has not failed, but it has skipped a test, or was interrupted. */
  readonly outcome: 'passed' | 'failed' | 'incomplete';
  /** The name of a test. The logs stay on the machine that ran it. */
  readonly firstFailure?: string;
  readonly date: string;
  readonly ms: number;
  /** The time since this run's previous entry or its start. The sum of `ms` is higher, because suites overlap. */
  readonly addedMs: number;
}

const gateLimitMinutes: number = 180;

export const recordPath = (tier: RecordedTier): string => `.ci/${tier}.ndjson`;

const git = (checkout: string, ...args: string[]): string[] =>
  execFileSync('git', args, { cwd: checkout, encoding: 'utf8' }).split('\n').filter(Boolean);

export function uncommittedChange(checkout: string): string | undefined {
  const records = [recordPath('gate'), recordPath('rotation')].map((path) => `:!${path}`);
  return git(checkout, 'status', '--porcelain', '--untracked-files=all', '--', ...records)[0];
}

export function sourcesOf(checkout: string): Sources {
  const files = git(checkout, 'ls-tree', 'HEAD').filter((line) => !line.endsWith('\t.ci'));
  const { product, tests } = Object.groupBy(files, (line) => (/\t(test|\.github)$/.test(line) ? 'tests' : 'product'));
  const digest = (lines: string[] = []): string => hash('sha256', lines.join('\n')).slice(0, 16);
  return { commit: git(checkout, 'rev-parse', 'HEAD').join(), product: digest(product), tests: digest(tests) };
}

export function isSameCode(one: Sources, other: Sources): boolean {
  return one.product === other.product && one.tests === other.tests;
}

export function readRecord(checkout: string, tier: RecordedTier): Entry[] {
  const file = join(checkout, recordPath(tier));
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').filter(Boolean) : [];
  return lines.map((line) => JSON.parse(line) as Entry).sort((one, other) => one.date.localeCompare(other.date));
}

export function appendEntry(checkout: string, tier: RecordedTier, entry: Entry): void {
  const file = join(checkout, recordPath(tier));
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, `${JSON.stringify(entry)}\n`, { flush: true });
}

function lastPass(entries: readonly Entry[], { suite }: Job): Entry | undefined {
  return entries.findLast((entry) => entry.suite === suite.name && entry.outcome === 'passed');
}

/** Only a later pass of changed code closes a failure, so repeating a suite until it passes achieves nothing. */
function openFailure(entries: readonly Entry[], job: Job): Entry | undefined {
  const failure = entries.findLast((entry) => entry.suite === job.suite.name && entry.outcome === 'failed');
  if (failure === undefined) return undefined;
  const later = entries.slice(entries.indexOf(failure)).filter((entry) => !isSameCode(entry, failure));
  return lastPass(later, job) === undefined ? failure : undefined;
}

export function jobsToRun(tier: RecordedTier, jobs: readonly Job[], entries: readonly Entry[], now: Sources): Job[] {
  const passedAt = (job: Job): string => (openFailure(entries, job) ? '' : (lastPass(entries, job)?.date ?? '0'));
  const mayPass = jobs.filter((job) => {
    const failure = openFailure(entries, job);
    return failure === undefined ? tier === 'rotation' || !lastPass(entries, job) : !isSameCode(failure, now);
  });
  if (tier === 'gate') return mayPass;
  // One at a time, because the suites that need the whole machine would otherwise never have their turn.
  return mayPass
    .sort((one, other) => passedAt(one).localeCompare(passedAt(other)))
    .map((job) => ({ ...job, suite: { ...job.suite, load: 'alone' } }));
}

export function judgeRecord(checkout: string, tier: RecordedTier, suites: readonly Suite[]): Summary {
  const jobs = jobsOf(suites, tier);
  const record = readRecord(checkout, tier);
  if (tier === 'gate') return judgeGate(jobs, record, sourcesOf(checkout));
  const lines = failureLines(tier, jobs, record);
  return { lines, hasPassed: lines.length === 0 };
}

function judgeGate(jobs: readonly Job[], record: readonly Entry[], { product }: Sources): Summary {
  const entries = record.filter((entry) => entry.product === product);
  const [first] = entries;
  const run = `Run "npm test -- --tier gate", and commit ${recordPath('gate')}.`;
  if (first === undefined) return { lines: [`The gate has no record of this commit. ${run}`], hasPassed: false };
  const distinct = (key: 'commit' | 'build' | 'package'): string[] => [
    ...new Set(entries.flatMap((entry) => entry[key] ?? [])),
  ];
  const ms = entries.reduce((sum, { addedMs }) => sum + addedMs, 0);
  const missing = jobs.filter((job) => !lastPass(entries, job) && !openFailure(entries, job));
  const again = `remove ${recordPath('gate')}, and begin again.`;
  const objections = failureLines('gate', jobs, entries);
  if (missing.length > 0)
    objections.push(`The gate still lacks ${missing.map(({ suite }) => suite.name).join(', ')}. ${run}`);
  if (distinct('build').length > 1)
    objections.push(`The gate has tested different builds (${distinct('build').join('; ')}). Choose one, ${again}`);
  if (ms > gateLimitMinutes * 60_000)
    objections.push(`The gate may take ${gateLimitMinutes} minutes. Shorten its suites, ${again}`);
  const hasPassed = objections.length === 0;
  const lines = [
    ...entries
      .filter(({ outcome }) => outcome === 'failed')
      .map(
        ({ suite, commit, date, firstFailure }) =>
          `The suite ${suite} failed on ${commit}, at ${date}${firstFailure ? `, first in "${firstFailure}"` : ''}.`,
      ),
    ...distinct('commit').flatMap((commit) =>
      commit === first.commit ? [] : `A part ran on ${commit}, which differs at most in its tests.`,
    ),
    ...distinct('package').map((checksum) => `The hosts installed ${first.build} from the package ${checksum}.`),
    `The gate has ${hasPassed ? 'passed' : 'not passed'} on ${first.commit}, after ${formatTime(ms)}.`,
  ];
  return { lines: [...lines, ...objections], hasPassed };
}

function failureLines(tier: RecordedTier, jobs: readonly Job[], entries: readonly Entry[]): string[] {
  return jobs
    .flatMap((job) => openFailure(entries, job) ?? [])
    .map(
      ({ suite, commit }) =>
        `The failure of ${suite} on ${commit} blocks the release. Commit a fix, and run "npm test -- --tier ${tier}".`,
    );
}
