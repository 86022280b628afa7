import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { benchmarks } from '../benchmarks.ts';
import { suites } from '../suites.ts';
import { projectRoot } from '../support/project-root.ts';
import { findBenchmark, namesOf, planOf, withParts } from './selection.ts';
import { type Suite, type Tier, tiers } from './suite.ts';
import { pathsOf, suiteOfFile, vitestFiles } from './vitest-files.ts';

const files = vitestFiles();
const runnable = withParts(suites.map((suite) => ({ suite, args: [] }))).map(({ suite }) => suite);
const programs = runnable.flatMap(({ program }) => (program.kind === 'node' ? [program.file] : []));
const jobsOf = (tier: Tier) => planOf(suites, { kind: 'tier', tier })!.jobs;

it('every test file and every test program belongs to a suite', () => {
  expect(files.filter((file) => suiteOfFile(suites, file) === undefined)).toEqual([]);
  const entries = readdirSync(join(projectRoot, 'test'), { recursive: true })
    .map((file) => `test/${file}`)
    .filter((file) => /\/(run|main)\.ts$/.test(file));
  expect(entries.filter((file) => !programs.includes(file)).sort()).toEqual(['test/runner/main.ts']);
});

it('every path in the tables exists', () => {
  expect(suites.flatMap(pathsOf).filter((path) => !files.some((file) => file.startsWith(path)))).toEqual([]);
  const all = [...programs, ...benchmarks.map(({ file }) => file)];
  expect(all.filter((file) => !existsSync(join(projectRoot, file)))).toEqual([]);
});

it('no two suites or tiers have the same name', () => {
  const names = [...tiers, ...[...new Set([...suites, ...runnable])].flatMap((suite) => namesOf(suite, 'test'))];
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

it('the full form of every suite runs either in the gate or in the rotation', () => {
  const jobs = [...jobsOf('gate'), ...jobsOf('rotation')];
  const fullRuns = (suite: Suite) =>
    jobs.filter((job) => job.suite === suite && job.args.join() === (suite.args?.rotation ?? []).join());
  expect(suites.filter((suite) => fullRuns(suite).length !== 1)).toEqual([]);
});

it('only the CI tier and the gate shorten the batches of vitest', () => {
  const isShort = (tier: Tier): boolean => jobsOf(tier).some(({ args }) => args.includes('--mode=short'));
  expect(tiers.filter(isShort)).toEqual(['ci', 'gate']);
});

it.each([
  ['quick', '/permit.test.ts'],
  ['quick', '/tidy.test.ts'],
  ['ci', '/gate.test.ts'],
  ['ci', '/lease-model.test.ts'],
  ['ci', '/differential/recorded.test.ts'],
])('the %s tier runs %s', (tier, end) => {
  const found = files.filter((file) => file.endsWith(end));
  expect(found.map((file) => suiteOfFile(suites, file)?.tier)).toEqual([tier]);
});

it('a named suite gets the arguments of a tier only if that tier is named too', () => {
  const web = { kind: 'suite', name: 'web', args: ['--json'] } as const;
  expect(planOf(suites, web)).toMatchObject({ tier: 'ci', jobs: [{ args: ['--json'] }] });
  expect(planOf(suites, { ...web, tier: 'ci' })).toMatchObject({ jobs: [{ args: ['--short', '--json'] }] });
});

it("the first argument selects a part, which gets the other arguments and its suite's requirements", () => {
  const suite = { program: { args: ['rpm'] }, needs: ['hosts', 'rpm', 'conda'] };
  expect(planOf(suites, { kind: 'suite', name: 'packages', args: ['rpm', '--json'] })).toMatchObject({
    name: 'packages-rpm',
    jobs: [{ suite, args: ['--json'] }],
  });
});

it('a suite or a benchmark also has the name of its former npm script', () => {
  const names = ['sim:mutants', 'test:lab', 'test:policy-random', 'bench:failover', 'test:nothing'];
  const isKnown = (name: string) =>
    planOf(suites, { kind: 'suite', name, args: [] }) ?? findBenchmark(benchmarks, name);
  expect(names.filter((name) => !isKnown(name))).toEqual(['test:nothing']);
});
