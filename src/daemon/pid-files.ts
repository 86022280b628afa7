/**
 * Writes the daemon's pid files, and finds the running daemon from them. `heartbeat -s` and `heartbeat -k` use this
 * instead of the control sockets, because they must also work when the daemon hangs. A pid file counts only if its
 * process exists and is a heartbeat daemon.
 *
 * The file also determines the node name that `heartbeat -s` prints beside the pid.
 */
import { readFileSync, rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { fileProblem } from '../io/files/file-operations.ts';
import { readPlainFile, replacePlainFile } from '../io/files/plain-file.ts';
import type { Log } from '../ports/log.ts';

const smallBytes = 4096;

/**
 * `startTicks` is the start time of the process, in clock ticks since the boot. `stopped` means that no pid file names
 * a process.
 */
export type DaemonProcess =
  | { readonly state: 'running'; readonly pid: number; readonly startTicks: string }
  /** A pid file exists, but its daemon does not. */
  | { readonly state: 'dead' }
  | { readonly state: 'stopped' };

/**
 * Returns the daemon's own pid file, and the one where Heartbeat kept it and scripts expect it (`/run/heartbeat.pid`).
 */
export function pidFilesOf(runDir: string): readonly string[] {
  return [join(runDir, 'heartbeat.pid'), `${runDir.replace(/\/+$/, '')}.pid`];
}

/** Writes the pid files. A failure is only logged, because commands can still find the daemon by its sockets. */
export function writePidFiles(files: readonly string[], log: Log): void {
  for (const file of files) {
    try {
      replacePlainFile(file, `${process.pid}\n`, 0o644);
    } catch (error) {
      log.write('error', fileProblem(error, file));
    }
  }
}

export function removePidFiles(files: readonly string[]): void {
  for (const file of files) rmSync(file, { force: true });
}

export function findDaemon(runDir: string): DaemonProcess {
  let found: DaemonProcess = { state: 'stopped' };
  for (const path of pidFilesOf(runDir)) {
    const pid = readPid(path);
    if (pid === undefined) continue;
    const startTicks = startTicksOf(pid);
    if (startTicks !== undefined && isHeartbeat(pid)) return { state: 'running', pid, startTicks };
    found = { state: 'dead' };
  }
  return found;
}

/** Returns true if the same process still runs. The start time detects a reused pid. */
export function isStillRunning(daemon: { readonly pid: number; readonly startTicks: string }): boolean {
  return startTicksOf(daemon.pid) === daemon.startTicks;
}

/**
 * Returns this node's name in lower case: the first line of the file nodeinfo if there is one, and otherwise the host
 * name.
 */
export function nodeNameIn(haDir: string): string {
  try {
    const first = readPlainFile(join(haDir, 'nodeinfo'), smallBytes)?.toString().split('\n')[0]?.trim();
    if (first) return first.toLowerCase();
  } catch {
    // Most nodes have no such file.
  }
  return hostname().toLowerCase();
}

function readPid(path: string): number | undefined {
  try {
    const pid = Number.parseInt(readPlainFile(path, smallBytes)?.toString() ?? '', 10);
    // The pid may be sent a signal. Pid 1 is init, and kill(2) takes lower numbers to mean many processes.
    return Number.isSafeInteger(pid) && pid > 1 ? pid : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the start time of a process (field 22 of /proc/PID/stat), or undefined if it has ended or is a zombie. */
function startTicksOf(pid: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    // The command name may contain spaces and parentheses, so the fields are counted from its end.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    // `fields` begins with field 3, the process state, so field 22 has the index 19.
    return fields[0] === 'Z' ? undefined : fields[19];
  } catch {
    return undefined;
  }
}

function isHeartbeat(pid: number): boolean {
  try {
    const words = readFileSync(`/proc/${pid}/cmdline`, 'latin1').split('\0');
    return words.some((word) => /(?:^|\/)heartbeat(?:\.js|\.ts)?$/.test(word));
  } catch {
    return false;
  }
}
