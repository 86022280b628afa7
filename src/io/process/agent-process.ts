/**
 * Runs one invocation of a resource agent, fence agent or hook: in its own session and process group, without a
 * terminal, with bounded output and a timeout. At the timeout the whole group gets SIGTERM, and SIGKILL two seconds
 * later. Nothing is killed after a normal exit.
 *
 * A service that the agent started may inherit its pipes. That does not delay the result, and the pipes are still read
 * afterwards, so that the service is not killed by SIGPIPE.
 *
 * This file uses `node:child_process` and not execa, because it manages the process group itself, and because the
 * guardian must be able to stop resources without loading a library.
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { secretsInRecipient, secretsInSettings, secretsInValue } from '../../core/base/secret.ts';
import type { User } from '../system/users.ts';
import { afterIterations } from './after-iterations.ts';
import { allProcesses, signal } from './process-identity.ts';
import { collectOutput, type ProcessOutput } from './process-output.ts';
import { type Launch, launchOptions } from './script-launch.ts';
import { spawnAs } from './spawn-as-user.ts';

export interface AgentCommand extends Launch {
  readonly environment: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  /** Absent for the user of this process. */
  readonly user?: User;
  /** Text for standard input, which is closed afterwards. Without it, standard input is /dev/null. */
  readonly input?: string;
  /** The time between SIGTERM and SIGKILL. */
  readonly killAfterMs?: number;
  /** Called immediately with the process ID, which is also the ID of the process group. */
  started(pid: number): void;
}

interface Output {
  readonly output: string;
  readonly errorOutput: string;
  /** The secrets that the program was given, if any. The output is unmasked, because a script's status is read from it. */
  readonly secrets?: readonly string[];
}

export type ProcessResult =
  | ({ readonly kind: 'exited'; readonly exitCode: number } & Output)
  | ({ readonly kind: 'signalled'; readonly signal: string } & Output)
  | ({ readonly kind: 'timeout' } & Output)
  /**
   * The program never ran, for example for lack of memory or of its interpreter. `isTransient`: a retry may succeed.
   */
  | { readonly kind: 'not-started'; readonly reason: string; readonly isTransient: boolean };

export interface AgentProcess {
  readonly ended: Promise<ProcessResult>;
  /** Kills the process group now. `ended` then resolves with `timeout`. */
  kill(): void;
}

const defaultKillAfterMs = 2000;
/** The poll for the end of a process group reads every process of the machine, so its interval doubles each time. */
const firstPollMs = 10;
const longestPollMs = 320;
/** How long to wait after SIGKILL. A process in uninterruptible sleep survives it, and must not delay the result. */
const afterKillMs = 500;
/**
 * After this many iterations of the event loop without new output, the pipes of an exited process count as fully read.
 */
const quietIterations = 2;
/** The limit on those iterations, in case a started service keeps writing. */
const maximumIterations = 64;

export function runAgentProcess(command: AgentCommand): AgentProcess {
  let child: ChildProcess;
  try {
    const stdio: ['ignore' | 'pipe', 'pipe', 'pipe'] = [
      command.input === undefined ? 'ignore' : 'pipe',
      'pipe',
      'pipe',
    ];
    const { file, args, user } = command;
    const options = { cwd: '/', detached: true, ...launchOptions(command, command.environment, stdio) };
    child = user === undefined ? spawn(file, args, options) : spawnAs(user, file, args, options).child;
  } catch (error) {
    return { ended: Promise.resolve(notStarted(error)), kill: () => undefined };
  }
  const output = collectOutput(child);
  const pid = child.pid;
  if (pid === undefined) {
    const ended = new Promise<ProcessResult>((resolve) => child.once('error', (error) => resolve(notStarted(error))));
    return { ended, kill: () => undefined };
  }
  command.started(pid);
  // An `error` event without a listener would crash this process. The exit or the timeout decides the result.
  child.on('error', () => undefined);
  writeInput(child, command.input);
  return supervise(child, pid, output, command);
}

/** Writes the input. A write error is ignored, because only the exit status decides the result. */
function writeInput(child: ChildProcess, input: string | undefined): void {
  child.stdin?.on('error', () => undefined);
  if (input !== undefined) child.stdin?.end(input);
}

function supervise(child: ChildProcess, pid: number, output: ProcessOutput, command: AgentCommand): AgentProcess {
  let ending = false;
  let resolveEnd: (end: ProcessResult) => void = () => undefined;
  const ended = new Promise<ProcessResult>((resolve) => {
    resolveEnd = resolve;
  });
  const endGroup = (first: 'SIGTERM' | 'SIGKILL'): void => {
    if (ending) return;
    ending = true;
    clearTimeout(timer);
    const killAfterMs = first === 'SIGKILL' ? 0 : (command.killAfterMs ?? defaultKillAfterMs);
    endProcessGroup(pid, killAfterMs, () => resolveEnd({ kind: 'timeout', ...outputTexts(output, command) }));
  };
  const expire = (): void => {
    if (child.exitCode === null && child.signalCode === null) endGroup('SIGTERM');
  };
  // After a stall of this process, the timer fires before the exit of a child that finished in time is noticed. So
  // pending events are handled first.
  const timer = setTimeout(() => afterIterations(quietIterations, expire), command.timeoutMs);
  child.once('exit', (exitCode, signalName) => {
    clearTimeout(timer);
    if (ending) return;
    // Reading is throttled while the process runs. This lifts the throttle for what is left in the pipes.
    output.readRemainder();
    afterOutputRead(output, () => resolveEnd(exitResult(exitCode, signalName, outputTexts(output, command))));
  });
  return { ended, kill: () => endGroup('SIGKILL') };
}

/** Terminates a process group. Calls `done` when none of its processes runs any more, or shortly after SIGKILL. */
function endProcessGroup(pid: number, killAfterMs: number, done: () => void): void {
  // A negative ID addresses the whole process group. `signal` returns false if that fails, usually because it is gone.
  signal(-pid, killAfterMs === 0 ? 'SIGKILL' : 'SIGTERM');
  const beganAt = performance.now();
  let killed = killAfterMs === 0;
  const poll = (pauseMs: number): void => {
    const waitedMs = performance.now() - beganAt;
    if (!killed && waitedMs >= killAfterMs) killed = signal(-pid, 'SIGKILL');
    if (!groupRuns(pid) || waitedMs >= killAfterMs + afterKillMs) {
      done();
      return;
    }
    const untilKillMs = killed ? pauseMs : Math.max(1, killAfterMs - waitedMs);
    setTimeout(() => poll(Math.min(longestPollMs, pauseMs * 2)), Math.min(pauseMs, untilKillMs));
  };
  setTimeout(() => poll(firstPollMs), firstPollMs);
}

/** Returns whether the group has a process that is not a zombie. In a container, zombies may never be reaped. */
function groupRuns(group: number): boolean {
  // Signal 0 only tests whether the group exists, which is cheaper than reading the process table.
  if (!signal(-group, 0)) return false;
  return allProcesses().some((process) => process.processGroup === group && process.state !== 'Z');
}

/**
 * Calls `done` once the output of an exited process has been read, which takes a few iterations of the event loop.
 * Waiting for the pipes to close would mean waiting for every service that inherited them.
 */
function afterOutputRead(output: ProcessOutput, done: () => void): void {
  let seen = output.bytesSeen();
  let quiet = 0;
  let iterations = 0;
  const poll = (): void => {
    iterations += 1;
    quiet = output.bytesSeen() === seen ? quiet + 1 : 0;
    seen = output.bytesSeen();
    if (output.closed() || quiet >= quietIterations || iterations >= maximumIterations) done();
    else setImmediate(poll);
  };
  if (output.closed()) done();
  else setImmediate(poll);
}

function exitResult(exitCode: number | null, signalName: string | null, output: Output): ProcessResult {
  if (exitCode !== null) return { kind: 'exited', exitCode, ...output };
  return { kind: 'signalled', signal: signalName ?? 'unknown signal', ...output };
}

function outputTexts(output: ProcessOutput, { environment, args }: AgentCommand): Output {
  const texts = { output: output.stdout(), errorOutput: output.stderr() };
  if (texts.output === '' && texts.errorOutput === '') return texts;
  const secrets = [
    ...secretsInSettings(environment),
    ...secretsInRecipient(environment['CRM_alert_recipient'] ?? ''),
    ...args.flatMap((argument) => secretsInValue('', argument)),
  ];
  return secrets.length === 0 ? texts : { ...texts, secrets };
}

/** Errors that may go away: the machine has run out of a resource, or the file is being written. */
const transientErrorCodes: ReadonlySet<string> = new Set(['EAGAIN', 'EMFILE', 'ENFILE', 'ENOMEM', 'ETXTBSY']);

function notStarted(error: unknown): ProcessResult {
  const { code = '', message = String(error) } = error as NodeJS.ErrnoException;
  return { kind: 'not-started', reason: message, isTransient: transientErrorCodes.has(code) };
}
