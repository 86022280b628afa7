/** The vitest configuration for runs with mutated sources. See `unit-tests.ts` and `unit-batch.ts`. */
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { defineConfig } from 'vitest/config';
import type { Vitest } from 'vitest/node';
import { batchVariable, bundleFolder } from './batch-files.ts';
import { TestOrder } from './test-order.ts';

const root = join(import.meta.dirname, '../../../..');
const changed = (): Record<string, string> =>
  JSON.parse(readFileSync(process.env['PAIRBEAT_CHANGED_SOURCES'] ?? '', 'utf8')) as Record<string, string>;
const batch = process.env[batchVariable];
const isBatch = batch !== undefined;

function sourceOf(file: string): string | undefined {
  if (!isBatch || !file.endsWith('.test.ts')) return changed()[file];
  return `import ${JSON.stringify(join(batch, bundleFolder, file.replace(/ts$/, 'mjs')))};`;
}

class Order extends TestOrder {
  constructor(context: Vitest) {
    super(context, Object.keys(changed()));
  }
}

export default defineConfig({
  plugins: [
    {
      name: 'changed sources',
      enforce: 'pre',
      load: (id) => sourceOf(relative(root, id.split('?')[0] ?? id)),
    },
  ],
  test: {
    include: ['test/**/*.test.ts'],
    // That cache knows a module by its file, and would mix the mutants with the original.
    fsModuleCache: false,
    // A timeout would count as a catch, so `unit-tests.ts` limits the time of a single mutant instead.
    testTimeout: isBatch ? 120_000 : 0,
    setupFiles: [
      join(root, 'test/support/setup.ts'),
      ...(isBatch ? [join(root, 'test/support/property-seed.ts')] : []),
    ],
    pool: isBatch ? 'forks' : 'threads',
    // Loading the core again for each file would take longer than most tests.
    isolate: !isBatch,
    server: { deps: { external: [new RegExp(`/${bundleFolder}/`)] } },
    maxWorkers: isBatch ? 2 : 1,
    ...(isBatch ? { runner: join(import.meta.dirname, 'mutant-runner.ts'), sequence: { sequencer: Order } } : {}),
  },
});
