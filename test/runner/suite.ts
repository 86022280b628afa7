/** The types of the tables in test/suites.ts and test/benchmarks.ts. */
import type { RequirementName } from './requirements.ts';

/** Each tier includes the suites of the tiers before it. The rotation omits those that the gate runs in the same form. */
export const tiers = ['quick', 'ci', 'gate', 'rotation'] as const;
export type Tier = (typeof tiers)[number];

export type Program =
  /** Vitest runs the test files under these paths of `test/`, unless another suite has a longer matching path. */
  | { readonly kind: 'vitest'; readonly paths: readonly string[] }
  /** A built program that reports through test/support/results.ts. `resumes` means that it omits `keptResults()`. */
  | { readonly kind: 'node'; readonly file: string; readonly args?: readonly string[]; readonly resumes?: true }
  /** Programs on one subject, which run in turn. The suite's first argument selects one, and the others are its own. */
  | { readonly kind: 'parts'; readonly parts: Readonly<Record<string, Part>> }
  /** An npm script, whose exit code is its only result. */
  | { readonly kind: 'script'; readonly name: string };

export interface Suite {
  readonly name: string;
  readonly purpose: string;
  /** The first tier that runs the suite. */
  readonly tier: Tier;
  readonly program: Program;
  /** The program's arguments in each tier. The gate defaults to those of `ci`, and any other tier to none. */
  readonly args?: Readonly<Partial<Record<Tier, readonly string[]>>>;
  /** If one of these is missing, the whole suite is skipped. */
  readonly needs?: readonly RequirementName[];
  /** If one of these is missing, the suite runs, and only the tests that need it are skipped. */
  readonly someNeed?: readonly RequirementName[];
  /**
   * One suite that computes runs beside one that mostly waits. The mixed ones follow whichever kind finishes first. After
   * them, two suites of the remaining kind run side by side. The others run at the end, one at a time.
   */
  readonly load: 'computes' | 'waits' | 'mixed' | 'alone';
  /** Further names. Every suite also has the name `test:NAME`. */
  readonly aliases?: readonly string[];
}

/** A part has the requirements of its suite, and its own. */
export type Part = Pick<Suite, 'purpose' | 'program' | 'needs'>;

/** A built program that gives no test results, such as a benchmark. */
export interface Tool {
  readonly file: string;
  readonly args?: readonly string[];
  readonly needs?: readonly RequirementName[];
}

export interface Benchmark extends Tool {
  readonly name: string;
  readonly purpose: string;
  /** Further names. Every benchmark also has the name `bench:NAME`. */
  readonly aliases?: readonly string[];
}
