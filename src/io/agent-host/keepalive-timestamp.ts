/**
 * When the last keepalive left, in memory that the daemon and its host share: the daemon writes it with each one, and the
 * guardian reads it when its deadline comes. So a keepalive does not wake the host. Each session has a word of its own: a
 * daemon that another one has taken the place of may wake up and write, and nobody reads it.
 */
import { closeSync, fstatSync, openSync, readSync, writeSync } from 'node:fs';
import type { Microseconds } from '../../core/base/types.ts';
import { libc } from '../system/libc.ts';

/** Where the daemon finds it, and what it must find there: once closed, the same number may be another file of the host. */
export interface TimestampLocation {
  readonly path: string;
  readonly inode: number;
}

export interface KeepaliveTimestamp {
  readonly location: TimestampLocation;
  /** `undefined`: nothing yet, or just being written. */
  read(): Microseconds | undefined;
  close(): void;
}

export interface TimestampWriter {
  /** `false`: the host must be told otherwise. */
  write(sentUs: Microseconds): boolean;
  close(): void;
}

/** Number of memfd_create(2). */
const memfdCreateNumbers: Readonly<Record<string, number>> = { x64: 319, arm64: 279 };
const MFD_CLOEXEC = 1;
/** The number twice: two that differ are half of a write. */
const timestampBytes = 16;

/** `undefined` where there is no such memory. */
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
  const name = new TextEncoder().encode('pairbeat-keepalive\0');
  const fd = Number(system.syscall(number, system.addressOf(name), BigInt(MFD_CLOEXEC), 0n));
  return fd < 0 ? undefined : fd;
}

/** `undefined` when it cannot be reached: the host is seen from another pid namespace, say. */
export function openKeepaliveTimestamp({ path, inode }: TimestampLocation): TimestampWriter | undefined {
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
