/** Turns the suites of test/suites.ts that vitest runs into its projects. */

import { readFileSync } from 'node:fs';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { builtModules, builtVariable } from './test/runner/built-modules.ts';
import type { Suite } from './test/runner/suite.ts';
import { suiteOfFile, vitestFiles } from './test/runner/vitest-files.ts';
import { suites } from './test/suites.ts';
import { fixedVariables } from './test/support/environment.ts';
import { keptResults, resultsVariable } from './test/support/results.ts';

/**
 * The tests in these folders run in common worker processes, which is more than twice as fast. They must restore whatever
 * they change in the process. Every other file gets its own process. That is necessary for tests that run the daemon or
 * the agent host, and for tests that replace modules with `vi.mock`.
 */
const sharedFolders =
  /^(unit\/(core|protocol|cli|planner)|compatibility\/scheduler|simulation\/(scenarios|simulator))\//;

const product = /^(src\/(?!bin\/|web\/)|resource-agents\/)/;
/** `vi.mock` cannot reach into built modules. The core imports nothing else, so other mocks do not concern it. */
const kinds = {
  shared: { isolate: false, built: product },
  isolated: { isolate: true, built: product },
  mocking: { isolate: true, built: /^src\/core\// },
  'mocking-core': { isolate: true, built: undefined },
} as const;

function kindOf(file: string): keyof typeof kinds {
  const source = readFileSync(new URL(`test/${file}`, import.meta.url), 'utf8');
  if (/vi\.(mock|doMock)\([^,]*\/core\//.test(source)) return 'mocking-core';
  if (/vi\.(mock|doMock|resetModules)\(|\/mocks\.ts'/.test(source)) return 'mocking';
  return sharedFolders.test(file) ? 'shared' : 'isolated';
}

const kept = new Set(keptResults().map(({ file }) => file));
const dueFiles = vitestFiles().filter((file) => !kept.has(`test/${file}`));

function projectsOf(suite: Suite): TestProjectInlineConfiguration[] {
  const files = dueFiles.filter((file) => suiteOfFile(suites, file) === suite);
  return Object.entries(kinds).flatMap(([kind, { isolate, built }]): TestProjectInlineConfiguration[] => {
    const include = files.filter((file) => kindOf(file) === kind).map((file) => `test/${file}`);
    const plugins = built !== undefined && process.env[builtVariable] ? [builtModules(built)] : [];
    // Each project costs time, but vitest refuses the name of a suite that has none.
    if (include.length === 0 && kind !== 'shared') return [];
    return [{ extends: true, plugins, test: { name: `${suite.name}:${kind}`, include, isolate } }];
  });
}

export default defineConfig({
  test: {
    // The timeout only ends a test that hangs. No test measures speed, because the machine may be busy.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    maxWorkers: 2,
    allowOnly: false,
    server: { deps: { external: [/\/dist\/(src|resource-agents)\//] } },
    setupFiles: ['test/support/setup.ts', 'test/support/property-seed.ts'],
    // Only the reporter may write to the runner's file.
    env: { ...fixedVariables, [resultsVariable]: '' },
    passWithNoTests: kept.size > 0,
    projects: suites.filter(({ program }) => program.kind === 'vitest').flatMap(projectsOf),
    coverage: {
      provider: 'v8',
      include: ['src/**/*.ts', 'resource-agents/**/*.ts'],
      reporter: ['text-summary', 'html'],
    },
  },
});
