/**
 * Replaces a file atomically, for commands that write ha.cf, keys or a CIB file. After a crash, the file has either its
 * old or its new content. It keeps its owner.
 */
import {
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  openSync,
  renameSync,
  rmSync,
  type Stats,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { failure, type Result, success } from '../core/base/result.ts';

/** Writes a temporary file and renames it over `path`. Fails with `file-not-writable`. */
export function replaceFile(path: string, text: string | Uint8Array, mode: number): Result<void> {
  const temporary = `${path}.${process.pid}.new`;
  try {
    rmSync(temporary, { force: true });
    // The file is private from its creation, because the text may contain secrets.
    const file = openSync(temporary, 'wx', 0o600);
    try {
      const owner = ownerOf(path);
      if (owner !== undefined) fchownSync(file, owner.uid, owner.gid);
      fchmodSync(file, mode);
      writeFileSync(file, text);
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
    renameSync(temporary, path);
    syncDirectory(dirname(path));
    return success(undefined);
  } catch (error) {
    rmSync(temporary, { force: true });
    return failure('file-not-writable', { path, error: (error as NodeJS.ErrnoException).code ?? String(error) });
  }
}

/** Returns the owner of an existing file. It does not follow a symbolic link, or block on a FIFO. */
function ownerOf(path: string): Pick<Stats, 'uid' | 'gid'> | undefined {
  try {
    const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    try {
      return fstatSync(file);
    } finally {
      closeSync(file);
    }
  } catch {
    return undefined;
  }
}

/** Flushes the directory. Without this, a power failure could undo the rename. */
function syncDirectory(directory: string): void {
  const file = openSync(directory, constants.O_RDONLY);
  try {
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
