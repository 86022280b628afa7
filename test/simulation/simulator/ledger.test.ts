/** Tests that every bug in the ledger has a regression test, and that these tests exist. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createVitest } from 'vitest/node';
import type { LabTest } from '../../system/lab/runner.ts';
import { ledger } from './ledger.ts';
import { mutants } from './mutant-list.ts';

const root = join(import.meta.dirname, '../../..');
const existing = (path: string): boolean => existsSync(join(root, path));

it('lists each bug once', () => {
  expect(new Set(ledger.map(({ what }) => what)).size).toBe(ledger.length);
  expect(ledger.length).toBeGreaterThan(30);
});

it('has a scenario, a plan, a test or a mutant for each bug, or a reason why not', () => {
  const silent = ledger.filter(
    ({ scenario, seed, test, mutant, open }) => (scenario ?? seed ?? test ?? mutant ?? open) === undefined,
  );
  expect(silent).toEqual([]);
});

it('names scenarios, plans and mutants that exist', () => {
  const scenarios = ledger.flatMap(({ scenario }) => scenario ?? []);
  expect(scenarios.filter((name) => !existing(`test/simulation/scenarios/${name}.txt`))).toEqual([]);
  const plans = ledger.flatMap(({ seed }) => (seed === undefined ? [] : `${seed}.json`));
  expect(plans.toSorted()).toEqual(readdirSync(join(root, 'test/simulation/simulator/ledger')).toSorted());
  const names = new Set(mutants.map(({ name }) => name));
  expect(ledger.flatMap(({ mutant }) => mutant ?? []).filter((name) => !names.has(name))).toEqual([]);
});

/** Loads the test files without running them, and returns the full names of the tests that each one registers. */
async function registeredTests(files: readonly string[]): Promise<Map<string, string[]>> {
  const titles = new Map<string, string[]>();
  for (const file of files.filter((each) => each.endsWith('.lab.test.ts'))) {
    const lists = (await import(join(root, file))) as Record<string, readonly LabTest[]>;
    titles.set(
      file,
      Object.values(lists).flatMap((tests) => tests.map(({ name }) => name)),
    );
  }
  const include = files.filter((file) => !titles.has(file));
  const vitest = await createVitest('test', {
    config: false,
    root,
    include,
    watch: false,
    isolate: false,
    maxWorkers: 1,
    reporters: [{}],
  });
  try {
    for (const module of (await vitest.collect([], { staticParse: false })).testModules) {
      expect(module.errors(), module.relativeModuleId).toEqual([]);
      const tests = [...module.children.allTests()].filter(({ options }) => options.mode !== 'todo');
      titles.set(
        module.relativeModuleId,
        tests.map(({ fullName }) => fullName),
      );
    }
  } finally {
    await vitest.close();
  }
  return titles;
}

it('names tests that exist, by their titles', async () => {
  const titles = await registeredTests([...new Set(ledger.flatMap(({ test }) => test ?? []))]);
  const missing = ledger.filter(({ test, named }) => {
    if (test === undefined || named === undefined) return test !== named;
    // `%s` stands for a parameter of `it.each`.
    const pattern = new RegExp(named.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replaceAll('%s', '.+'));
    return !titles.get(test)?.some((title) => pattern.test(title));
  });
  expect(missing).toEqual([]);
});
