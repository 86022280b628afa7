/**
 * Renames a file of the administrator for the duration of a rewind or copy. That needs no right to the file, and keeps its
 * owner and mode. The new name contains the old path, so the file can be put back after a power cut too.
 */
import { basename, dirname, join, relative } from 'node:path';
import { renameDurably } from '../../durable/files.ts';
import { entryAt } from '../server/layout.ts';
import type { Installation } from '../server/types.ts';
import { ifPresent } from '../server/user-files.ts';
import { asidePrefix } from './survey.ts';

export const isAside = (path: string): boolean => basename(path).startsWith(asidePrefix);

/** Both paths are relative to the data directory, and `folder` contains `path`. Returns the new path. */
export function setAside({ user, pgdata }: Installation, path: string, folder: string = dirname(path)): string {
  const name = relative(join(pgdata, folder), join(pgdata, path)).replace(/[%/]/g, encodeURIComponent);
  let aside = join(folder, asidePrefix + name);
  while (entryAt(user, join(pgdata, aside)) !== undefined) aside += '%';
  ifPresent(user, () => renameDurably(join(pgdata, path), join(pgdata, aside)));
  return aside;
}

/** A file stays aside if its old name is taken, or if its folder is gone. */
export function putBack({ user, pgdata }: Installation, paths: readonly string[]): void {
  // The contents of a folder come before the folder.
  for (const path of paths.filter(isAside).sort().reverse()) {
    const name = basename(path).slice(asidePrefix.length).replace(/%+$/, '');
    const former = join(pgdata, dirname(path), name.replace(/%2[5F]/g, decodeURIComponent));
    if (entryAt(user, former) === undefined) ifPresent(user, () => renameDurably(join(pgdata, path), former));
  }
}
