import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { projectRoot } from '../support/project-root.ts';
import { readResults, resultsVariable } from '../support/results.ts';
import { temporaryDirectory } from '../support/temporary-directory.ts';

function resultsOf(sources: string[], ...args: string[]) {
  const cwd = temporaryDirectory();
  for (const [index, source] of sources.entries()) writeFileSync(join(cwd, `${index}.test.js`), source);
  const file = join(cwd, 'results');
  const vitest = join(projectRoot, 'node_modules/vitest/vitest.mjs');
  const reporter = `--reporter=${join(import.meta.dirname, 'vitest-reporter.ts')}`;
  spawnSync(process.execPath, [vitest, 'run', '--globals', reporter, ...args], {
    cwd,
    env: { [resultsVariable]: file },
  });
  return Object.fromEntries(
    readResults(file).map(({ name, outcome, detail = '' }) => [name, `${outcome} ${detail.split('\n')[0]}`.trim()]),
  );
}

it('reports skips with their reasons, retries, and failures inside and outside of tests', () => {
  const tests = `
    it('passes', () => {});
    it('fails', () => { throw new Error('wrong'); });
    it('skips', ({ skip }) => skip('no etcd'));
    it.skip('is switched off', () => {});
    it('retries', { retry: 3 }, () => {});
    describe('group', () => {
      afterAll(() => { throw new Error('cleanup'); });
      it('rejects', () => new Promise((done) => { Promise.reject(new Error('unhandled')); setTimeout(done); }));
    });`;
  expect(resultsOf([tests, "throw new Error('import');"])).toEqual({
    passes: 'passed',
    fails: 'failed wrong',
    skips: 'skipped no etcd',
    'is switched off': 'skipped 0.test.js gives no reason',
    retries: expect.stringMatching(/^failed .*"retry"/),
    'group > rejects': 'passed',
    'group > the hooks': 'failed cleanup',
    'the imports and hooks': 'failed import',
    'the whole suite': 'failed unhandled',
  });
});

it('leaves out the tests that a pattern excludes, and fails if it excludes all', () => {
  const tests = "it('one', () => {}); it('two', () => {});";
  expect(resultsOf([tests], '-t', 'two')).toEqual({ two: 'passed' });
  expect(resultsOf([tests], '-t', 'three')).toEqual({ 'the whole suite': expect.stringMatching(/^failed No test/) });
});
