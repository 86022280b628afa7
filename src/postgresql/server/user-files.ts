/**
 * Accesses files with the rights of the database's system user. That user can replace any file in its directories by
 * a symbolic link, which root must not follow.
 */

import * as fs from 'node:fs';
import { dirname } from 'node:path';
import { makeDirectoryDurably, syncParent, syncTree } from '../../durable/files.ts';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import type { User } from '../../io/system/users.ts';
import { errorCode, isDiskFull } from './outcome.ts';

/** Returns undefined if the file that `action` needs does not exist. */
export function ifPresent<Value>(user: User, action: () => Value): Value | undefined {
  try {
    return withRightsOf(user, action);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}

export const readText = (user: User, path: string): string | undefined =>
  ifPresent(user, () => fs.readFileSync(path, 'utf8'));

export const listDirectory = (user: User, path: string): string[] =>
  ifPresent(user, () => fs.readdirSync(path).sort()) ?? [];

export const exists = (user: User, path: string): boolean => withRightsOf(user, () => fs.existsSync(path));

export const removeFile = (user: User, path: string): void => ifPresent(user, () => fs.unlinkSync(path));

export const createEmptyFile = (user: User, path: string): void =>
  withRightsOf(user, () => fs.writeFileSync(path, '', { mode: 0o600 }));

export function readBytes(user: User, path: string, offset: number, length: number): Buffer | undefined {
  return ifPresent(user, () => {
    const descriptor = fs.openSync(path, 'r');
    try {
      const bytes = Buffer.alloc(length);
      return bytes.subarray(0, fs.readSync(descriptor, bytes, 0, length, offset));
    } finally {
      fs.closeSync(descriptor);
    }
  });
}

/** Replaces a file atomically. On a full disk it overwrites the file's present block instead. */
export function replaceFile(user: User, path: string, bytes: Buffer, options: { mode: number; flush?: boolean }): void {
  const former = ifPresent(user, () => fs.readFileSync(path));
  if (former?.equals(bytes)) return;
  withRightsOf(user, () => {
    const temporary = `${path}.new`;
    try {
      fs.writeFileSync(temporary, bytes, options);
      fs.renameSync(temporary, path);
    } catch (error) {
      fs.rmSync(temporary, { force: true });
      if (!isDiskFull(error) || former === undefined) throw error;
      const padding = Buffer.alloc(Math.max(0, former.length - bytes.length), '\n');
      fs.writeFileSync(path, Buffer.concat([bytes, padding]), { ...options, flag: 'r+' });
    }
    if (options.flush === true) syncParent(path);
  });
}

/** Creates a directory that belongs to the user. Root helps only where the whole path is beyond other users' control. */
export function ensureDirectory(user: User, path: string, mode = 0o700): void {
  try {
    withRightsOf(user, () => makeDirectoryDurably(path, mode));
  } catch (error) {
    if (errorCode(error) !== 'EACCES' || !isControlledByRoot(dirname(path))) throw error;
    fs.mkdirSync(path);
    fs.chmodSync(path, mode);
    fs.lchownSync(path, user.uid, user.gid);
    syncTree(path);
  }
}

function isControlledByRoot(path: string): boolean {
  const status = fs.lstatSync(path);
  if (status.uid !== 0 || (path !== '/' && !isControlledByRoot(dirname(path)))) return false;
  if (status.isSymbolicLink()) return isControlledByRoot(fs.realpathSync(path));
  const isSticky = (status.mode & 0o1000) !== 0;
  return isSticky || (status.mode & 0o022) === 0;
}
