/** Runs lab tests inside one set of namespaces, each in its own labs. No test is ever repeated. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createLab, type Lab, type LabOptions } from '../../../src/demo/lab/lab.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { exec } from '../../../src/demo/lab/processes.ts';
import type { Result } from '../../support/results.ts';

export interface LabTestContext {
  /** Creates a lab that is closed when the test ends. */
  readonly lab: (options?: LabOptions) => Promise<Lab>;
  /** Ends the test as skipped. */
  readonly skip: (reason: string) => never;
  /** Prints a measurement next to the test's name. */
  readonly note: (text: string) => void;
}

export interface LabTest {
  readonly name: string;
  readonly run: (context: LabTestContext) => Promise<void>;
  readonly timeoutMs: number;
  readonly runsAlone?: true;
}

class Skipped extends Error {}

/** The timeout of a test, which allows for several long waits (`expect.ts`). */
const defaultTimeoutMs = 600_000;

export function labTest(
  name: string,
  run: (context: LabTestContext) => Promise<void>,
  timeoutMs = defaultTimeoutMs,
): LabTest {
  return { name, run, timeoutMs };
}

/** Marks tests that no other lab test may run beside, because they load the machine or examine all its processes. */
export function alone(tests: readonly LabTest[]): LabTest[] {
  return tests.map((test) => ({ ...test, runsAlone: true }));
}

/** Runs `jobs` tests at a time, and then those that run alone. */
export async function runLabTests(
  tests: readonly LabTest[],
  jobs: number,
  report: (result: Result) => void,
): Promise<void> {
  const runFrom = async (queue: LabTest[]): Promise<void> => {
    for (let test = queue.shift(); test !== undefined; test = queue.shift()) {
      const startedMs = performance.now();
      const result = await runOne(test);
      report({ name: test.name, ...result, ms: Math.round(performance.now() - startedMs) });
    }
  };
  const together = tests.filter(({ runsAlone }) => !runsAlone);
  await Promise.all(Array.from({ length: Math.min(jobs, together.length) }, () => runFrom(together)));
  await runFrom(tests.filter(({ runsAlone }) => runsAlone));
}

async function runOne(test: LabTest): Promise<Pick<Result, 'outcome' | 'detail'>> {
  const labs: Lab[] = [];
  const notes: string[] = [];
  const context: LabTestContext = {
    lab: async (options) => {
      const lab = await createLab(options);
      labs.push(lab);
      return lab;
    },
    skip: (reason) => {
      throw new Skipped(reason);
    },
    note: (text) => void notes.push(text),
  };
  try {
    await Promise.race([test.run(context), timeoutOf(test)]);
    return { outcome: 'passed', detail: notes.join('; ') };
  } catch (error) {
    if (error instanceof Skipped) return { outcome: 'skipped', detail: error.message };
    const cause = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { outcome: 'failed', detail: [cause, ...labs.map(logTails)].join('\n') };
  } finally {
    for (const lab of labs) await closeAndErase(lab);
  }
}

/** All labs share one tmpfs, which the databases of a whole suite would fill. */
async function closeAndErase(lab: Lab): Promise<void> {
  await lab.close();
  // A killed process may still create a file, so a remainder is no failure.
  await exec('rm', ['-rf', '--one-file-system', ...lab.hosts.map((host) => host.storage)]);
}

async function timeoutOf(test: LabTest): Promise<never> {
  await sleep(test.timeoutMs);
  throw new Error(`the test did not end within ${test.timeoutMs / 1000} s`);
}

/** Returns the end of every log on the hosts' disks. */
function logTails(lab: Lab): string {
  const logs = lab.hosts.flatMap((host) =>
    readdirSync(host.logDirectory, { withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => {
        const lines = readFileSync(join(host.logDirectory, entry.name), 'utf8').trimEnd().split('\n').slice(-40);
        return `${host.name} ${entry.name}:\n${lines.map((line) => `  ${line.slice(0, 400)}`).join('\n')}`;
      }),
  );
  return logs.join('\n');
}
