/**
 * Lets a few small files be replaced on a full disk, any number of times. Each has spare files whose blocks are already
 * allocated. A write that finds no space overwrites a spare, and the version that it displaces becomes a spare in turn.
 * No block is ever free, so a growing log cannot take it. A copy-on-write file system may refuse the overwrite too.
 */
import { constants } from 'node:fs';
import { link, lstat, mkdir, open, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { type FileOperations, fileProblem, realFileOperations } from './file-operations.ts';

const spareBytes = 4096;
/** The first two versions of a file displace nothing, because the previous one is kept. */
const slots = [1, 2, 3];

const sparesOf = (directory: string, name: string): string[] =>
  slots.map((slot) => join(directory, 'spare', `${name}.${slot}`));

const succeeds = (attempt: Promise<unknown>): Promise<boolean> =>
  attempt.then(
    () => true,
    () => false,
  );

/** A crash can leave a spare as a second name of a file that is still in use. */
async function isUsable(spare: string): Promise<boolean> {
  const status = await lstat(spare).catch(() => undefined);
  return status?.isFile() === true && status.nlink === 1 && status.size > 0;
}

/** Creates the missing spares, as far as there is space. No write of these files may be in progress. */
export async function createSpares(directory: string, names: readonly string[]): Promise<void> {
  await succeeds(mkdir(join(directory, 'spare'), { mode: 0o700 }));
  const create = async (spare: string): Promise<void> => {
    if (await isUsable(spare)) return;
    await rm(spare, { force: true });
    const isWritten = await succeeds(writeFile(spare, Buffer.alloc(spareBytes, '-'), { flag: 'wx', mode: 0o600 }));
    if (!isWritten) await rm(spare, { force: true });
  };
  await Promise.allSettled(names.flatMap((name) => sparesOf(directory, name)).map(create));
}

/** Returns file operations that use the spares of a file NAME when they write NAME.new. */
export function withSpares(files: FileOperations = realFileOperations): FileOperations {
  /** The spare that the last write of each file has used up. */
  const used = new Map<string, string>();
  const fileOf = (path: string): string => path.replace(/\.(new|previous)$/, '');
  return {
    ...files,
    async writeSynced(path, bytes) {
      try {
        return await files.writeSynced(path, bytes);
      } catch (error) {
        if (fileProblem(error, path).code !== 'disk-full' || bytes.length > spareBytes) throw error;
        for (const spare of sparesOf(dirname(path), basename(fileOf(path)))) {
          if (!(await isUsable(spare))) continue;
          // The spare may have been a version of the file, and a power cut must not give it that name back.
          await files.syncDirectory(dirname(path));
          await overwrite(spare, bytes);
          used.set(fileOf(path), spare);
          return rename(spare, path);
        }
        throw error;
      }
    },
    async rename(from, to) {
      const spare = used.get(fileOf(to));
      if (spare !== undefined && (await succeeds(link(to, spare)))) used.delete(fileOf(to));
      return files.rename(from, to);
    },
  };
}

async function overwrite(path: string, bytes: Uint8Array): Promise<void> {
  const file = await open(path, constants.O_WRONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    await file.writeFile(bytes);
    await file.truncate(bytes.length);
    await file.sync();
  } finally {
    await file.close();
  }
}
