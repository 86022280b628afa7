/**
 * Runs all unit tests against all live mutants in one start of vitest. `mutant-runner.ts` does the work inside vitest.
 */
import { spawn } from 'node:child_process';
import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot as root } from '../../../support/project-root.ts';
import { type BatchLine, type BatchPlan, batchVariable, beganPrefix, bundleFolder, readLines } from './batch-files.ts';
import { bundleTests } from './bundle-tests.ts';
import { cpuTimeMs } from './cpu-time.ts';
import type { GuardMutant } from './guards.ts';
import { sourcesVariable } from './unit-tests.ts';

export interface BatchOptions extends Omit<BatchPlan, 'mutants'> {
  /** A scratch directory for this batch alone. */
  readonly directory: string;
  readonly changed: ReadonlyMap<string, string>;
  readonly mutants: readonly GuardMutant[];
  readonly tests: readonly string[];
}

export interface BatchResult {
  /** The test that caught each mutant, by mutant ID. */
  readonly killed: ReadonlyMap<number, string>;
  /** The mutants to run again one by one, each with the test file in which it failed. */
  readonly suspects: ReadonlyMap<number, string>;
  readonly reached: ReadonlySet<number>;
  readonly unsound: readonly string[];
}

/** A mutant that has used this much CPU time in one test counts as endless. */
const awakeMaxMs = 60_000;
const pollIntervalMs = 2000;
const restartsMax = 20;

export async function runUnitBatch(options: BatchOptions): Promise<BatchResult> {
  const { directory, changed, mutants, toMs, otherTestsMax } = options;
  mkdirSync(directory, { recursive: true });
  const sources = join(directory, 'sources.json');
  writeFileSync(sources, JSON.stringify(Object.fromEntries(changed)));
  const plan = { mutants: mutants.map(({ id, site, file }) => ({ id, site, file })), toMs, otherTestsMax };
  writeFileSync(join(directory, 'plan.json'), JSON.stringify(plan));
  const variables = { [sourcesVariable]: sources, [batchVariable]: directory };
  await bundleTests(join(directory, bundleFolder), options.tests, changed);
  let tests = options.tests;
  for (let restarts = 0; tests.length > 0 && restarts < restartsMax; restarts++)
    tests = await once(tests, directory, variables);
  return sortLines(readLines(directory));
}

/** Runs vitest once. Returns the tests to run again because their process was killed. */
function once(
  tests: readonly string[],
  directory: string,
  variables: Readonly<Record<string, string>>,
): Promise<readonly string[]> {
  const program = join(root, 'node_modules/vitest/vitest.mjs');
  const config = join(root, 'test/simulation/simulator/mutation/vitest.mutants.config.ts');
  const args = [program, 'run', '--config', config, '--root', root, '--reporter=dot', ...tests];
  const child = spawn(process.execPath, args, { cwd: root, env: { ...process.env, ...variables }, stdio: 'ignore' });
  const again = new Set<string>();
  return new Promise((resolve) => {
    const timer = setInterval(() => {
      for (const file of endWhatDoesNotEnd(directory)) again.add(file);
    }, pollIntervalMs);
    child.on('close', () => {
      clearInterval(timer);
      resolve([...again]);
    });
  });
}

/** Kills each process in which one mutant has been active for too long, and counts that mutant as caught. */
function endWhatDoesNotEnd(directory: string): readonly string[] {
  return readdirSync(directory).flatMap((name) => {
    if (!name.startsWith(beganPrefix)) return [];
    const path = join(directory, name);
    let began: string;
    try {
      const pid = Number(name.slice(beganPrefix.length));
      began = readFileSync(path, 'utf8');
      // The file is empty for a moment while it is written.
      if (began === '' || cpuTimeMs(pid) - Number(began.split(' ')[2]) < awakeMaxMs) return [];
      rmSync(path);
      process.kill(pid, 'SIGKILL');
    } catch {
      // The process has exited in the meantime.
      return [];
    }
    const [id, file = ''] = began.split(' ');
    const killed: BatchLine = { what: 'killed', id: Number(id), test: 'does not end', file };
    appendFileSync(join(directory, 'found.jsonl'), `${JSON.stringify(killed)}\n`);
    return [file];
  });
}

function sortLines(lines: readonly BatchLine[]): BatchResult {
  const killed = new Map<number, string>();
  const suspects = new Map<number, string>();
  const reached = new Set<number>();
  const unsound: string[] = [];
  for (const line of lines) {
    if (line.what === 'killed') killed.set(line.id, `${line.file} > ${line.test}`);
    else if (line.what === 'suspect') suspects.set(line.id, line.file);
    else if (line.what === 'reached') for (const site of line.sites) reached.add(site);
    else unsound.push(`${line.test}: ${line.words}`);
  }
  return { killed, suspects, reached, unsound };
}
