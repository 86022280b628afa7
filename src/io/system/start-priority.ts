/**
 * Processes of ours start before ordinary programs. Where twenty of those want the processor, a daemon that was killed would come back
 * after a minute, long after the deadtime. Not at real-time priority: two nodes that start on one machine would use it up (docs/internals/architecture.md).
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { constants, getPriority, setPriority } from 'node:os';
import { setNormalPriority } from './realtime.ts';

/** What the administrator gave this process, over the execve(2) that gives it its flags. */
const originalNiceVariable = 'PAIRBEAT_NICE';

/** Until `restoreNice`; helper threads that are created meanwhile stay there. `pid` 0 is this process. */
export function raiseStartPriority(pid = 0): void {
  if (pid === 0) process.env[originalNiceVariable] ??= String(getPriority());
  setNice(pid, constants.priority.PRIORITY_HIGHEST);
}

/** Before the first program that is not ours is started: it gets ordinary priority. */
export function resetPriorityOfChildren(): void {
  if (!setNormalPriority('for this process alone').ok) restoreNice();
}

export function restoreNice(pid = 0): void {
  setNice(pid, Number(process.env[originalNiceVariable] ?? 0));
}

function setNice(pid: number, nice: number): void {
  const process = pid === 0 ? 'self' : String(pid);
  try {
    setPriority(pid, nice);
    // Linux shares the processor among sessions first (sched(7), autogroup): within one nobody goes before those of others.
    if (leadsItsSession(process)) writeFileSync(`/proc/${process}/autogroup`, String(nice));
  } catch {
    // Not allowed here, or this kernel has no such groups: then it starts as others do.
  }
}

/** Then nobody else's programs are in it: a service manager and the daemon itself begin one for what they start. */
function leadsItsSession(process: string): boolean {
  const stat = readFileSync(`/proc/${process}/stat`, 'latin1');
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[3] === stat.slice(0, stat.indexOf(' '));
}
