/**
 * Gives Pairbeat's processes the highest nice priority while they start. With twenty busy programs on the machine, a
 * daemon that was killed would otherwise need a minute to come back, far beyond the deadtime. Real-time priority is not
 * used for this, because two nodes that start on one machine would take all of its CPU time.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { constants, getPriority, setPriority } from 'node:os';
import { setNormalPriority } from './realtime.ts';

/** The environment variable that keeps the original nice value across the daemon's re-exec (`replace-process.ts`). */
const originalNiceVariable = 'PAIRBEAT_NICE';

/**
 * Raises the priority until `restoreNice` is called. Helper threads that are created meanwhile keep it. The `pid` 0
 * means this process.
 */
export function raiseStartPriority(pid = 0): void {
  if (pid === 0) process.env[originalNiceVariable] ??= String(getPriority());
  setNice(pid, constants.priority.PRIORITY_HIGHEST);
}

/** Ensures that child processes get normal priority. It must be called before the first external program is started. */
export function resetPriorityOfChildren(): void {
  // This sets SCHED_RESET_ON_FORK, with which this process keeps its nice value but does not pass it on. If that fails,
  // the process must give up the raised priority itself.
  if (!setNormalPriority('for this process alone').ok) restoreNice();
}

export function restoreNice(pid = 0): void {
  setNice(pid, Number(process.env[originalNiceVariable] ?? 0));
}

function setNice(pid: number, nice: number): void {
  const procEntry = pid === 0 ? 'self' : String(pid);
  try {
    setPriority(pid, nice);
    // Linux first shares the CPU between sessions (autogroup in sched(7)), so the nice value of the session must be set
    // too.
    if (leadsItsSession(procEntry)) writeFileSync(`/proc/${procEntry}/autogroup`, String(nice));
  } catch {
    // This is not permitted, or the kernel has no autogroups. The process then starts at normal priority.
  }
}

/**
 * Compares the session ID with the process ID. Only a leader changes its session's priority, because another process
 * may share the session with a user's shell. A session leader has no unrelated programs in its session, because systemd
 * and the daemon create a new session for each process that they start.
 */
function leadsItsSession(procEntry: string): boolean {
  const stat = readFileSync(`/proc/${procEntry}/stat`, 'latin1');
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[3] === stat.slice(0, stat.indexOf(' '));
}
