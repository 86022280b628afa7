/** Runs programs for the test hosts without blocking the event loop, on which the power strip answers. */

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { projectRoot } from '../../support/project-root.ts';

export interface Outcome {
  /** The exit code. It is 124 after a timeout and 137 after any other signal. */
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  readonly input?: string;
  /** Default: five minutes. */
  readonly timeoutMs?: number;
  /** Receives the standard output so far. */
  readonly onOutput?: (stdout: string) => void;
}

/** The path of a shell script in this folder. */
export function script(name: string): string {
  return join(projectRoot, 'test/system/hosts', name);
}

export function run(
  argv: readonly string[],
  { input = '', timeoutMs = 300_000, onOutput }: RunOptions = {},
): Promise<Outcome> {
  return new Promise((resolve) => {
    const child = spawn(argv[0]!, argv.slice(1));
    let stdout = '';
    let stderr = '';
    const finish = (code: number): void => {
      clearTimeout(timer);
      resolve({ code, stdout, stderr });
    };
    const timer = setTimeout(() => {
      child.kill('SIGKILL');
      finish(124);
    }, timeoutMs);
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      stdout += text;
      onOutput?.(stdout);
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr += text;
    });
    // A program may exit without reading its input.
    child.stdin.on('error', () => {}).end(input);
    child.on('error', (error) => {
      stderr += error.message;
      finish(127);
    });
    child.on('close', (code) => finish(code ?? 137));
  });
}

/** Returns the standard output of a program that must succeed. */
export async function must(argv: readonly string[], options?: RunOptions): Promise<string> {
  return outputOf(argv.join(' '), await run(argv, options));
}

export function outputOf(what: string, { code, stdout, stderr }: Outcome): string {
  if (code !== 0) throw new Error(`${what} exited with ${code}: ${`${stderr}\n${stdout}`.trim().slice(-2000)}`);
  return stdout;
}

/** Polls a condition, and returns false if it does not hold within the time. */
export async function within(ms: number, holds: () => boolean | Promise<boolean>, everyMs = 50): Promise<boolean> {
  const end = performance.now() + ms;
  for (;;) {
    const isLate = performance.now() > end;
    if (await holds()) return true;
    if (isLate) return false;
    await sleep(everyMs);
  }
}

/** Polls a condition, and throws if it does not hold within the time. */
export async function waitUntil(
  what: string,
  ms: number,
  holds: () => boolean | Promise<boolean>,
  everyMs = 200,
): Promise<void> {
  if (!(await within(ms, holds, everyMs))) throw new Error(`timed out after ${ms / 1000} s waiting until ${what}`);
}
