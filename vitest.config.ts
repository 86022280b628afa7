import { defineConfig } from 'vitest/config';

/**
 * Unit, contract, property and scenario tests. The simulator and the lab have runners of their own (`npm run sim`,
 * `npm run test:lab`; scripts/test.mjs runs all of them).
 *
 * Tests of the core, the protocol and the tools share their processes, which is more than twice as fast: what they test
 * leaves nothing behind, and what they change of the process itself they put back. What drives the daemon, the agent host
 * or the simulator has a process for each file, and so must whatever replaces modules (`vi.mock`).
 */
const shared = ['core', 'protocol', 'scheduler', 'scenarios', 'cli'].map((folder) => `test/${folder}/**/*.test.ts`);
const crmShell = 'test/cli/crm/**/*.test.ts';

export default defineConfig({
  test: {
    // Ends a test that hangs. How fast something is, no test asks: the machine may be busy.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    maxWorkers: 2,
    setupFiles: ['test/property-seed.ts'],
    projects: [
      { extends: true, test: { name: 'shared', include: shared, exclude: [crmShell], isolate: false } },
      { extends: true, test: { name: 'crm', include: [crmShell] } },
      {
        extends: true,
        test: {
          name: 'apart',
          include: ['test/**/*.test.ts'],
          exclude: ['test/lab/**/*.lab.test.ts', 'node_modules/**', ...shared],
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
