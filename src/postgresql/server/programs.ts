/** Runs PostgreSQL's programs and file utilities as the system user, with untranslated messages. */
import { setPriority } from 'node:os';
import { join } from 'node:path';
import { setOutOfMemoryScore } from '../../io/process/oom-score.ts';
import { spawnAs } from '../../io/process/spawn-as-user.ts';
import { ServerError } from './outcome.ts';
import type { Installation } from './types.ts';

export interface ProgramOptions {
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number;
  readonly input?: string | undefined;
  /** Receives the standard error as it arrives. */
  readonly onOutput?: (text: string) => void;
}

export interface ProgramResult {
  readonly isOk: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

type Context = Pick<Installation, 'user' | 'bindir' | 'pgdata'>;

/** Marks the programs that work on a data directory, so that a stop finds them after their parent has died. */
export const toolVariable = 'PAIRBEAT_PGDATA';
const outputLimit = 1024 * 1024;

export function baseEnvironment({ user, bindir }: Context): Record<string, string> {
  return { PATH: `${bindir}:/usr/local/bin:/usr/bin:/bin`, HOME: user.home ?? '/', USER: user.name };
}

/** A real-time policy needs no reset, because the daemon sets it with SCHED_RESET_ON_FORK. */
export function resetPriorities(pid: number | undefined, outOfMemoryScore: number = 0): void {
  if (pid === undefined) return;
  setOutOfMemoryScore(pid, outOfMemoryScore);
  try {
    setPriority(pid, 0);
  } catch {
    // The process has exited, or its priority is already lower and may not be raised.
  }
}

/** Returns only when the program has ended, also after an abort. */
export function runProgram(
  context: Context,
  name: string,
  args: readonly string[],
  options: ProgramOptions = {},
): Promise<ProgramResult> {
  return run(context, join(context.bindir, name), args, options);
}

/** Runs a command of coreutils, for work on files that may take long. Throws if it fails. */
export async function runUtility(
  context: Context,
  name: 'cp' | 'mv' | 'dd' | 'rm' | 'sync' | 'du',
  args: readonly string[],
  signal: AbortSignal,
  input?: string,
): Promise<string> {
  const { isOk, stdout, stderr } = await run(context, name, args, { signal, input });
  signal.throwIfAborted();
  if (isOk) return stdout;
  throw new ServerError(/No space left/.test(stderr) ? 'no-space' : 'system-error', lastLines(stderr));
}

function run(context: Context, file: string, args: readonly string[], options: ProgramOptions): Promise<ProgramResult> {
  const { signal, timeoutMs, onOutput, input } = options;
  return new Promise<ProgramResult>((resolve) => {
    signal?.throwIfAborted();
    const env = { ...baseEnvironment(context), LC_ALL: 'C', [toolVariable]: context.pgdata };
    const { child } = spawnAs(context.user, file, args, {
      cwd: '/',
      env,
      stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'],
    });
    child.stdin?.on('error', () => undefined).end(input);
    resetPriorities(child.pid);
    let [stdout, stderr] = ['', ''];
    const kill = (): void => {
      stderr += `\n${file} did not finish in time.`;
      child.kill('SIGKILL');
    };
    const timer = timeoutMs === undefined ? undefined : setTimeout(kill, timeoutMs);
    const finish = (isOk: boolean): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', kill);
      resolve({ isOk, stdout, stderr });
    };
    signal?.addEventListener('abort', kill);
    child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      stdout = (stdout + text).slice(-outputLimit);
    });
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      stderr = (stderr + text).slice(-outputLimit);
      onOutput?.(text);
    });
    child.on('error', (error) => {
      stderr += error.message;
      finish(false);
    });
    child.on('close', (code) => finish(code === 0));
    // The child of a killed pg_basebackup keeps the pipes open.
    child.on('exit', (code) => code === null && setTimeout(() => finish(false), 200));
  }).catch((error: Error) => ({ isOk: false, stdout: '', stderr: error.message }));
}

/** Shortens a program's output to one line for a message. It prefers the lines that report errors. */
export function lastLines(output: string): string {
  const lines = output.split(/[\r\n]+/).filter((line) => line.trim() !== '');
  const errors = lines.filter((line) => /error:|FATAL|PANIC|could not|invalid value|unrecognized/i.test(line));
  const text = (errors.length > 0 ? errors : lines).slice(-3).join('; ');
  return `${text.replace(/\s+/g, ' ').slice(0, 600).replace(/\.$/, '') || 'no reason was given'}.`;
}

/** Without `--data`, the `sync` of uutils ignores the files, and waits for every file system. */
export const syncFiles = (installation: Installation, paths: readonly string[], signal: AbortSignal): Promise<string> =>
  runUtility(installation, 'sync', ['--data', '--', ...paths], signal);
