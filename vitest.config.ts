/** Turns the suites of test/suites.ts that vitest runs into its projects. */

import { readFileSync } from 'node:fs';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { builtModules, builtVariable, runsBuilt } from './test/runner/built-modules.ts';
import type { Suite } from './test/runner/suite.ts';
import { suiteOfFile, vitestFiles } from './test/runner/vitest-files.ts';
import { suites } from './test/suites.ts';
import { fixedVariables } from './test/support/environment.ts';
import { keptResults, resultsVariable } from './test/support/results.ts';
import { shortVariable } from './test/support/size.ts';

/**
 * The tests in these folders run in common worker processes, which is more than twice as fast. They must restore whatever
 * they change in the process. Every other file gets its own process. That is necessary for tests that run the daemon or
 * the agent host, and for tests that replace modules with `vi.mock`.
 */
const sharedFolders =
  /^(unit\/(core|protocol|cli|planner)|compatibility\/scheduler|simulation\/(scenarios|simulator))\//;

const isCore = (file: string): boolean => file.startsWith('src/core/');
/** `vi.mock` cannot reach into built modules. The core imports nothing else, so other mocks do not concern it. */
const kinds = {
  shared: { isolate: false, isBuilt: runsBuilt },
  isolated: { isolate: true, isBuilt: runsBuilt },
  mocking: { isolate: true, isBuilt: isCore },
  'mocking-core': { isolate: true, isBuilt: undefined },
} as const;

function kindOf(file: string): keyof typeof kinds {
  const source = readFileSync(new URL(`test/${file}`, import.meta.url), 'utf8');
  if (/vi\.(mock|doMock)\([^,]*\/core\//.test(source)) return 'mocking-core';
  if (/vi\.(mock|doMock|resetModules)\(|\/mocks\.ts'/.test(source)) return 'mocking';
  return sharedFolders.test(file) ? 'shared' : 'isolated';
}

const kept = new Set(keptResults().map(({ file }) => file));
const dueFiles = vitestFiles()
  .filter((file) => !kept.has(`test/${file}`))
  .map((file) => ({ file, suite: suiteOfFile(suites, file), kind: kindOf(file) }));

/** A project that extended this file would evaluate it again, so each project gets these options instead. */
const optionsOfProjects = (mode: string) => ({
  // The timeout only ends a test that hangs. No test measures speed, because the machine may be busy.
  testTimeout: 300_000,
  hookTimeout: 300_000,
  allowOnly: false,
  // That cache does not know which modules the plugin replaces with built ones.
  fsModuleCache: false,
  server: { deps: { external: [/\/dist\/(src|resource-agents|test)\//] } },
  setupFiles: ['test/support/setup.ts', 'test/support/property-seed.ts'],
  // Only the reporter may write to the runner's file.
  env: { ...fixedVariables, [resultsVariable]: '', [shortVariable]: mode === 'short' ? '1' : '' },
});

function projectsOf(suite: Suite, mode: string): TestProjectInlineConfiguration[] {
  return Object.entries(kinds).flatMap(([kind, { isolate, isBuilt }]): TestProjectInlineConfiguration[] => {
    const include = dueFiles
      .filter((due) => due.suite === suite && due.kind === kind)
      .map(({ file }) => `test/${file}`);
    const plugins = isBuilt !== undefined && process.env[builtVariable] ? [builtModules(isBuilt)] : [];
    // Each project costs time, but vitest refuses the name of a suite that has none.
    if (include.length === 0 && kind !== 'shared') return [];
    return [{ plugins, test: { ...optionsOfProjects(mode), name: `${suite.name}:${kind}`, include, isolate } }];
  });
}

export default defineConfig(({ mode }) => ({
  test: {
    maxWorkers: 2,
    allowOnly: false,
    passWithNoTests: kept.size > 0,
    projects: suites.filter(({ program }) => program.kind === 'vitest').flatMap((suite) => projectsOf(suite, mode)),
    coverage: {
      provider: 'v8',
      include: ['src/**/*.ts', 'resource-agents/**/*.ts'],
      reporter: ['text-summary', 'html'],
    },
  },
}));
