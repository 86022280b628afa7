/**
 * Distinguishes a process that hangs from one that is only slow. The daemon uses it to decide when to replace the agent
 * host or the planner. Elapsed time alone proves nothing on an overloaded machine, where a replacement would be slower
 * still. So a process whose answer is overdue is given up only for what the kernel shows: it stays stopped, it sleeps
 * although it has work, it stays blocked in the kernel for a minute or more, or it uses CPU time without answering.
 * Waiting for a CPU never counts.
 *
 * The agent host runs the resource agents, and the planner runs the scheduler in crm mode.
 */
import { type Activity, readActivity, readScheduling } from './scheduling.ts';

export interface HangLimits {
  /** How long the process may be stopped by a signal or a debugger without running in between. */
  readonly stoppedMs: number;
  /** How long it may sleep in total. */
  readonly asleepMs: number;
  /** How much CPU time it may use. */
  readonly cpuMs: number;
}

export interface ProcessSample {
  readonly activity: Activity;
  readonly cpuUs: number;
}

export interface HangWatchOptions {
  readonly sample: () => ProcessSample;
  readonly limits: HangLimits;
  /** Sends the next ping. It is called at each check that finds the previous one answered. */
  readonly ask?: () => void;
  /** Called once for each answer that is overdue by the clock while the process does not hang. */
  readonly slow?: () => void;
  /** Called at most once, with the reason as a clause such as "it is stopped". */
  readonly hangs: (reason: string) => void;
}

export interface HangWatch {
  answered(): void;
  stop(): void;
}

export const hangLimits = (limitMs: number): HangLimits => ({ stoppedMs: limitMs, asleepMs: limitMs, cpuMs: limitMs });

/** A process whose ID is unknown always counts as asleep, so that elapsed time alone decides about it. */
export const samplerOf =
  (pid: number | undefined): HangWatchOptions['sample'] =>
  () =>
    pid === undefined
      ? { activity: 'asleep', cpuUs: 0 }
      : { activity: readActivity(pid), cpuUs: readScheduling(pid)?.cpuUs ?? 0 };

/** The process is sampled this many times per `stoppedMs`. After as many checks without an answer, `slow` is called. */
const checksPerLimit = 4;
/** A slow disk is waited for much longer, because a new process would wait for the same disk. */
const blockedLimitMs = 60_000;

/**
 * Starts watching a process. Without `ask`, an answer is expected from now on. Time is counted in checks, so a stall of
 * this process does not count against the watched one.
 */
export function watchForHang({ sample, limits, ask, slow, hangs }: HangWatchOptions): HangWatch {
  const intervalMs = limits.stoppedMs / checksPerLimit;
  let overdue: Overdue | undefined;
  let isAnswered = ask !== undefined;
  let isWatchEnded = false;

  const check = (): void => {
    if (isAnswered) {
      isAnswered = false;
      return ask?.();
    }
    overdue = withSample(overdue, sample(), intervalMs);
    const reason = hangReason(overdue, limits);
    if (reason === undefined) return overdue.checks === checksPerLimit ? slow?.() : undefined;
    // Timers run before sockets are read, so the answer may have arrived already. The two `setImmediate` calls let the
    // event loop read the sockets first. An answer that is found there clears `overdue`.
    setImmediate(() =>
      setImmediate(() => {
        if (isWatchEnded || overdue === undefined) return;
        stop();
        hangs(reason);
      }),
    );
  };
  const timer = setInterval(check, intervalMs);
  const stop = (): void => {
    isWatchEnded = true;
    clearInterval(timer);
  };
  return {
    answered() {
      isAnswered = true;
      overdue = undefined;
    },
    stop,
  };
}

/** The observations since the last answer. */
interface Overdue {
  readonly checks: number;
  readonly firstCpuUs: number;
  readonly last: ProcessSample;
  readonly asleepMs: number;
  /** How long it has been in its present activity without using any CPU time. */
  readonly unchangedMs: number;
}

function withSample(before: Overdue | undefined, last: ProcessSample, intervalMs: number): Overdue {
  const asleepMs = (before?.asleepMs ?? 0) + (last.activity === 'asleep' ? intervalMs : 0);
  if (before === undefined) return { checks: 1, firstCpuUs: last.cpuUs, last, asleepMs, unchangedMs: intervalMs };
  const isUnchanged = last.cpuUs === before.last.cpuUs && last.activity === before.last.activity;
  const unchangedMs = isUnchanged ? before.unchangedMs + intervalMs : 0;
  return { ...before, checks: before.checks + 1, last, asleepMs, unchangedMs };
}

function hangReason({ firstCpuUs, last, asleepMs, unchangedMs }: Overdue, limits: HangLimits): string | undefined {
  if (last.activity === 'stopped' && unchangedMs >= limits.stoppedMs) return 'it is stopped';
  if (last.activity === 'blocked' && unchangedMs >= Math.max(blockedLimitMs, limits.stoppedMs))
    return 'it is blocked in the kernel';
  if (asleepMs >= limits.asleepMs) return 'it is idle and does not answer';
  return last.cpuUs - firstCpuUs >= limits.cpuMs * 1000 ? 'it is busy and does not answer' : undefined;
}
