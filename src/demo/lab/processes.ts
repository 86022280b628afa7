/** Runs commands for the lab, either to completion with bounded output, or in the background inside a machine. */
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';

export interface SpawnOptions {
  readonly env?: Readonly<Record<string, string>>;
}

export interface ExecResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface LabProcess {
  /** The process ID in the lab's namespace. */
  readonly pid: number;
  readonly exited: Promise<{ readonly code: number | null; readonly signal: NodeJS.Signals | null }>;
  readonly kill: (signal: NodeJS.Signals) => void;
  /** Returns its output so far. */
  readonly output: () => string;
}

const outputLimit = 4 * 1024 * 1024;

/** The environment of a fresh login, without any of the caller's variables. */
export const cleanEnvironment: Readonly<Record<string, string>> = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  HOME: '/root',
  LC_ALL: 'C',
};

export function exec(
  command: string,
  args: readonly string[],
  input?: string,
  options: SpawnOptions & { timeoutMs?: number } = {},
): Promise<ExecResult> {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, {
      stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'],
      env: { ...cleanEnvironment, ...options.env },
      timeout: options.timeoutMs ?? 180_000,
      killSignal: 'SIGKILL',
    });
    let stdout = '';
    let stderr = '';
    child.stdout!.on('data', (chunk: Buffer) => {
      if (stdout.length < outputLimit) stdout += chunk.toString();
    });
    child.stderr!.on('data', (chunk: Buffer) => {
      if (stderr.length < outputLimit) stderr += chunk.toString();
    });
    child.on('error', reject);
    child.on('close', (code) => resolve({ code: code ?? -1, stdout, stderr }));
    // A command may exit without reading its input.
    child.stdin?.on('error', () => undefined).end(input);
  });
}

export async function execOrThrow(command: string, args: readonly string[], input?: string): Promise<string> {
  const result = await exec(command, args, input);
  if (result.code !== 0) throw new Error(`${command} ${args.join(' ')}: ${result.stderr.trim()}`);
  return result.stdout;
}

/** Starts `argv` in the namespaces of the machine whose first process is `initPid`. */
export async function spawnInside(
  initPid: number,
  argv: readonly string[],
  options: SpawnOptions & { logDirectory: string },
): Promise<LabProcess> {
  const logFile = join(options.logDirectory, `${argv[0]!.split('/').pop()}-${nextNumber()}.out`);
  mkdirSync(options.logDirectory, { recursive: true });
  const log = openSync(logFile, 'a');
  const enter = ['--target', String(initPid), '--net', '--mount', '--pid', '--uts', '--ipc', '--'];
  // The shell reports on descriptor 3 that it is inside the machine, and then executes the command with the same
  // process ID in a new session, as under a service manager.
  const child = spawn('nsenter', [...enter, 'sh', '-c', 'echo started >&3; exec setsid "$@" 3>&-', 'sh', ...argv], {
    stdio: ['ignore', log, log, 'pipe'],
    env: { ...cleanEnvironment, ...options.env },
  });
  closeSync(log);
  const exited = outcomeOf(child);
  await firstOutput(child.stdio[3] as Readable, child);
  const pid = onlyChildOf(child.pid!);
  return {
    pid,
    exited,
    kill: (signal) => {
      if (child.exitCode === null && child.signalCode === null) process.kill(pid, signal);
    },
    output: () => readFileSync(logFile, 'utf8'),
  };
}

/** Returns the child of a wrapper process, which has exactly one. */
export function onlyChildOf(pid: number): number {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ').filter(Boolean);
  if (children.length !== 1) throw new Error(`process ${pid} has ${children.length} children instead of one`);
  return Number(children[0]);
}

let spawnNumber = 0;
function nextNumber(): number {
  spawnNumber += 1;
  return spawnNumber;
}

function outcomeOf(child: ChildProcess): LabProcess['exited'] {
  return new Promise((resolve) => child.on('exit', (code, signal) => resolve({ code, signal })));
}

function firstOutput(stream: Readable, child: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    stream.once('data', () => resolve());
    child.once('error', reject);
    child.once('exit', (code) => reject(new Error(`the process did not start in the machine (exit code ${code})`)));
  });
}

/** Returns a process's ID inside its machine, or `undefined` if it has just exited. */
export function pidInside(pid: number): number | undefined {
  const found = /^NSpid:.*\s(\d+)$/m.exec(statusOf(pid));
  return found === null ? undefined : Number(found[1]);
}

/**
 * Returns the `nsenter` that waits for a process of `spawnInside`. It is suspended together with that process, and
 * reaps nothing until it is resumed too.
 */
export function waiterOf(pid: number): number | undefined {
  const parent = Number(/^PPid:\s(\d+)$/m.exec(statusOf(pid))?.[1]);
  return statusOf(parent).startsWith('Name:\tnsenter\n') ? parent : undefined;
}

function statusOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/status`, 'latin1');
  } catch {
    return '';
  }
}
