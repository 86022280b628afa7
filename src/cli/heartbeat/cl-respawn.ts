/**
 * `cl_respawn`, as in Heartbeat: runs a program in the foreground, and restarts it whenever it exits, unless it exits
 * with the "magic" exit code. The program inherits this command's input and output. After a short run, the restart is
 * delayed by a second, so that a broken program does not keep the machine busy. There is no limit on restarts.
 */

// The program is supervised and signalled, not awaited, so execa is not used.
import { type ChildProcess, spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { readPidFile, writePidFile } from '../../admin/pid-file.ts';
import { describeLine } from '../../messages/catalogue.ts';
import { type OptionTable, optionWarnings, parseOptions, wholeNumberBetween } from '../common/options.ts';
import type { Terminal } from '../common/terminal.ts';

export interface RespawnOptions {
  readonly magicExitCode: number;
  readonly pidFile: string | undefined;
  readonly program: string;
  readonly args: readonly string[];
}

/** The exit codes of Heartbeat's `cl_respawn`. */
const exit = { done: 0, failed: 1, usage: 2 } as const;

const usageText = `usage: cl_respawn [-m CODE] [-i MS] [-w MS] [-p FILE] PROGRAM [ARGUMENT ...]
       cl_respawn -h
Run PROGRAM, and restart it whenever it exits with a code other than CODE.
  -m CODE   the exit code that prevents a restart, 0 to 255 (default: 100)
  -p FILE   write a PID file; fail if its process is still running
  -i, -w    accepted for compatibility; no effect (Pairbeat has no apphbd)
  -h        print this help
SIGTERM, SIGINT and SIGHUP are forwarded to PROGRAM, and end both processes.
Exit codes: 0 PROGRAM exited with CODE or a signal ended it, 1 it could not be
started, 2 wrong usage.\n`;

/** The restart after a run shorter than this is delayed by `pauseMs`. */
const shortRunMs = 30_000;
const pauseMs = 1000;

/** Runs the command. `signals` is the source of the signals that end it, which tests replace. */
export async function runClRespawn(
  argv: readonly string[],
  terminal: Terminal,
  signals: Pick<NodeJS.Process, 'on'> = process,
): Promise<number> {
  const options = readOptions(argv, terminal);
  if (options === 'help') {
    terminal.out(usageText);
    return exit.done;
  }
  if (typeof options === 'string') {
    terminal.error(`cl_respawn: ${options}\n${usageText}`);
    return exit.usage;
  }
  const taken = takePidFile(options.pidFile);
  if (taken !== undefined) {
    terminal.error(`cl_respawn: ${taken}\n`);
    return exit.failed;
  }
  const code = await keepRunning(options, terminal, signals);
  if (options.pidFile !== undefined) rmSync(options.pidFile, { force: true });
  return code;
}

/**
 * The fields that `-i` and `-w` share. With `isShortOnly` only the letter is accepted, and `noEffect` gives a warning.
 * Heartbeat passed both times to apphbd, its daemon that watches applications.
 */
const interval = { isShortOnly: true, value: 'MS', check: wholeNumberBetween(0, 999_999_999), noEffect: true } as const;

const optionTable: OptionTable = [
  { long: 'help', short: 'h', help: 'print the usage' },
  {
    long: 'magic-exit-code',
    short: 'm',
    isShortOnly: true,
    value: 'CODE',
    check: wholeNumberBetween(0, 255),
    help: 'do not restart after this exit code',
  },
  { long: 'pid-file', short: 'p', isShortOnly: true, value: 'FILE', help: 'write the process ID to FILE' },
  { long: 'interval', short: 'i', ...interval, help: "interval of Heartbeat's application heartbeat" },
  { long: 'warntime', short: 'w', ...interval, help: "warning time of Heartbeat's application heartbeat" },
  { long: 'recovery', short: 'rl', isShortOnly: true, help: "for Heartbeat's recovery manager; refused" },
];

/**
 * Returns the options, 'help', or the text of a usage error. Everything from the program's name on belongs to the
 * program.
 */
function readOptions(argv: readonly string[], terminal: Terminal): RespawnOptions | 'help' | string {
  const parsed = parseOptions(argv, optionTable, { stopsAtFirstWord: true });
  if (!parsed.ok) return String(parsed.problem.fields['reason']);
  const options = parsed.value;
  if (options.has('help')) return 'help';
  if (options.has('recovery')) return '-r and -l are not supported: Pairbeat has no recovery manager';
  const [program, ...args] = options.words;
  if (program === undefined) return 'the program to run is missing';
  for (const warning of optionWarnings(optionTable, options)) terminal.error(`cl_respawn: warning: ${warning}\n`);
  return {
    magicExitCode: Number(options.get('magic-exit-code') ?? 100),
    pidFile: options.get('pid-file'),
    program,
    args,
  };
}

/**
 * Writes the PID file in Heartbeat's format, with the number in ten columns. Returns an error message, or undefined on
 * success.
 */
function takePidFile(path: string | undefined): string | undefined {
  if (path === undefined) return undefined;
  const other = readPidFile(path);
  if (other > 1 && other !== process.pid && isRunning(other))
    return `${path} belongs to process ${other}, which is still running`;
  try {
    writePidFile(path, `${String(process.pid).padStart(10)}\n`);
    return undefined;
  } catch (error) {
    const reason = (error as NodeJS.ErrnoException).code ?? String(error);
    return describeLine({ code: 'file-not-writable', fields: { path, error: reason } });
  }
}

/** Signal 0 only tests the process. EPERM means that it exists, but belongs to another user. */
function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function keepRunning(
  { program, args, magicExitCode }: RespawnOptions,
  terminal: Terminal,
  signals: Pick<NodeJS.Process, 'on'>,
): Promise<number> {
  return new Promise((resolve) => {
    let child: ChildProcess | undefined;
    let pause: NodeJS.Timeout | undefined;
    let ending = false;
    const refuse = (error: NodeJS.ErrnoException): void => {
      terminal.error(`cl_respawn: ${program} cannot be started: ${error.code ?? error.message}\n`);
      resolve(exit.failed);
    };
    const start = (): void => {
      const beganMs = performance.now();
      try {
        child = spawn(program, args, { stdio: 'inherit' });
      } catch (error) {
        return refuse(error as NodeJS.ErrnoException);
      }
      // Without a PID the program never started. Otherwise the error is only a signal that could not be sent.
      child.once('error', (error) => {
        if (child?.pid === undefined) refuse(error);
      });
      child.once('exit', (code, signal) => {
        if (ending || code === magicExitCode) return resolve(exit.done);
        terminal.error(
          `cl_respawn: ${program} exited (${signal === null ? `exit code ${code}` : signal}); restarting it\n`,
        );
        pause = setTimeout(start, performance.now() - beganMs < shortRunMs ? pauseMs : 0);
      });
    };
    for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) {
      signals.on(signal, () => {
        ending = true;
        clearTimeout(pause);
        // During the delay before a restart there is no program to signal, so the command ends at once.
        if (child === undefined || child.exitCode !== null || child.signalCode !== null) resolve(exit.done);
        else child.kill(signal);
      });
    }
    start();
  });
}
