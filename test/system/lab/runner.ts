/**
 * The lab's test runner. Tests run inside one set of namespaces, each in its own labs, and each prints `ran`, `FAILED`
 * or `skipped (reason)`. With `LAB=required`, a skip is a failure.
 *
 * A test that exceeds a time limit while a core of the machine stalled proves nothing, so it is run `again`, at most
 * twice. Any other failure counts, because two owners are wrong on a slow machine too.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LimitExceeded } from '../../../src/demo/lab/expect.ts';
import { createLab, type Lab, type LabOptions } from '../../../src/demo/lab/lab.ts';
import { bootTimeUs } from '../../../src/demo/lab/libc.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { type CoreWatch, watchCores } from './core-watch.ts';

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
}

export interface LabCount {
  passed: number;
  failed: number;
  skipped: number;
}

class Skipped extends Error {}

/** The timeout of a test, which allows for several long waits (`expect.ts`). */
const defaultTimeoutMs = 600_000;
const attemptsMax = 3;
/** The shortest stall that counts. The tightest limits of the tests are 20 ms. */
const stallMs = 15;

export function labTest(
  name: string,
  run: (context: LabTestContext) => Promise<void>,
  timeoutMs = defaultTimeoutMs,
): LabTest {
  return { name, run, timeoutMs };
}

export interface RunOptions {
  /** The number of tests that run at the same time. */
  readonly atOnce?: number;
  /** The environment variable that makes a skip a failure when it is `required`. */
  readonly requiredBy?: string;
  /** The detector of machine stalls. The default watches all cores. */
  readonly cores?: CoreWatch;
}

export async function runLabTests(tests: readonly LabTest[], options: RunOptions = {}): Promise<LabCount> {
  const { atOnce = 1, requiredBy, cores = watchCores() } = options;
  const count: LabCount = { passed: 0, failed: 0, skipped: 0 };
  const waiting = [...tests];
  const worker = async (): Promise<void> => {
    for (let test = waiting.shift(); test !== undefined; test = waiting.shift()) {
      count[await runUntilTrue(test, skipFails(requiredBy), cores)] += 1;
    }
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
  cores.stop();
  return count;
}

/** Reports all tests as skipped, when no lab can be created. */
export function skipLabTests(tests: readonly LabTest[], reason: string, options: RunOptions = {}): LabCount {
  const required = skipFails(options.requiredBy);
  for (const test of tests) console.log(`${required ? 'FAILED ' : ''}skipped (${reason})  ${test.name}`);
  return required ? { passed: 0, failed: tests.length, skipped: 0 } : { passed: 0, failed: 0, skipped: tests.length };
}

export function countLine({ passed, failed, skipped }: LabCount): string {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

async function runUntilTrue(test: LabTest, skipIsFailure: boolean, cores: CoreWatch): Promise<keyof LabCount> {
  for (let attempt = 1; ; attempt += 1) {
    const sinceUs = bootTimeUs();
    const outcome = await runOne(test, skipIsFailure);
    if (outcome !== 'limit exceeded') return outcome;
    const longestMs = await cores.longestSince(sinceUs);
    if (longestMs < stallMs || attempt === attemptsMax) return 'failed';
    console.log(`running the test again: a core of this machine stalled for ${longestMs} ms`);
  }
}

async function runOne(test: LabTest, skipIsFailure: boolean): Promise<keyof LabCount | 'limit exceeded'> {
  const labs: Lab[] = [];
  const notes: string[] = [];
  const started = performance.now();
  const seconds = () => `${((performance.now() - started) / 1000).toFixed(1)} s`;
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
    console.log(`ran      ${seconds().padStart(7)}  ${test.name}${notes.length > 0 ? `  [${notes.join('; ')}]` : ''}`);
    return 'passed';
  } catch (error) {
    if (error instanceof Skipped) {
      console.log(`${skipIsFailure ? 'FAILED ' : ''}skipped (${error.message})  ${test.name}`);
      return skipIsFailure ? 'failed' : 'skipped';
    }
    console.log(`FAILED   ${seconds().padStart(7)}  ${test.name}`);
    console.log(indent(error instanceof Error ? (error.stack ?? error.message) : String(error)));
    for (const lab of labs) console.log(indent(logTails(lab)));
    return error instanceof LimitExceeded ? 'limit exceeded' : 'failed';
  } finally {
    for (const lab of labs) await lab.close();
  }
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

const indent = (text: string): string => text.replace(/^/gm, '    ');

function skipFails(requiredBy = 'LAB'): boolean {
  return process.env[requiredBy] === 'required';
}
