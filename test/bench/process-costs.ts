/** Reads the CPU time and the memory of processes from proc(5). The process IDs are those of the lab's outer namespace. */
import { readdirSync, readFileSync } from 'node:fs';

export interface Memory {
  readonly rssMb: number;
  readonly pssMb: number;
  /** The part of PSS that is not shared. The rest is mostly Node.js itself, and shrinks with each other user of it. */
  readonly anonymousMb: number;
}

/** Returns the CPU time of all threads. The clock ticks of /proc/PID/stat would be too coarse for an idle process. */
export function cpuTimeMs(pid: number): number {
  const threads = readdirSync(`/proc/${pid}/task`);
  const timesNs = threads.map((thread) => readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ')[0]);
  return timesNs.reduce((sum, ns) => sum + Number(ns) / 1e6, 0);
}

export function memoryOf(pids: readonly number[]): Memory {
  const texts = pids.map((pid) => readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'));
  const megabytes = (name: string): number => {
    const sizes = texts.map((text) => Number(new RegExp(`^${name}:\\s+(\\d+) kB`, 'm').exec(text)?.[1] ?? 0));
    return Math.round(sizes.reduce((sum, size) => sum + size, 0) / 1024);
  };
  return { rssMb: megabytes('Rss'), pssMb: megabytes('Pss'), anonymousMb: megabytes('Anonymous') };
}
