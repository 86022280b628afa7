/**
 * Reads from proc(5) how the kernel schedules a process: whether it can run, how much CPU time it has had, and its
 * real-time priority. `hang-watch.ts` uses this to tell a hung process from a slow one, and `realtime-guard.ts` to find
 * one that stays busy.
 */
import { readdirSync, readFileSync } from 'node:fs';

export interface Scheduling {
  /** CPU time of the main thread. */
  readonly cpuUs: number;
  /** Time that the main thread has waited for a CPU; 0 where the kernel does not count it. */
  readonly waitUs: number;
  /** Absent at normal priority. */
  readonly realtimePriority?: number;
}

/**
 * `runnable`: it runs or waits for a CPU. `blocked`: it waits uninterruptibly, usually for a disk. `asleep`: it waits
 * for an event.
 */
export type Activity = 'runnable' | 'blocked' | 'stopped' | 'asleep';

/** Indexes into the fields of /proc/PID/stat that follow the command name. */
const field = { state: 0, flags: 6, userTicks: 11, systemTicks: 12, realtimePriority: 37 } as const;
const usPerTick = 10_000;
/** PF_FORKNOEXEC: the process has been forked and has not called execve(2) yet. */
const forkedOnly = 0x40;
/** PF_IO_WORKER: the kernel runs this thread for io_uring. */
const ioWorker = 0x10;

/** Returns undefined if the process does not exist or is not visible. */
export function readScheduling(pid: number): Scheduling | undefined {
  const thread = `/proc/${pid}/task/${pid}`;
  const stat = statFields(thread);
  if (stat.length === 0) return undefined;
  const [cpuNs = 0, waitNs = 0] = read(`${thread}/schedstat`).split(' ').map(Number);
  const ticks = Number(stat[field.userTicks]) + Number(stat[field.systemTicks]);
  const realtimePriority = Number(stat[field.realtimePriority]);
  return {
    // A kernel without scheduler statistics has only the coarser count of clock ticks.
    cpuUs: cpuNs > 0 ? cpuNs / 1000 : ticks * usPerTick,
    waitUs: waitNs / 1000,
    ...(realtimePriority > 0 ? { realtimePriority } : {}),
  };
}

/**
 * A sleeping main thread may be waiting for one of its other threads, or for a child to reach execve(2), which on a
 * busy machine takes long. Their states therefore count too. A process that cannot be read counts as asleep.
 */
export function readActivity(pid: number): Activity {
  const own = statFields(`/proc/${pid}`)[field.state];
  // `T` is stopped by a signal, and `t` by a debugger. Below, `R` is runnable and `D` an uninterruptible wait.
  if (own === 'T' || own === 't') return 'stopped';
  const threads = listThreads(pid).map((thread) => statFields(`/proc/${pid}/task/${thread}`));
  const forks = read(`/proc/${pid}/task/${pid}/children`)
    .split(' ')
    .flatMap((child) => (child.trim() === '' ? [] : [statFields(`/proc/${child}`)]))
    .filter((stat) => (Number(stat[field.flags]) & forkedOnly) !== 0);
  const states = [own, ...[...threads, ...forks].map((stat) => stat[field.state])];
  if (states.includes('R')) return 'runnable';
  return states.includes('D') ? 'blocked' : 'asleep';
}

/** Returns the IDs of the threads beside the main thread. It omits those of io_uring, which poll without sleeping. */
export function helperThreads(pid: number): readonly number[] {
  // In the /proc of another PID namespace, the same IDs belong to other processes.
  if (Number.parseInt(read('/proc/self/stat'), 10) !== process.pid) return [];
  const flagsOf = (thread: number): number => Number(statFields(`/proc/${pid}/task/${thread}`)[field.flags]);
  return listThreads(pid)
    .map(Number)
    .filter((thread) => thread !== pid && (flagsOf(thread) & ioWorker) === 0);
}

function listThreads(pid: number): readonly string[] {
  try {
    return readdirSync(`/proc/${pid}/task`);
  } catch {
    return [];
  }
}

/** The command name may contain spaces and parentheses, so fields are counted from its end. */
function statFields(directory: string): readonly string[] {
  const stat = read(`${directory}/stat`);
  return stat === '' ? [] : stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

function read(path: string): string {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
}
