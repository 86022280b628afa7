/** What the programs that run lab tests have in common: the command line, and the way into the namespaces. */
import { Command, InvalidArgumentError } from 'commander';
import { currentLabMode, enterLab, labAvailability } from '../../../src/demo/lab/enter.ts';
import { exitCode, keptResults, report } from '../../support/results.ts';
import { type LabTest, runLabTests } from './runner.ts';

export interface LabProgramOptions {
  /** The reason why none of the tests can run on this machine. */
  readonly obstacle?: string | undefined;
  /** Runs inside the namespaces, before the first test. */
  readonly prepare?: () => Promise<unknown>;
  /** The time after which no further round of all tests begins. By default there is one round. */
  readonly forMs?: number;
}

/** Returns the command line of a suite, to which the program can add options before it parses. */
export function labCommand(suite: string, jobs = 1): Command {
  return new Command(`npm test -- ${suite}`)
    .argument('[name...]', 'run only the tests whose names contain one of these texts or regular expressions')
    .option('--jobs <number>', 'the number of tests that run at the same time', positiveNumber, jobs)
    .option('--list', 'print the names of the tests without running them');
}

export function positiveNumber(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('It must be a whole number from 1 to 999999999.');
}

export function selectTests(command: Command, tests: readonly LabTest[]): readonly LabTest[] {
  const parts = command.args;
  const unknown = parts.find((part) => !tests.some(({ name }) => matches(name, part)));
  if (unknown !== undefined) command.error(`No test has "${unknown}" in its name. --list prints the names.`);
  return tests.filter(({ name }) => parts.length === 0 || parts.some((part) => matches(name, part)));
}

/** Runs the tests that the parsed command line selects. `moduleUrl` is the program's `import.meta.url`. */
export async function runLabProgram(
  moduleUrl: string,
  command: Command,
  allTests: readonly LabTest[],
  { obstacle, prepare, forMs = 0 }: LabProgramOptions = {},
): Promise<void> {
  const { jobs, list } = command.opts<{ readonly jobs: number; readonly list?: true }>();
  const kept = new Set(keptResults().map(({ name }) => name));
  const tests = selectTests(command, allTests).filter(({ name }) => !kept.has(name));
  if (list) return console.log(tests.map(({ name }) => name).join('\n'));
  const reason = obstacle ?? whyNoLab();
  if (reason !== undefined) {
    for (const { name } of tests) report({ name, outcome: 'skipped', detail: reason });
    return;
  }
  await enterLab(moduleUrl, async (mode) => {
    console.log(`lab: ${mode === 'root' ? 'as root' : 'in a user namespace, without real-time priority'}`);
    await prepare?.();
    do await runLabTests(tests, jobs, report);
    while (tests.length > 0 && performance.now() < forMs);
    return exitCode();
  });
}

export function whyNoLab(): string | undefined {
  if (currentLabMode() !== undefined) return undefined;
  const lab = labAvailability();
  return lab.available ? undefined : lab.reason;
}

function matches(name: string, part: string): boolean {
  try {
    return name.includes(part) || new RegExp(part).test(name);
  } catch {
    // The text is no regular expression.
    return false;
  }
}
