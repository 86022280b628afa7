/** Turns the command line's choice into the suites to run, each with its arguments. */
import { isDeepStrictEqual } from 'node:util';
import { type Benchmark, type Suite, type Tier, tiers } from './suite.ts';

export type Selection =
  | { readonly kind: 'tier'; readonly tier: Tier }
  | { readonly kind: 'suite'; readonly name: string; readonly args: readonly string[]; readonly tier?: Tier };

export interface Job {
  readonly suite: Suite;
  readonly args: readonly string[];
}

export interface Plan {
  /** The name under which the run is stored. */
  readonly name: string;
  /** The tier whose rules apply. Only the quick tier installs nothing and permits skips. */
  readonly tier: Tier;
  readonly jobs: readonly Job[];
}

/** Runs the test files that the arguments name, whichever suites they belong to. */
export const namedFiles: Suite = {
  name: 'files',
  purpose: 'The test files that the command line names',
  tier: 'quick',
  program: { kind: 'vitest', paths: [] },
  load: 'computes',
};

/** Returns nothing if the selection names no suite. */
export function planOf(suites: readonly Suite[], selection: Selection): Plan | undefined {
  if (selection.kind === 'tier') {
    const { tier } = selection;
    return { name: tier, tier, jobs: jobsOf(suites, tier) };
  }
  const { name, tier } = selection;
  const isPath = name.includes('/') || name.endsWith('.test.ts');
  const suite = isPath ? namedFiles : suites.find((one) => namesOf(one, 'test').includes(name));
  if (suite === undefined) return undefined;
  const part = partsOf(suite).get(selection.args[0] ?? '');
  if (part !== undefined)
    return { name: part.suite.name, tier: tier ?? suite.tier, jobs: [{ ...part, args: selection.args.slice(1) }] };
  const ofTier = tier === undefined ? [] : argsOf(suite, tier);
  const args = [...(isPath ? [name] : ofTier), ...selection.args];
  return { name: suite.name, tier: tier ?? suite.tier, jobs: [{ suite, args }] };
}

/** Returns a job for each part of a suite, by the part's name. */
export function partsOf(suite: Suite): Map<string, Job> {
  const parts = Object.entries(suite.program.kind === 'parts' ? suite.program.parts : {});
  return new Map(
    parts.map(([name, part]) => {
      const needs = [...(suite.needs ?? []), ...(part.needs ?? [])];
      return [name, { suite: { ...suite, ...part, name: `${suite.name}-${name}`, needs }, args: [] }];
    }),
  );
}

/** Replaces each suite that has parts by those. */
export function withParts(jobs: readonly Job[]): Job[] {
  return jobs.flatMap((job) => (job.suite.program.kind === 'parts' ? [...partsOf(job.suite).values()] : job));
}

export function jobsOf(suites: readonly Suite[], tier: Tier): Job[] {
  const isWholeInGate = (suite: Suite): boolean =>
    suite.tier !== 'rotation' && isDeepStrictEqual(argsOf(suite, 'gate'), argsOf(suite, 'rotation'));
  return suites
    .filter((suite) => (tier === 'rotation' ? !isWholeInGate(suite) : tiers.indexOf(suite.tier) <= tiers.indexOf(tier)))
    .map((suite) => ({ suite, args: argsOf(suite, tier) }));
}

function argsOf({ args }: Suite, tier: Tier): readonly string[] {
  return args?.[tier] ?? (tier === 'gate' ? args?.ci : undefined) ?? [];
}

export function findBenchmark(benchmarks: readonly Benchmark[], name: string): Benchmark | undefined {
  return benchmarks.find((one) => namesOf(one, 'bench').includes(name));
}

export function namesOf({ name, aliases = [] }: Suite | Benchmark, prefix: 'test' | 'bench'): string[] {
  return [name, `${prefix}:${name}`, ...aliases];
}
