/**
 * Keeps a log file open for `descriptor-sink.ts`, and follows its path. If logrotate moves the file away, a new one is
 * opened within a second. All file operations are asynchronous.
 */
import { close, constants, fstat, lstat, open, type Stats, stat } from 'node:fs';
import { promisify } from 'node:util';

export interface LogFile {
  /** Resolves to a descriptor of the file that is at the path now, or to undefined if it cannot be opened. */
  descriptor(): Promise<number | undefined>;
  /** Makes the next `descriptor` call check the path, however recent the last check was. */
  recheckPath(): void;
}

const openFlags =
  constants.O_WRONLY | constants.O_CREAT | constants.O_APPEND | constants.O_NOCTTY | constants.O_NONBLOCK;
export const openMode = 0o640;
const pathCheckIntervalMs = 1000;

/**
 * Returns the flags with which to open the log, given what `lstat` has found there. The directory may belong to another
 * user, such as hacluster, whose link must not redirect root. So only a link of root, or of this user, is followed.
 */
export function openFlagsFor(found: Stats | undefined): number {
  const isTrustedLink = found?.isSymbolicLink() === true && (found.uid === 0 || found.uid === process.geteuid?.());
  return isTrustedLink ? openFlags : openFlags | constants.O_NOFOLLOW;
}

const statLink = promisify(lstat);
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
      const found = await statLink(path).catch(() => undefined);
      fd = await openFile(path, openFlagsFor(found), openMode).catch(() => undefined);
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
