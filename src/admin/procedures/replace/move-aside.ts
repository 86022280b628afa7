/** Moves a file or folder, also on overlayfs, which cannot rename a folder of its image. An interrupted move can be repeated. */
import { existsSync, lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { makeDirectoryDurably, removeEmptyDirectoryDurably, renameDurably } from '../../../durable/files.ts';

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
