/**
 * Does in a container what systemd does on a host: restarts a daemon that crashes or hangs, runs the web server, passes
 * signals on, and reaps orphans.
 */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { Problem } from '../core/base/result.ts';
import { libc } from '../io/system/libc.ts';
import { lsb } from '../protocol/exit-codes.ts';

/** A script for Node.js with its arguments, and the user who runs it. */
export interface Program extends Pick<SpawnOptions, 'uid' | 'gid'> {
  readonly args: readonly string[];
}

export interface Supervision {
  readonly daemon: Program;
  readonly web: Program | undefined;
  readonly stopped: AbortSignal;
  daemonAnswers(): Promise<boolean>;
  warn(problem: Problem): void;
}

/** A restart fixes neither the configuration nor the privileges. */
const finalExitCodes: readonly number[] = [lsb.ok, lsb.insufficientPrivilege, lsb.notConfigured];
const crashLimit = { count: 5, withinMs: 25_000 } as const;
const hangLimit = { questions: 6, everyMs: 10_000 } as const;
const daemonRestartMs = 100;
const webRestartMs = 10_000;
const WNOHANG = 1;

export class Supervisor {
  readonly #plan: Supervision;
  readonly #running = new Map<Program, ChildProcess>();

  constructor(plan: Supervision) {
    this.#plan = plan;
  }

  /** Resolves with the container's exit code when the daemon has ended for good. */
  async run(): Promise<number> {
    const { web, stopped } = this.#plan;
    const ended = new AbortController();
    stopped.addEventListener('abort', () => this.signalDaemon('SIGTERM'));
    if (web !== undefined) void this.#runWeb(web, ended.signal);
    void this.#watchDaemon(ended.signal);
    const code = await this.#runDaemon();
    ended.abort();
    for (const child of this.#running.values()) child.kill();
    return code;
  }

  signalDaemon(signal: NodeJS.Signals): void {
    this.#running.get(this.#plan.daemon)?.kill(signal);
  }

  /** Node.js must reap its own children, or it would never report their end. So no call waits for just any child. */
  reapOrphans(): void {
    const own = new Set([...this.#running.values()].map(({ pid }) => pid));
    for (const pid of readdirSync('/proc').map(Number))
      if (pid > 1 && !own.has(pid)) libc()?.waitpid(pid, null, WNOHANG);
  }

  async #runDaemon(): Promise<number> {
    const { daemon, stopped, warn } = this.#plan;
    let crashesMs: number[] = [];
    while (!stopped.aborted) {
      const end = await this.#runOnce(daemon);
      if (typeof end === 'number' && (stopped.aborted || finalExitCodes.includes(end))) return end;
      // A daemon that is still loading has no handler for the signal yet.
      if (stopped.aborted) return end === 'SIGTERM' ? lsb.ok : lsb.error;
      const nowMs = performance.now();
      crashesMs = [...crashesMs.filter((atMs) => nowMs - atMs < crashLimit.withinMs), nowMs];
      if (crashesMs.length >= crashLimit.count) return lsb.error;
      warn(endOf('The daemon', end));
      await pause(daemonRestartMs);
    }
    return lsb.ok;
  }

  async #runWeb(web: Program, ended: AbortSignal): Promise<void> {
    while (!ended.aborted) {
      const end = await this.#runOnce(web);
      if (!ended.aborted) this.#plan.warn(endOf('The web server', end));
      await pause(webRestartMs, undefined, { ref: false });
    }
  }

  /** It counts questions instead of time, so that a pause of the whole container is no hang. */
  async #watchDaemon(ended: AbortSignal): Promise<void> {
    const { daemonAnswers, stopped, warn } = this.#plan;
    for (let unanswered = 0; !ended.aborted && !stopped.aborted;) {
      if (unanswered === hangLimit.questions) {
        warn({ code: 'container-daemon-hangs', fields: {} });
        this.signalDaemon('SIGKILL');
        unanswered = 0;
      }
      const [answers] = await Promise.all([daemonAnswers(), pause(hangLimit.everyMs, undefined, { ref: false })]);
      unanswered = answers ? 0 : unanswered + 1;
    }
  }

  /** Resolves with the exit code, or with the signal or error that has ended the program. */
  async #runOnce(program: Program): Promise<number | string> {
    const { args, ...user } = program;
    const end = await new Promise<number | string>((resolve, reject) => {
      // In its own session, a child does not get the terminal's Ctrl-C in addition to our signal.
      const child = spawn(process.execPath, args, { ...user, detached: true, stdio: ['ignore', 'inherit', 'inherit'] });
      this.#running.set(program, child);
      child.on('error', reject).on('exit', (code, signal) => resolve(code ?? String(signal)));
    }).catch((error: Error) => error.message);
    this.#running.delete(program);
    return end;
  }
}

const endOf = (program: string, end: number | string): Problem => ({
  code: 'container-program-ended',
  fields: { program, end: typeof end === 'number' ? `exit code ${end}` : end },
});
