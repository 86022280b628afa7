/** The end of a run's output. It repeats the failures, because a CI system may show only the last lines. */
import { relative } from 'node:path';
import { describeResult, type Result } from '../support/results.ts';
import type { RunStore } from './run-store.ts';
import type { Plan } from './selection.ts';
import { countLine, isFailure, wholeSuite } from './verdict.ts';

export interface Summary {
  readonly lines: readonly string[];
  readonly hasPassed: boolean;
}

type SuiteResult = Result & { readonly suite: string };

const slowestCount = 5;
const shownFailureLines = 8;

export function summarize(plan: Plan, store: RunStore, elapsedMs: number): Summary {
  const { name, jobs, tier } = plan;
  const suites = jobs.map(({ suite }) => suite.name);
  const results = suites.flatMap((suite) => store.results(suite));
  const unfinished = suites.filter((suite) => store.completion(suite) === undefined);
  const hasFailed = results.some((result) => isFailure(result, tier));
  const lines = [...resultLines(plan, store), `This run took ${formatTime(elapsedMs)}.`];
  const again = name === tier ? `npm test -- --tier ${tier}` : 'npm test --';
  if (hasFailed)
    lines.push(`The results are in ${relative('.', store.folder)}. "${again} --failed" repeats the failed tests.`);
  if (unfinished.length > 0)
    lines.push(`These suites have not finished: ${unfinished.join(', ')}. "${again} --resume" continues the run.`);
  // A count would make an unfinished run look complete.
  else if (results.length > 0) lines.push(countLine(results, tier));
  return { lines, hasPassed: !hasFailed && unfinished.length === 0 };
}

export function resultLines({ jobs, tier }: Plan, store: RunStore): string[] {
  const suites = jobs.map(({ suite }) => suite.name);
  const results = suites.flatMap((suite) => store.results(suite).map((result) => ({ ...result, suite })));
  return [
    ...slowest('suites', new Map(suites.map((suite) => [suite, store.completion(suite)?.ms ?? 0]))),
    ...slowest('files and tests', timesOfParts(results)),
    ...skipLines(results, (skip) => (isFailure(skip, tier) ? `FAILED  (the ${tier} tier permits no skip)` : 'skipped')),
    ...results.filter(({ outcome }) => outcome === 'failed').flatMap(failureLines),
  ];
}

export function formatTime(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

function timesOfParts(results: readonly SuiteResult[]): Map<string, number> {
  const times = new Map<string, number>();
  for (const { suite, file, name, ms = 0 } of results) {
    const part = `${suite}: ${file ?? name}`;
    times.set(part, (times.get(part) ?? 0) + ms);
  }
  return times;
}

function slowest(what: string, times: ReadonlyMap<string, number>): string[] {
  const parts = [...times].filter(([, ms]) => ms >= 1000).sort(([, one], [, other]) => other - one);
  if (times.size < 2 || parts.length === 0) return [];
  const lines = parts.slice(0, slowestCount).map(([name, ms]) => `${formatTime(ms).padStart(11)}  ${name}`);
  return [`The slowest ${what}:`, ...lines];
}

/** Returns one line for each suite and reason. */
function skipLines(results: readonly SuiteResult[], labelOf: (skip: Result) => string): string[] {
  const groups = new Map<string, { readonly skip: SuiteResult; readonly count: number }>();
  for (const skip of results.filter(({ outcome }) => outcome === 'skipped')) {
    const key = `${skip.suite} ${skip.detail}`;
    groups.set(key, { skip, count: (groups.get(key)?.count ?? 0) + 1 });
  }
  return [...groups.values()].map(({ skip, count }) => {
    const what = skip.name === wholeSuite ? wholeSuite : `${count} ${count === 1 ? 'test' : 'tests'}`;
    return `${labelOf(skip)} ${skip.suite}, ${what}: ${skip.detail ?? 'no reason was given'}`;
  });
}

function failureLines(failure: SuiteResult): string[] {
  const [title, ...details] = describeResult(failure).split('\n');
  return [`${title} (${failure.suite})`, ...details.slice(0, shownFailureLines).map((line) => line.slice(0, 300))];
}
