/**
 * Identifies, lists and signals processes through /proc. The kernel reuses process IDs, so a process is identified by
 * its ID together with its start time (field 22 of /proc/PID/stat). Code that kills a recorded process later compares
 * both.
 */
import { readdirSync, readFileSync } from 'node:fs';

export interface ProcessIdentity {
  readonly pid: number;
  /** In clock ticks since boot. */
  readonly startTime: number;
}

export interface ProcessRecord extends ProcessIdentity {
  readonly parent: number;
  readonly processGroup: number;
  readonly session: number;
  /** The state letter of proc(5). `Z` is a zombie, which has exited but has not been collected by its parent. */
  readonly state: string;
}

export function processRecord(pid: number): ProcessRecord | undefined {
  try {
    return parseStat(readFileSync(`/proc/${pid}/stat`, 'latin1'));
  } catch {
    return undefined;
  }
}

/** Parses /proc/PID/stat. The command name may itself contain parentheses, so fields are counted from the last one. */
export function parseStat(stat: string): ProcessRecord | undefined {
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const pid = Number.parseInt(stat, 10);
  const [state, parent, processGroup, session] = fields;
  // `fields` begins with field 3, so index 19 is field 22.
  const startTime = Number(fields[19]);
  if (!Number.isInteger(pid) || state === undefined || !Number.isFinite(startTime)) return undefined;
  return {
    pid,
    state,
    parent: Number(parent),
    processGroup: Number(processGroup),
    session: Number(session),
    startTime,
  };
}

/** Returns the real user ID. Unlike its name and its paths, a process cannot choose it. */
export function ownerOfProcess(pid: number): number | undefined {
  try {
    return Number(/\nUid:\t(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]);
  } catch {
    return undefined;
  }
}

export function isStillRunning(identity: ProcessIdentity): boolean {
  const record = processRecord(identity.pid);
  return record !== undefined && record.startTime === identity.startTime && record.state !== 'Z';
}

export function allProcesses(): ProcessRecord[] {
  return readdirSync('/proc')
    .filter((name) => /^[0-9]+$/.test(name))
    .map((name) => processRecord(Number(name)))
    .filter((record) => record !== undefined);
}

/**
 * Sends a signal to a process, or to a process group if `target` is negative. Returns false if that failed, usually
 * because the target is gone. The signal 0 only tests whether the target can be signalled.
 */
export function signal(target: number, name: NodeJS.Signals | 0): boolean {
  try {
    process.kill(target, name);
    return true;
  } catch {
    return false;
  }
}
