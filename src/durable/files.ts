/**
 * Changes files so that the change survives a power cut once the function has returned. Each function blocks, and throws
 * the error of the system call. A running daemon must not block, and uses `io/files/file-operations.ts` instead.
 */
import * as fs from 'node:fs';
import { dirname, join, resolve } from 'node:path';

type Content = string | Uint8Array;

const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? '';

function withFile(path: string, flags: string | number, mode: number | undefined, use: (file: number) => void): void {
  const file = fs.openSync(path, flags, mode);
  try {
    use(file);
  } finally {
    fs.closeSync(file);
  }
}

function sync(file: number): void {
  try {
    fs.fsyncSync(file);
  } catch (error) {
    // Pipes, terminals and the directories of some network file systems cannot be synced.
    if (!['EINVAL', 'ENOTSUP'].includes(codeOf(error))) throw error;
  }
}

/** Makes the creation, the new name or the removal of `path` durable. */
export function syncParent(path: string): void {
  try {
    withFile(dirname(path), fs.constants.O_RDONLY | fs.constants.O_DIRECTORY, undefined, sync);
  } catch (error) {
    // A user who may write to a directory but not read it has no way to sync it.
    if (codeOf(error) !== 'EACCES') throw error;
  }
}

/** Replaces the file atomically. It keeps its owner, and its group unless `gid` is given. A symbolic link is replaced. */
export function replaceDurably(path: string, content: Content, mode: number, gid?: number): void {
  const temporary = `${path}.${process.pid}.new`;
  const former = fs.lstatSync(path, { throwIfNoEntry: false });
  const owner = former?.isFile() === true ? former : { uid: -1, gid: -1 };
  fs.rmSync(temporary, { force: true });
  try {
    // The file is private from its creation, because the content may contain secrets.
    withFile(temporary, 'wx', 0o600, (file) => {
      if (owner === former || gid !== undefined) fs.fchownSync(file, owner.uid, gid ?? owner.gid);
      fs.fchmodSync(file, mode);
      fs.writeFileSync(file, content);
      sync(file);
    });
    renameDurably(temporary, path);
  } catch (error) {
    fs.rmSync(temporary, { force: true });
    throw error;
  }
}

/** Changes one byte in place, which is atomic. Only a file system that copies on write needs free space for that. */
export function setByteDurably(path: string, position: number, byte: number): void {
  withFile(path, fs.constants.O_WRONLY | fs.constants.O_NOFOLLOW, undefined, (file) => {
    fs.writeSync(file, Uint8Array.of(byte), 0, 1, position);
    sync(file);
  });
}

/** Throws `EEXIST` if the path exists. A failed write leaves no file, which would block the next attempt. */
export function createDurably(path: string, content: Content, mode: number): void {
  withFile(path, 'wx', mode, (file) => {
    try {
      fs.writeFileSync(file, content);
      sync(file);
    } catch (error) {
      fs.rmSync(path, { force: true });
      throw error;
    }
  });
  syncParent(path);
}

/** Writes like the shell's `>` or `>>`, for an output file that the user names. It may be a link, a pipe or a device. */
export function outputDurably(path: string, content: Content, mode = 0o666, flag: 'w' | 'a' = 'w'): void {
  withFile(path, flag, mode, (file) => {
    fs.writeFileSync(file, content);
    sync(file);
    const status = fs.fstatSync(file);
    if (!status.isFile() || status.nlink === 0) return;
    syncParent(fs.lstatSync(path).isSymbolicLink() ? fs.realpathSync(path) : path);
  });
}

export const copyDurably = (from: string, to: string): void =>
  replaceDurably(to, fs.readFileSync(from), fs.statSync(from).mode & 0o777);

export function renameDurably(from: string, to: string): void {
  fs.renameSync(from, to);
  syncParent(to);
  if (dirname(from) !== dirname(to)) syncParent(from);
}

/** A missing file is not an error. Its directory is still synced, because an interrupted command may have removed it. */
export function removeDurably(path: string, options: { readonly recursive?: boolean } = {}): void {
  fs.rmSync(path, { ...options, force: true });
  if (fs.existsSync(dirname(path))) syncParent(path);
}

export function removeEmptyDirectoryDurably(path: string): void {
  fs.rmdirSync(path);
  syncParent(path);
}

/** Also creates the missing parents, with the same mode. */
export function makeDirectoryDurably(path: string, mode = 0o777): void {
  for (const made of directoriesMade(path, fs.mkdirSync(path, { recursive: true, mode }))) syncParent(made);
}

/** Returns the directories that a recursive `mkdir` of `path` has created, from its result, which is the topmost one. */
export function directoriesMade(path: string, topmost: string | undefined): string[] {
  if (topmost === undefined) return [];
  const made = [resolve(path)];
  for (let last = made[0]!; last !== resolve(topmost) && last !== '/'; last = dirname(last)) made.push(dirname(last));
  return made;
}

/** Syncs a file or a directory tree that was written in another way. It follows no symbolic link. */
export function syncTree(root: string): void {
  const { O_RDONLY, O_NOFOLLOW, O_NONBLOCK } = fs.constants;
  const visit = (path: string): void => {
    const entry = fs.lstatSync(path);
    if (entry.isDirectory()) for (const name of fs.readdirSync(path)) visit(join(path, name));
    if (entry.isDirectory() || entry.isFile()) withFile(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK, undefined, sync);
  };
  visit(root);
  syncParent(root);
}
