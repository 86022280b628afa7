/**
 * How a test program reports its results. Each result is printed, and appended to the file that the runner names, so
 * the runner parses no text and an interrupted run keeps what it found. Only the runner decides whether a skip fails.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

export type Outcome = 'passed' | 'failed' | 'skipped';

export interface Result {
  readonly name: string;
  readonly outcome: Outcome;
  /** The cause of a failure, the reason for a skip, or a measurement of a test that passed. */
  readonly detail?: string;
  readonly ms?: number;
  /** The test file, for a test that vitest runs. */
  readonly file?: string;
}

export const resultsVariable = 'PAIRBEAT_TEST_RESULTS';

const labels: Readonly<Record<Outcome, string>> = { passed: 'ok', failed: 'FAILED', skipped: 'skipped' };
let hasFailed = false;

/** Records a result and prints it. */
export function report(result: Result): void {
  record([result]);
  console.log(describeResult(result));
}

/** Reports a test that consists of one condition. `detail` is shown if the condition is false. */
export function reportCheck(name: string, holds: boolean, detail = ''): void {
  report(holds ? { name, outcome: 'passed' } : { name, outcome: 'failed', detail });
}

/** Records results without printing them, for a program that has an output format of its own. */
export function record(results: readonly Result[]): void {
  hasFailed ||= results.some(({ outcome }) => outcome === 'failed');
  const file = process.env[resultsVariable];
  if (file) appendFileSync(file, serializeResults(results));
}

/** Returns 1 if this process has recorded a failure, and otherwise 0. */
export function exitCode(): number {
  return hasFailed ? 1 : 0;
}

/** Returns the results that a resumed run has kept. A program with independent tests does not run these again. */
export function keptResults(): Result[] {
  const file = process.env[resultsVariable];
  return file ? readResults(file) : [];
}

export function readResults(file: string): Result[] {
  if (!existsSync(file)) return [];
  // A program that was killed can leave an incomplete last line.
  const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as Result);
}

export function serializeResults(results: readonly Result[]): string {
  return results.map((result) => `${JSON.stringify(result)}\n`).join('');
}

export function describeResult({ name, outcome, detail, ms, file }: Result): string {
  const time = ms === undefined ? '' : `${(ms / 1000).toFixed(1).padStart(6)} s  `;
  const line = `${labels[outcome].padEnd(7)} ${time}${file === undefined ? '' : `${file}: `}${name}`;
  if (!detail) return line;
  return outcome === 'failed' ? `${line}\n${detail.trimEnd().replace(/^/gm, '    ')}` : `${line}  [${detail}]`;
}
