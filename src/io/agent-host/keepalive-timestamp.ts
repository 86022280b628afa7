/**
 * The time of the last keepalive, in memory that the daemon and the agent host share (a memfd). The daemon writes it at
 * every keepalive, and the guardian reads it when its deadline comes, so a keepalive does not have to wake the host.
 *
 * The host creates a new timestamp for each daemon that connects. If a replaced daemon wakes up and writes to its own,
 * that has no effect.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs. The deadline is the last keepalive plus the deadtime, minus a margin.
 */
import { closeSync, fstatSync, openSync, readSync, writeSync } from 'node:fs';
import type { Microseconds } from '../../core/base/types.ts';
import { libc } from '../system/libc.ts';

/**
 * Where the daemon finds the timestamp. The inode identifies the file, because the host may reuse the descriptor number
 * after closing it.
 */
export interface TimestampLocation {
  readonly path: string;
  readonly inode: number;
}

export interface KeepaliveTimestamp {
  readonly location: TimestampLocation;
  /** Returns undefined if nothing has been written yet, or if a write is in progress. */
  read(): Microseconds | undefined;
  close(): void;
}

export interface TimestampWriter {
  /** Returns false if the write failed. The keepalive must then be reported by a message. */
  write(sentUs: Microseconds): boolean;
  close(): void;
}

/** The system call number of memfd_create(2) for each architecture. */
const memfdCreateNumbers: Readonly<Record<string, number>> = { x64: 319, arm64: 279 };
const MFD_CLOEXEC = 1;
/** The value is stored twice. If the two copies differ, the reader has seen half of a write. */
const timestampBytes = 16;

/** Creates the timestamp in the agent host. Returns undefined if memfd_create(2) is not available. */
export function createKeepaliveTimestamp(): KeepaliveTimestamp | undefined {
  const fd = anonymousFile();
  if (fd === undefined) return undefined;
  const copies = new Float64Array(2);
  return {
    location: { path: `/proc/${process.pid}/fd/${fd}`, inode: fstatSync(fd).ino },
    read() {
      if (readSync(fd, copies, 0, timestampBytes, 0) !== timestampBytes || copies[0] !== copies[1]) return undefined;
      return copies[0];
    },
    close: () => closeSync(fd),
  };
}

function anonymousFile(): number | undefined {
  const system = libc();
  const number = memfdCreateNumbers[process.arch];
  if (system === undefined || number === undefined) return undefined;
  // The name is only a label in /proc. `syscall` takes three arguments after the number, so the last is a filler.
  const name = new TextEncoder().encode('pairbeat-keepalive\0');
  const fd = Number(system.syscall(number, system.addressOf(name), BigInt(MFD_CLOEXEC), 0n));
  return fd < 0 ? undefined : fd;
}

/**
 * Opens the timestamp in the daemon. Returns undefined if it cannot be reached, for example from another PID namespace.
 */
export function openKeepaliveTimestamp({ path, inode }: TimestampLocation): TimestampWriter | undefined {
  // The path comes from a message and is opened for writing, so only the form that the host produces is accepted.
  if (!/^\/proc\/\d+\/fd\/\d+$/.test(path)) return undefined;
  let fd: number;
  try {
    fd = openSync(path, 'r+');
  } catch {
    return undefined;
  }
  if (fstatSync(fd).ino !== inode) {
    closeSync(fd);
    return undefined;
  }
  const copies = new Float64Array(2);
  return {
    write(sentUs) {
      copies.fill(sentUs);
      try {
        return writeSync(fd, copies, 0, timestampBytes, 0) === timestampBytes;
      } catch {
        return false;
      }
    },
    close: () => closeSync(fd),
  };
}
