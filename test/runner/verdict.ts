/** The rules by which the runner judges results, and decides what a continued run repeats. */
import type { Result } from '../support/results.ts';
import type { Program, Tier } from './suite.ts';

/** The name of a result that belongs to no single test, such as a crash of the suite's program. */
export const wholeSuite = 'the whole suite';

export interface Continuation {
  /** Whether to run the suites that did not reach their end. */
  readonly unfinished: boolean;
  /** Whether to run the failed tests again. */
  readonly failed: boolean;
}

/** This is the only place that decides whether a skip is a failure. */
export function isFailure({ outcome }: Result, tier: Tier): boolean {
  return outcome === 'failed' || (outcome === 'skipped' && tier !== 'quick');
}

export function countLine(results: readonly Result[], tier: Tier): string {
  const passed = results.filter(({ outcome }) => outcome === 'passed').length;
  const failed = results.filter((result) => isFailure(result, tier)).length;
  const skipped = results.length - passed - failed;
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

/** Returns the earlier results that stay valid when a suite runs again. `isRepeated` selects those that must go. */
export function resultsToKeep(
  program: Program,
  results: readonly Result[],
  isRepeated: (result: Result) => boolean,
): Result[] {
  const resumes = program.kind === 'vitest' || (program.kind === 'node' && program.resumes === true);
  if (!resumes || results.some(({ name }) => name === wholeSuite)) return [];
  // The tests of one file can depend on each other, so vitest repeats whole files.
  const unitOf = ({ file, name }: Result): string => file ?? name;
  const repeated = new Set(results.filter(isRepeated).map(unitOf));
  return results.filter((result) => !repeated.has(unitOf(result)));
}
