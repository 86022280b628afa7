import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { expectAtMost } from '../../../src/demo/lab/expect.ts';
import type { Result } from '../../support/results.ts';
import { alone, type LabTest, labTest, runLabTests } from './runner.ts';

async function run(tests: LabTest[], jobs = 1) {
  const results: Result[] = [];
  await runLabTests(tests, jobs, (result) => results.push(result));
  return results;
}

it('a failed test is not run again', async () => {
  let runs = 0;
  const results = await run([labTest('late at first', async () => expectAtMost(++runs === 1 ? 102 : 0, 20, 'outage'))]);
  expect(results).toMatchObject([{ outcome: 'failed', detail: expect.stringContaining('outage: at most 20') }]);
  expect(runs).toBe(1);
});

it('a skipped test is reported with its reason', async () => {
  const results = await run([labTest('a test', async ({ skip }) => skip('no etcd'))]);
  expect(results).toMatchObject([{ name: 'a test', outcome: 'skipped', detail: 'no etcd' }]);
});

it('tests run side by side, except those that must run alone', async () => {
  let running = 0;
  const counting = (name: string) =>
    labTest(name, async ({ note }) => {
      note(String(++running));
      await setImmediate();
      running--;
    });
  const results = await run([...alone(['a', 'b'].map(counting)), ...['c', 'd', 'e'].map(counting)], 2);
  expect(results.map(({ name, detail }) => name + detail)).toEqual(['c1', 'd2', 'e2', 'a1', 'b1']);
});
