/** Tests that every bug in the ledger has a regression test, and that these tests exist. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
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

it('names tests that exist, by their titles', () => {
  const missing = ledger.filter(({ test, named }) => {
    if (test === undefined) return named !== undefined;
    return !existing(test) || !readFileSync(join(root, test), 'utf8').includes(named ?? '');
  });
  expect(missing).toEqual([]);
});
