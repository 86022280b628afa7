/** Moves a file or folder, also on overlayfs, which cannot rename a folder of its image. An interrupted move can be repeated. */
import { existsSync, lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { makeDirectoryDurably, removeEmptyDirectoryDurably, renameDurably } from './files.ts';

export function moveAside(from: string, to: string): void {
  const entry = lstatSync(from);
  try {
    if (!entry.isDirectory() || !existsSync(to)) return void renameDurably(from, to);
  } catch (error) {
    if (!entry.isDirectory() || (error as NodeJS.ErrnoException).code !== 'EXDEV') throw error;
  }
  makeDirectoryDurably(to, entry.mode & 0o777);
  for (const name of readdirSync(from)) moveAside(join(from, name), join(to, name));
  removeEmptyDirectoryDurably(from);
}

/** Until the last entry has arrived, the folder has this name. */
export const unfinished = (to: string): string => `${to}.moving`;

/** Renames a folder, or else moves its entries. After a failure, the whole folder is at `from` again. */
export function moveFolder(from: string, to: string, rename = renameDurably): void {
  try {
    rename(from, to);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EXDEV') throw error;
    try {
      moveAside(from, unfinished(to));
      renameDurably(unfinished(to), to);
    } finally {
      if (existsSync(unfinished(to))) moveAside(unfinished(to), from);
    }
  }
}
