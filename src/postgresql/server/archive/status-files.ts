/** The files in pg_wal/archive_status, which tell PostgreSQL's archiver what to archive. */
import { join } from 'node:path';
import type { Installation } from '../types.ts';
import { createEmptyFile, listDirectory, removeFile } from '../user-files.ts';
import { walFilePattern } from './queue.ts';

type Status = 'ready' | 'done';

const walFile = new RegExp(walFilePattern);

export const isWalFile = (name: string): boolean => walFile.test(name);

export const walPath = ({ pgdata }: Installation, ...names: string[]): string => join(pgdata, 'pg_wal', ...names);

/** Returns the names of the WAL files, oldest first. Only a complete file has a status. */
export function filesWith(installation: Installation, ...statuses: Status[]): string[] {
  return listDirectory(installation.user, walPath(installation, 'archive_status'))
    .filter((name) => statuses.some((status) => name.endsWith(`.${status}`)))
    .map((name) => name.slice(0, name.lastIndexOf('.')))
    .filter(isWalFile);
}

/** The old status goes first, so that this cannot remove a `done` that the archiver has just written. */
export function setStatus(installation: Installation, name: string, status: Status): void {
  const pathOf = (suffix: Status): string => walPath(installation, 'archive_status', `${name}.${suffix}`);
  removeFile(installation.user, pathOf(status === 'ready' ? 'done' : 'ready'));
  createEmptyFile(installation.user, pathOf(status));
}
