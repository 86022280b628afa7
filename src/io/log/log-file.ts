/**
 * Keeps a log file open for `descriptor-sink.ts`, and follows its path. If logrotate moves the file away, a new one is
 * opened within a second. All file operations are asynchronous.
 */
import { close, constants, fstat, open, stat } from 'node:fs';
import { promisify } from 'node:util';

export interface LogFile {
  /** Resolves to a descriptor of the file that is at the path now, or to undefined if it cannot be opened. */
  descriptor(): Promise<number | undefined>;
  /** Makes the next `descriptor` call check the path, however recent the last check was. */
  recheckPath(): void;
}

export const openFlags =
  constants.O_WRONLY | constants.O_CREAT | constants.O_APPEND | constants.O_NOCTTY | constants.O_NONBLOCK;
export const openMode = 0o640;
const pathCheckIntervalMs = 1000;

const openFile = promisify(open);
const statName = promisify(stat);
const statDescriptor = promisify(fstat);

export function createLogFile(path: string, nowMs: () => number): LogFile {
  let fd: number | undefined;
  let checkedMs = Number.NEGATIVE_INFINITY;
  return {
    async descriptor() {
      if (fd !== undefined && nowMs() - checkedMs < pathCheckIntervalMs) return fd;
      checkedMs = nowMs();
      if (fd !== undefined && (await isFileAtPath(fd, path))) return fd;
      if (fd !== undefined) close(fd, () => {});
      fd = await openFile(path, openFlags, openMode).catch(() => undefined);
      return fd;
    },
    recheckPath() {
      checkedMs = Number.NEGATIVE_INFINITY;
    },
  };
}

async function isFileAtPath(fd: number, path: string): Promise<boolean> {
  try {
    const [named, opened] = await Promise.all([statName(path), statDescriptor(fd)]);
    return named.ino === opened.ino && named.dev === opened.dev;
  } catch {
    return false;
  }
}
