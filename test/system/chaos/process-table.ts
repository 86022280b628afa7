/** Reads the state and the parent of a process from /proc. */
import { readFileSync } from 'node:fs';

/** Returns the fields of /proc/PID/stat after the name: state, parent, and so on. The twentieth is the start time. */
export function statOf(pid: number): string[] | undefined {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'latin1');
    return text.slice(text.lastIndexOf(')') + 2).split(' ');
  } catch {
    return undefined;
  }
}

/** Returns the parent, except for children of the lab itself. */
export function parentOf(pid: number): number[] {
  const parent = Number(statOf(pid)?.[1] ?? 0);
  return parent > 1 ? [parent] : [];
}

export function nameOf(pid: number): string | undefined {
  try {
    return readFileSync(`/proc/${pid}/comm`, 'latin1').trim();
  } catch {
    return undefined;
  }
}

export function childrenOf(pid: number): number[] {
  try {
    return readFileSync(`/proc/${pid}/task/${pid}/children`, 'latin1').trim().split(' ').filter(Boolean).map(Number);
  } catch {
    return [];
  }
}
