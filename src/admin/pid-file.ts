/**
 * Reads and writes the PID file of a command that stays running, such as `cl_respawn -p` or `crm_mon --pid-file`. Root
 * often names a file in a directory of a service's user. So a link in its place is never followed, and a FIFO does not
 * block.
 */
import { closeSync, constants, fstatSync, ftruncateSync, openSync, readSync, writeFileSync } from 'node:fs';

const safeFlags = constants.O_NOFOLLOW | constants.O_NONBLOCK | constants.O_NOCTTY;

/** Returns the process ID in the file, or NaN if it has none or cannot be read. */
export function readPidFile(path: string): number {
  try {
    return withFile(path, constants.O_RDONLY, (file) => {
      const buffer = Buffer.alloc(64);
      return Number.parseInt(buffer.toString('latin1', 0, readSync(file, buffer)), 10);
    });
  } catch {
    return Number.NaN;
  }
}

/** Writes the file in place, because its directory may not be writable. Throws ELOOP or EMLINK for a link. */
export function writePidFile(path: string, text: string): void {
  withFile(path, constants.O_WRONLY | constants.O_CREAT, (file) => {
    const found = fstatSync(file);
    if (found.nlink > 1) throw Object.assign(new Error('it has a second hard link'), { code: 'EMLINK' });
    if (found.isFile()) ftruncateSync(file);
    writeFileSync(file, text);
  });
}

function withFile<Value>(path: string, flags: number, use: (file: number) => Value): Value {
  const file = openSync(path, flags | safeFlags, 0o644);
  try {
    return use(file);
  } finally {
    closeSync(file);
  }
}
