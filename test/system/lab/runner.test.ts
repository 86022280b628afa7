/** Tests when the lab's runner repeats a failed test. */
import { afterEach, expect, it, vi } from 'vitest';
import { expectAtMost, expectEqual } from '../../../src/demo/lab/expect.ts';
import { type LabTest, labTest, runLabTests } from './runner.ts';

const printed: string[] = [];
vi.spyOn(console, 'log').mockImplementation((line: string) => void printed.push(line));
afterEach(() => void printed.splice(0));

const tooLate = () => expectAtMost(102, 20, 'outage');

/** Runs a test that fails the given number of times, with a core stall of the given length each time. */
async function run(failures: number, stallMs: number, fail = tooLate) {
  let runs = 0;
  const test: LabTest = labTest('a test', async () => {
    runs += 1;
    if (runs <= failures) fail();
  });
  const count = await runLabTests([test], {
    cores: { longestSince: async () => stallMs, stop: () => undefined },
  });
  return { runs, ...count };
}

it('a failed test is not run again', async () => {
  expect(await run(1, 0)).toEqual({ runs: 1, passed: 0, failed: 1, skipped: 0 });
  expect(await run(1, 14)).toMatchObject({ runs: 1, failed: 1 });
});

it('a test that exceeded a limit during a stall is run again, and that is reported', async () => {
  expect(await run(1, 101)).toEqual({ runs: 2, passed: 1, failed: 0, skipped: 0 });
  expect(printed.filter((line) => /stalled for 101 ms/.test(line))).toHaveLength(1);
});

it('a failure other than an exceeded limit counts even during a stall', async () => {
  const twoOwners = () => expectEqual(3.5, 0, 'two owners');
  expect(await run(1, 101, twoOwners)).toEqual({ runs: 1, passed: 0, failed: 1, skipped: 0 });
});

it('a test is not run again forever', async () => {
  expect(await run(9, 101)).toEqual({ runs: 3, passed: 0, failed: 1, skipped: 0 });
});
