/**
 * Runs programs and writes files on one node, for the switch between Pacemaker and Pairbeat. The peer is reached with
 * ssh. The contents of files travel on standard input, so that no secret appears in a command line.
 */
import { dirname } from 'node:path';
import { execa } from 'execa';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { DeviceAddress } from '../../../core/migration/pacemaker/interfaces.ts';
import { lastLines, ssh } from '../../ssh.ts';

export interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Machine {
  readonly name: string;
  /** Fails only if the node cannot be reached. */
  run(argv: readonly string[], input?: string): Promise<Result<Outcome>>;
}

const timeoutMs = 180_000;

export function thisMachine(name: string): Machine {
  return {
    name,
    async run([program = '', ...words], input = '') {
      // With one of these variables, the commands would work on a file instead of the cluster.
      const env = { CIB_file: undefined, CIB_shadow: undefined };
      const ran = await execa(program, words, {
        input,
        env,
        timeout: timeoutMs,
        reject: false,
        stripFinalNewline: false,
      });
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

/** Returns the standard output of a program that must succeed. */
export async function outputOf(machine: Machine, argv: readonly string[], input?: string): Promise<Result<string>> {
  const ran = await machine.run(argv, input);
  if (!ran.ok) return ran;
  const { code, stdout, stderr } = ran.value;
  if (code === 0) return success(stdout);
  const reason = lastLines(stderr || stdout) || `exit code ${code}`;
  return failure('switch-command-failed', { node: machine.name, command: argv.slice(0, 3).join(' '), reason });
}

/** Returns whether a program such as `test` succeeds. */
export async function holds(machine: Machine, argv: readonly string[]): Promise<Result<boolean>> {
  const ran = await machine.run(argv);
  return ran.ok ? success(ran.value.code === 0) : ran;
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
  );
}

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
