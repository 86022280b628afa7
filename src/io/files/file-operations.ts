/**
 * The five file operations from which all durable writes are built, and their real implementation. The set is small so
 * that the fake disk of the tests and the simulator can model it exactly: content that is not synced may be lost in a
 * crash, and so may a rename until its directory is synced.
 */

import { constants } from 'node:fs';
import { mkdir, open, rename, unlink } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Problem } from '../../core/base/result.ts';
import { directoriesMade } from '../../durable/files.ts';
import { readingFlags, requireRegularFile } from './plain-file.ts';

/** A failed operation rejects with an error that has a `code` such as `ENOSPC`, as Node's do. */
export interface FileOperations {
  /**
   * Resolves to undefined if there is no such file. It reads at most `limitBytes + 1` bytes, so that the caller can
   * detect a larger file.
   */
  read(path: string, limitBytes: number): Promise<Uint8Array | undefined>;
  /**
   * Creates or replaces the file, and its directory if needed. When it resolves, the content is durable, but the name
   * is not yet.
   */
  writeSynced(path: string, bytes: Uint8Array): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  /** A missing file is not an error. */
  remove(path: string): Promise<void>;
  /** Makes the creations, renames and removals in the directory durable. */
  syncDirectory(path: string): Promise<void>;
}

export const realFileOperations: FileOperations = {
  read: async (path, limitBytes) => {
    const file = await openUnlessMissing(path);
    if (file === undefined) return undefined;
    try {
      requireRegularFile(await file.stat());
      const buffer = new Uint8Array(limitBytes + 1);
      let length = 0;
      while (length < buffer.length) {
        const { bytesRead } = await file.read(buffer, length, buffer.length - length, length);
        if (bytesRead === 0) break;
        length += bytesRead;
      }
      return buffer.slice(0, length);
    } finally {
      await file.close();
    }
  },
  writeSynced: async (path, bytes) => {
    await makeDirectory(dirname(path));
    // `O_NOFOLLOW` refuses a symbolic link at the path, and `O_NONBLOCK` keeps a FIFO there from blocking the open.
    const file = await open(
      path,
      constants.O_WRONLY | constants.O_CREAT | constants.O_TRUNC | constants.O_NOFOLLOW | constants.O_NONBLOCK,
      0o600,
    );
    try {
      await file.writeFile(bytes);
      await file.sync();
    } finally {
      await file.close();
    }
  },
  rename,
  remove: async (path) => {
    await unlink(path).catch(unlessMissing);
  },
  syncDirectory,
};

/**
 * Maps a file error to a problem code. The codes separate the cases that need different action from the administrator.
 */
export function fileProblem(error: unknown, file: string): Problem {
  const { code = 'unknown', message = String(error) } = error as NodeJS.ErrnoException;
  const codes: Record<string, string> = {
    ENOSPC: 'disk-full',
    EDQUOT: 'disk-full',
    EROFS: 'disk-read-only',
    EACCES: 'file-permission',
    EPERM: 'file-permission',
    // `requireRegularFile` throws EFTYPE. With the flags used here, a symbolic link gives ELOOP, and a FIFO without a
    // reader gives ENXIO.
    EFTYPE: 'file-wrong-type',
    EISDIR: 'file-wrong-type',
    ELOOP: 'file-wrong-type',
    ENXIO: 'file-wrong-type',
    ENOTDIR: 'file-wrong-type',
  };
  return { code: codes[code] ?? 'disk-failed', fields: { file, error: code, reason: message } };
}

async function openUnlessMissing(path: string): Promise<Awaited<ReturnType<typeof open>> | undefined> {
  try {
    return await open(path, readingFlags);
  } catch (error) {
    return unlessMissing(error);
  }
}

export async function makeDirectory(path: string, mode = 0o755): Promise<void> {
  for (const made of directoriesMade(path, await mkdir(path, { recursive: true, mode })))
    await syncDirectory(dirname(made));
}

async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, constants.O_RDONLY | constants.O_DIRECTORY);
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}

function unlessMissing(error: unknown): undefined {
  if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
  throw error;
}
