/**
 * Reads and replaces small files synchronously, and safely whatever is at their path. A FIFO would block a normal open
 * forever, a device or a huge file would fill the memory, and a symbolic link would redirect the access. The daemon and
 * the agent host use these functions for their files in the run directory.
 */
import {
  closeSync,
  constants,
  existsSync,
  fstatSync,
  openSync,
  readSync,
  renameSync,
  rmSync,
  type Stats,
  writeFileSync,
} from 'node:fs';

/** The error code for a path that exists but is not a regular file. */
export const wrongTypeCode = 'EFTYPE';

/** Reads at most `limitBytes`. Returns undefined if there is no such file. Throws the errors of `open`, or `EFTYPE`. */
export function readPlainFile(path: string, limitBytes: number): Buffer | undefined {
  const file = openUnlessMissing(path);
  if (file === undefined) return undefined;
  try {
    const status = fstatSync(file);
    // Files in /proc have content but report a size of zero, so the buffer has 4096 bytes even then, unless the limit
    // is lower.
    const buffer = Buffer.alloc(Math.min(limitBytes, Math.max(status.size, 4096)));
    let length = 0;
    while (length < buffer.length) {
      const read = readSync(file, buffer, length, buffer.length - length, length);
      if (read === 0) break;
      length += read;
    }
    return buffer.subarray(0, length);
  } finally {
    closeSync(file);
  }
}

/** A file that is missing or cannot be read counts as empty. */
export function plainTextOf(path: string, limitBytes: number): string {
  try {
    return readPlainFile(path, limitBytes)?.toString() ?? '';
  } catch {
    return '';
  }
}

/** Replaces the file atomically by a rename, without syncing. Throws if a directory is at the path. */
export function replacePlainFile(path: string, text: string, mode: number): void {
  const temporary = `${path}.new`;
  // A leftover is removed, and `wx` creates the file exclusively, so the write cannot follow a link or open a FIFO.
  rmSync(temporary, { force: true });
  writeFileSync(temporary, text, { mode, flag: 'wx' });
  renameSync(temporary, path);
}

/** Flags for open(2) with which a FIFO at the path does not block and a symbolic link is not followed. */
export const readingFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
export const appendingFlags =
  constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NOFOLLOW | constants.O_NONBLOCK;

export function requireRegularFile(status: Pick<Stats, 'isFile' | 'isDirectory' | 'isFIFO'>): void {
  if (status.isFile()) return;
  const kind = status.isDirectory() ? 'a directory' : status.isFIFO() ? 'a FIFO' : 'a device or a socket';
  throw Object.assign(new Error(`it is ${kind}`), { code: wrongTypeCode });
}

/** Opens a link, a FIFO or a device without using it. */
export const O_PATH = 0o10000000;

/**
 * Opens a regular file for reading, and throws `EFTYPE` for anything else. The type is checked first, because the mere
 * opening of a device has effects, such as the start of a watchdog. `flags` is 0 or O_NOFOLLOW.
 */
export function openRegularFile(path: string | Buffer, flags: number): number {
  const entry = openSync(path, O_PATH | flags);
  const place = `/proc/self/fd/${entry}`;
  try {
    const status = fstatSync(entry);
    if (status.isSymbolicLink()) throw Object.assign(new Error('it is a symbolic link'), { code: 'ELOOP' });
    requireRegularFile(status);
    // Without O_NONBLOCK, another user's lease on the file would make this process wait.
    const reading = constants.O_RDONLY | constants.O_NONBLOCK;
    // A confined process may lack /proc, and must not take the file for missing.
    return existsSync(place) ? openSync(place, reading) : openSync(path, reading | flags);
  } catch (error) {
    throw Object.assign(error as Error, { message: (error as Error).message.replace(place, () => String(path)) });
  } finally {
    closeSync(entry);
  }
}

function openUnlessMissing(path: string): number | undefined {
  try {
    return openRegularFile(path, constants.O_NOFOLLOW);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
