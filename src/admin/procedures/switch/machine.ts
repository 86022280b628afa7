/**
 * Runs programs and writes files on one node, for the switch between Pacemaker and Pairbeat. The peer is reached with
 * ssh. The contents of files travel on standard input, so that no secret appears in a command line.
 */

import { dirname } from 'node:path';
import { execa } from 'execa';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { DeviceAddress } from '../../../core/migration/pacemaker/interfaces.ts';
import { syncAfter, syncFileSystemOf } from '../../../durable/programs.ts';
import { lastLines, ssh } from '../../ssh.ts';

export interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Machine {
  readonly name: string;
  /** Fails if the node cannot be reached, or the program does not end by itself. A missing program has the code 127. */
  run(argv: readonly string[], input?: string): Promise<Result<Outcome>>;
}

/** A shell reports a program that it cannot run with 126 or 127, and one that was killed with a higher code. */
const answerCodeMax = 125;

const commandFailure = (node: string, argv: readonly string[], reason: string): Result<never> =>
  failure('switch-command-failed', { node, command: argv.slice(0, 3).join(' '), reason });

export function thisMachine(name: string, timeoutMs = 180_000): Machine {
  return {
    name,
    async run(argv, input = '') {
      const [program = '', ...words] = argv;
      // With one of these variables, the commands would work on a file instead of the cluster.
      const env = { CIB_file: undefined, CIB_shadow: undefined };
      const ran = await execa(program, words, {
        input,
        env,
        timeout: timeoutMs,
        reject: false,
        stripFinalNewline: false,
      });
      if (ran.timedOut) return commandFailure(name, argv, `it did not end within ${timeoutMs / 1000} s`);
      if (ran.signal !== undefined) return commandFailure(name, argv, `it was killed by ${ran.signal}`);
      return success({
        code: ran.exitCode ?? 127,
        stdout: ran.stdout ?? '',
        stderr: ran.stderr || (ran.originalMessage ?? ''),
      });
    },
  };
}

export function remoteMachine(name: string, host: string): Machine {
  const quote = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;
  return { name, run: (argv, input) => ssh({ host }, argv.map(quote).join(' '), input, 'any') };
}

async function runUpTo(
  codeMax: number,
  machine: Machine,
  argv: readonly string[],
  input?: string,
): Promise<Result<Outcome>> {
  const ran = await machine.run(argv, input);
  if (!ran.ok || ran.value.code <= codeMax) return ran;
  const { code, stdout, stderr } = ran.value;
  return commandFailure(machine.name, argv, lastLines(stderr || stdout) || `exit code ${code}`);
}

/** Returns the standard output of a program that must succeed. A change of the enabled units is synced. */
export async function outputOf(machine: Machine, argv: readonly string[], input?: string): Promise<Result<string>> {
  const ran = await runUpTo(0, machine, argv, input);
  if (!ran.ok) return ran;
  const sync = syncAfter(argv);
  const synced = sync === undefined ? ran : await runUpTo(0, machine, sync);
  return synced.ok ? success(ran.value.stdout) : synced;
}

/** Runs a program whose exit code is an answer. A program that could not run, or was killed, has given none. */
export const ask = (machine: Machine, argv: readonly string[], input?: string): Promise<Result<Outcome>> =>
  runUpTo(answerCodeMax, machine, argv, input);

/** Returns whether a program such as `test` succeeds. */
export async function holds(machine: Machine, argv: readonly string[]): Promise<Result<boolean>> {
  const ran = await ask(machine, argv);
  return ran.ok ? success(ran.value.code === 0) : ran;
}

/** Returns whether all the programs succeed. */
export async function allHold(machine: Machine, ...commands: readonly (readonly string[])[]): Promise<Result<boolean>> {
  for (const argv of commands) {
    const answer = await holds(machine, argv);
    if (!answer.ok || !answer.value) return answer;
  }
  return success(true);
}

export type Action = () => Promise<Result<unknown>>;

/** Runs the actions one after the other, up to the first failure. */
export async function inOrder(...actions: readonly Action[]): Promise<Result<void>> {
  for (const action of actions) {
    const done = await action();
    if (!done.ok) return done;
  }
  return success(undefined);
}

export const runAll = (machine: Machine, ...commands: readonly (readonly string[])[]): Promise<Result<void>> =>
  inOrder(...commands.map((argv) => () => outputOf(machine, argv)));

/** Does the same on all machines at once, and waits for all of them even if one fails. */
export async function onEach<Value>(
  machines: readonly Machine[],
  work: (machine: Machine) => Promise<Result<Value>>,
): Promise<Result<Value[]>> {
  const values: Value[] = [];
  for (const result of await Promise.all(machines.map(work))) {
    if (!result.ok) return result;
    values.push(result.value);
  }
  return success(values);
}

export interface FileToWrite {
  readonly path: string;
  readonly text: string;
  readonly mode: '600' | '644';
  readonly owner?: readonly [user: string, group: string];
}

/** Replaces a file atomically. A file that was there stays beside it, as `NAME.~1~` or the next free number. */
export function writeFile(
  machine: Machine,
  { path, text, mode, owner = ['root', 'root'] }: FileToWrite,
): Promise<Result<void>> {
  const temporary = `${dirname(path)}/.pairbeat-switch.new`;
  return inOrder(
    () => outputOf(machine, ['install', '-D', '-m', mode, '-o', owner[0], '-g', owner[1], '/dev/null', temporary]),
    () => outputOf(machine, ['dd', `of=${temporary}`, 'conv=fsync', 'status=none'], text),
    () => outputOf(machine, ['mv', '-T', '--backup=numbered', temporary, path]),
    () => outputOf(machine, syncFileSystemOf(path)),
  );
}

/** Writes a file that only the switch uses, and keeps no backup. */
export const writeOwnFile = (machine: Machine, path: string, text: string): Promise<Result<void>> =>
  inOrder(
    () => outputOf(machine, ['install', '-D', '-m', '644', '/dev/null', path]),
    () => outputOf(machine, ['dd', `of=${path}`, 'conv=fsync', 'status=none'], text),
    () => outputOf(machine, syncFileSystemOf(path)),
  );

export const removeFile = (machine: Machine, path: string): Promise<Result<void>> =>
  inOrder(
    () => outputOf(machine, ['rm', '-f', path]),
    () => ifExists(machine, dirname(path), syncFileSystemOf(dirname(path))),
  );

/** Runs the commands if the path exists. */
export async function ifExists(
  machine: Machine,
  path: string,
  ...commands: readonly (readonly string[])[]
): Promise<Result<void>> {
  const exists = await holds(machine, ['test', '-e', path]);
  if (!exists.ok) return exists;
  return exists.value ? runAll(machine, ...commands) : success(undefined);
}

export async function addressesOf(machine: Machine): Promise<Result<DeviceAddress[]>> {
  const listed = await outputOf(machine, ['ip', '-o', 'address', 'show', 'scope', 'global']);
  if (!listed.ok) return listed;
  const entries = [...listed.value.matchAll(/^\d+:\s+(\S+)\s+inet6?\s+([\da-f.:]+)(?:\/(\d+))?/gm)];
  return success(
    entries.map(([, device = '', address = '', prefix = '128']) => ({ device, address, prefixLength: Number(prefix) })),
  );
}
