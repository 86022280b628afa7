/** Skips vitest tests that cannot run on this machine, and gives the reason. The runner decides whether a skip fails. */
import { aroundAll, beforeEach, type RunnerTestSuite, TestRunner } from 'vitest';
import type { Ability } from './abilities.ts';

/**
 * Declares the abilities that a test, a `describe` block or a file needs. Call it there as the first statement. For a
 * concurrent test, call it in the enclosing block, because vitest knows only one current test.
 */
export function needs(...abilities: readonly Ability[]): void {
  const missing = abilities.find(({ isPresent }) => !isPresent());
  if (missing === undefined) return;
  const reason = `needs ${missing.name}`;
  TestRunner.getCurrentTest()?.context.skip(reason);
  beforeEach((context) => context.skip(reason));
  // biome-ignore lint/correctness/noEmptyPattern: vitest requires a pattern for the fixtures
  aroundAll((runSuite, {}, suite) => {
    removeHooks(suite);
    return runSuite();
  });
}

/** Vitest runs these hooks even for tests that skip themselves. Without its namespace, a hook could change the machine. */
function removeHooks(suite: Readonly<RunnerTestSuite>): void {
  Object.assign(TestRunner.getSuiteHooks(suite), { beforeAll: [], afterEach: [], afterAll: [] });
  for (const task of suite.tasks) if (task.type === 'suite') removeHooks(task);
}
