/**
 * Accesses files with the rights of the database's system user. That user can replace any file in its directories by
 * a symbolic link, which root must not follow, or by a FIFO or a huge file, which must not block the manager.
 */

import * as fs from 'node:fs';
import { makeDirectoryDurably, syncParent } from '../../durable/files.ts';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import type { User } from '../../io/system/users.ts';
import { errorCode, isDiskFull, ServerError } from './outcome.ts';

interface WriteOptions {
  readonly mode: number;
  readonly flush?: boolean;
}

const { O_APPEND, O_CREAT, O_NOCTTY, O_NONBLOCK, O_RDONLY, O_TRUNC, O_WRONLY } = fs.constants;
const fileMaxMb = 16;

/** Returns undefined if the file that `action` needs does not exist. */
export function ifPresent<Value>(user: User, action: () => Value): Value | undefined {
  try {
    return withRightsOf(user, action);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}

function withOpenFile<Value>(path: string, flags: number, mode: number, use: (descriptor: number) => Value): Value {
  const descriptor = fs.openSync(path, flags | O_NONBLOCK | O_NOCTTY, mode);
  try {
    if (fs.fstatSync(descriptor).isFIFO())
      throw new ServerError('bad-configuration', `${path} is a FIFO instead of a file. Remove it.`);
    return use(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}

function readBounded(path: string, descriptor: number): Buffer {
  const chunks: Buffer[] = [];
  for (let bytes = 0; bytes <= fileMaxMb << 20;) {
    const chunk = Buffer.allocUnsafe(Math.max(1024, bytes));
    const length = fs.readSync(descriptor, chunk);
    if (length === 0) return Buffer.concat(chunks);
    chunks.push(chunk.subarray(0, length));
    bytes += length;
  }
  throw new ServerError('bad-configuration', `${path} is not read, because it exceeds ${fileMaxMb} MB. Shorten it.`);
}

const readWhole = (user: User, path: string): Buffer | undefined =>
  ifPresent(user, () => withOpenFile(path, O_RDONLY, 0, (descriptor) => readBounded(path, descriptor)));

export const readText = (user: User, path: string, encoding: 'utf8' | 'latin1' = 'utf8'): string | undefined =>
  readWhole(user, path)?.toString(encoding);

function write(path: string, flags: number, bytes: Buffer | string, { mode, flush }: WriteOptions): void {
  withOpenFile(path, O_WRONLY | flags, mode, (descriptor) => {
    fs.writeFileSync(descriptor, bytes);
    if (flush === true) fs.fsyncSync(descriptor);
  });
}

export const appendText = (user: User, path: string, text: string): void =>
  withRightsOf(user, () => write(path, O_APPEND, text, { mode: 0, flush: true }));

export const listDirectory = (user: User, path: string): string[] =>
  ifPresent(user, () => fs.readdirSync(path).sort()) ?? [];

export const exists = (user: User, path: string): boolean => withRightsOf(user, () => fs.existsSync(path));

/** Even the removal of an absent file would block on a file system that accepts no writes. */
export const removeFile = (user: User, path: string): void =>
  ifPresent(user, () => fs.lstatSync(path, { throwIfNoEntry: false }) && fs.unlinkSync(path));

export const createEmptyFile = (user: User, path: string): void =>
  withRightsOf(user, () => write(path, O_CREAT | O_TRUNC, '', { mode: 0o600 }));

export function readBytes(user: User, path: string, offset: number, length: number): Buffer | undefined {
  const bytes = Buffer.alloc(length);
  const read = (descriptor: number): Buffer => bytes.subarray(0, fs.readSync(descriptor, bytes, 0, length, offset));
  return ifPresent(user, () => withOpenFile(path, O_RDONLY, 0, read));
}

/** Replaces a file atomically. On a full disk it overwrites the file's present block instead. */
export function replaceFile(user: User, path: string, bytes: Buffer, options: WriteOptions): void {
  const former = readWhole(user, path);
  if (former?.equals(bytes)) return;
  withRightsOf(user, () => {
    const temporary = `${path}.new`;
    try {
      write(temporary, O_CREAT | O_TRUNC, bytes, options);
      fs.renameSync(temporary, path);
    } catch (error) {
      fs.rmSync(temporary, { force: true });
      if (!isDiskFull(error) || former === undefined) throw error;
      const padding = Buffer.alloc(Math.max(0, former.length - bytes.length), '\n');
      write(path, 0, Buffer.concat([bytes, padding]), options);
    }
    if (options.flush === true) syncParent(path);
  });
}

/** Creates a directory and its parents. root-directories.ts has the few places in which root helps. */
export function ensureDirectory(user: User, path: string, mode = 0o700): void {
  if (!exists(user, `${path}/.`)) withRightsOf(user, () => makeDirectoryDurably(path, mode));
}
