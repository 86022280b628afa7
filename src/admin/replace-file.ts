/** Files of the administrator, replaced so that after any crash they are the old ones or the new, with the owner that they had. */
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

/** Problem code: file-not-writable. */
export function replaceFile(path: string, text: string, mode: number): Result<void> {
  const temporary = `${path}.${process.pid}.new`;
  try {
    rmSync(temporary, { force: true });
    // Private from the first byte on.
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

/** Without this the new name may be lost with the power. */
function syncDirectory(directory: string): void {
  const file = openSync(directory, constants.O_RDONLY);
  try {
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
