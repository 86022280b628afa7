/**
 * Takes real-time priority away from the daemon or the agent host if it stays busy, because such a process starves
 * every ordinary program on the machine. The priority is given back after a quiet period.
 *
 * Each of the two processes runs a guard over both. So a process whose event loop never reaches its timers is still
 * caught by the other's guard. The guards exchange no messages: both read the priority from the kernel.
 *
 * The agent host is the separate process that runs resource agents.
 */
import { setNormalPriority, setRealtime } from './realtime.ts';
import { readScheduling, type Scheduling } from './scheduling.ts';
import { restoreNice } from './start-priority.ts';

export type GuardedProcess = 'daemon' | 'agent host';

export interface Scheduler {
  read(pid: number): Scheduling | undefined;
  /** Both return false if the kernel refuses. */
  drop(pid: number): boolean;
  restore(pid: number, priority: number): boolean;
}

export interface RealtimeGuardOptions {
  readonly nowUs: () => number;
  readonly pids: () => Readonly<Record<GuardedProcess, number | undefined>>;
  /** This guard has dropped the process to normal priority. */
  readonly dropped: (name: GuardedProcess) => void;
  /** Only the guard that has this callback gives real-time priority back. */
  readonly restored?: (name: GuardedProcess) => void;
  readonly scheduler?: Scheduler;
}

export interface RealtimeGuard {
  /** Returns the time in milliseconds after which it must be called again. */
  check(): number;
  /** The processes that have lost real-time priority, through either guard. */
  suspended(): readonly GuardedProcess[];
}

const checkIntervalMs = 1000;
/**
 * The interval while both processes are idle. An idle process needs at least 5 s to count as busy, so the longer
 * interval does not delay the drop of one that enters an endless loop.
 */
const idleCheckIntervalMs = 4000;
/** A process is idle if it was runnable for less than this during the whole window. */
const idleRunnableUs = 200_000;
/** A process is busy if it uses this share of one CPU over the window. */
const busyShare = 0.5;
const windowUs = 10_000_000;
/** A process is quiet while it runs for less than this share of the window... */
const quietShare = 0.25;
/**
 * ...and is runnable for less than this one. On a loaded machine a busy process gets little CPU time, but it hardly
 * ever sleeps.
 */
const quietRunnableShare = 0.8;
/** How long it must be quiet to get its priority back. The time doubles with each further drop. */
const firstQuietUs = 60_000_000;
const longestQuietUs = 3_600_000_000;

const kernel: Scheduler = {
  read: readScheduling,
  drop(pid) {
    // 'for this process alone' keeps new child processes from inheriting a negative nice value.
    if (!setNormalPriority('for this process alone', pid).ok) return false;
    // The process still has the nice value of its start, -20. This sets it back to the value with which the daemon was
    // launched.
    restoreNice(pid);
    return true;
  },
  restore: (pid, priority) => setRealtime(priority, pid).ok,
};

interface Sample extends Scheduling {
  readonly atUs: number;
}

interface Watched {
  readonly pid: number;
  /** Oldest first. They cover the window, and all were taken at the present priority. */
  samples: Sample[];
  drops: number;
  /** Set while the process has lost its real-time `priority`. */
  suspension: { readonly priority: number; quietSinceUs: number } | undefined;
}

export function createRealtimeGuard(options: RealtimeGuardOptions): RealtimeGuard {
  const { scheduler = kernel } = options;
  const watched = new Map<GuardedProcess, Watched>();

  const checkProcess = (name: GuardedProcess, process: Watched, now: Sample): void => {
    // A change since the last sample was made by the other guard, or from outside. It is recorded like one of our own.
    const before = process.samples.at(-1)?.realtimePriority;
    if (before !== undefined && now.realtimePriority === undefined) suspend(process, before, now.atUs);
    if (before === undefined && now.realtimePriority !== undefined) resume(process);
    const { samples, suspension } = process;
    samples.push(now);
    while (samples[1] !== undefined && now.atUs - samples[1].atUs >= windowUs) samples.shift();
    const [oldest = now] = samples;
    // A history shorter than the window counts as a full window, so that a brief burst does not look like a busy
    // process.
    const spanUs = Math.max(windowUs, now.atUs - oldest.atUs);
    const cpuUs = now.cpuUs - oldest.cpuUs;
    // `waitUs` is the total time for which the process was ready to run but had to wait for a CPU.
    const runnableUs = cpuUs + now.waitUs - oldest.waitUs;
    const [isRunningOften, isRarelyAsleep] = [cpuUs >= quietShare * spanUs, runnableUs >= quietRunnableShare * spanUs];
    if (now.realtimePriority !== undefined) {
      // Two busy real-time processes on one CPU get less than half of it each, and starve the machine together.
      const isBusy = cpuUs >= busyShare * spanUs || (isRunningOften && isRarelyAsleep);
      if (!isBusy || !scheduler.drop(process.pid)) return;
      suspend(process, now.realtimePriority, now.atUs);
      options.dropped(name);
    } else if (suspension !== undefined && options.restored !== undefined) {
      if (isRunningOften || isRarelyAsleep) suspension.quietSinceUs = now.atUs;
      const neededUs = Math.min(longestQuietUs, firstQuietUs * 2 ** (process.drops - 1));
      if (now.atUs - suspension.quietSinceUs < neededUs || !scheduler.restore(process.pid, suspension.priority)) return;
      resume(process);
      options.restored(name);
    }
  };

  return {
    check() {
      const pids = options.pids();
      for (const name of ['daemon', 'agent host'] as const) {
        const pid = pids[name];
        const scheduling = pid === undefined ? undefined : scheduler.read(pid);
        if (scheduling === undefined || watched.get(name)?.pid !== pid) watched.delete(name);
        if (pid === undefined || scheduling === undefined) continue;
        const process = watched.get(name) ?? { pid, samples: [], drops: 0, suspension: undefined };
        watched.set(name, process);
        checkProcess(name, process, { ...scheduling, atUs: options.nowUs() });
      }
      if (![...watched.values()].every(isIdle)) return checkIntervalMs;
      // Samples that are far apart would lengthen the window, and so raise the limit. They hold next to no CPU time.
      for (const process of watched.values()) process.samples = process.samples.slice(-1);
      return idleCheckIntervalMs;
    },
    suspended: () => [...watched].flatMap(([name, { suspension }]) => (suspension === undefined ? [] : [name])),
  };
}

/** Calls `check` now, and then whenever it asks for it. Returns the function that ends this. */
export function repeatChecks(check: RealtimeGuard['check']): () => void {
  let timer: NodeJS.Timeout;
  const run = (): void => {
    timer = setTimeout(run, check()).unref();
  };
  run();
  return () => clearTimeout(timer);
}

function isIdle({ samples, suspension }: Watched): boolean {
  const [oldest, newest] = [samples[0], samples.at(-1)];
  if (suspension !== undefined || oldest === undefined || newest === undefined || oldest === newest) return false;
  return newest.cpuUs - oldest.cpuUs + newest.waitUs - oldest.waitUs < idleRunnableUs;
}

function suspend(process: Watched, priority: number, nowUs: number): void {
  process.samples = [];
  process.drops += 1;
  process.suspension = { priority, quietSinceUs: nowUs };
}

function resume(process: Watched): void {
  process.samples = [];
  process.suspension = undefined;
}
