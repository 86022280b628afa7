/** Measures how long a process has computed. Unlike the time on the clock, that does not grow on a busy machine. */
import { readFileSync } from 'node:fs';

const msPerTick = 10;

/** Returns the time in user mode, or 0 if the process has ended. */
export function cpuTimeMs(pid: number | undefined): number {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return Number(stat.slice(stat.lastIndexOf(')')).split(' ')[12]) * msPerTick;
  } catch {
    return 0;
  }
}
