import { defineConfig } from 'vitest/config';

/**
 * Configures the unit, contract, property and scenario tests. The simulator and the lab have their own runners
 * (`npm test -- sim`, `npm test -- lab`), and scripts/test.mjs runs all of them.
 *
 * The tests in `shared` run in common worker processes, which is more than twice as fast. They must restore whatever they
 * change in the process. Every other test file gets its own process. That is necessary for tests that run the daemon, the
 * agent host or the simulator, and for tests that replace modules with `vi.mock`.
 */
const shared = ['unit/core', 'unit/protocol', 'compatibility/scheduler', 'simulation/scenarios', 'unit/cli'].map(
  (folder) => `test/${folder}/**/*.test.ts`,
);
const crmShell = 'test/unit/cli/crm/**/*.test.ts';

export default defineConfig({
  test: {
    // The timeout only ends a test that hangs. No test measures speed, because the machine may be busy.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    maxWorkers: 2,
    env: { TZ: 'UTC', LANG: 'C.UTF-8', LC_ALL: 'C.UTF-8' },
    setupFiles: ['test/support/setup.ts', 'test/support/property-seed.ts'],
    projects: [
      { extends: true, test: { name: 'shared', include: shared, exclude: [crmShell], isolate: false } },
      { extends: true, test: { name: 'crm', include: [crmShell] } },
      {
        extends: true,
        test: {
          name: 'isolated',
          include: ['test/**/*.test.ts'],
          exclude: ['test/**/*.lab.test.ts', 'node_modules/**', ...shared],
        },
      },
    ],
    coverage: {
      provider: 'v8',
      include: ['src/**/*.ts', 'resource-agents/**/*.ts'],
      reporter: ['text-summary', 'html'],
    },
  },
});
