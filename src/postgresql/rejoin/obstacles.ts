/** Finds the files at which pg_rewind or pg_basebackup would fail. */
import { basename, dirname, join } from 'node:path';
import { makeDirectoryDurably, removeEmptyDirectoryDurably } from '../../durable/files.ts';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { placeOf } from '../server/layout.ts';
import { attempt } from '../server/outcome.ts';
import type { Installation } from '../server/types.ts';
import { isAside } from './aside.ts';
import { filesInUse } from './own-files.ts';
import { isWritable } from './storage.ts';
import { type Entry, longestPath, unreadableBehind } from './survey.ts';

export type Transfer = 'rewind' | 'copy';

export interface Obstacle {
  readonly path: string;
  /** A clause that names the file. */
  readonly reason: string;
  /** The file or folder that can be set aside to remove the obstacle. */
  readonly movable: string | undefined;
}

export const remedy = 'Move it out of the data directory, or correct its owner and mode.';

function reasonOf({ user, pgdata }: Installation, { path, type, access }: Omit<Entry, 'uid' | 'mode'>): string {
  const file = join(pgdata, path);
  if (type === 'special') return `${file} is a socket or FIFO`;
  if (access === 'none') return `${user.name} cannot read ${file}`;
  return Buffer.byteLength(path) > longestPath ? `the name ${file} is too long` : `${file} is read-only`;
}

function isMovable(installation: Installation, path: string, inUse: readonly string[]): boolean {
  const file = join(installation.pgdata, path);
  if (placeOf(installation, path).kind === 'database' || basename(path).startsWith('.s.PGSQL.')) return false;
  return isWritable(installation, dirname(file)) && !inUse.some((used) => `${used}/`.startsWith(`${file}/`));
}

/** Returns what prevents the peer from reading this directory, if this node is the primary. */
export async function sourceObstacles(
  installation: Installation,
  entries: readonly Entry[],
  transfer: Transfer,
  signal: AbortSignal,
): Promise<Obstacle[]> {
  const inUse = filesInUse(installation);
  const obstacle = (entry: Omit<Entry, 'uid' | 'mode'>, candidate: string | undefined): Obstacle => ({
    path: entry.path,
    reason: reasonOf(installation, entry),
    movable: candidate !== undefined && isMovable(installation, candidate, inUse) ? candidate : undefined,
  });
  const renamable = (path: string): string =>
    !path.includes('/') || isWritable(installation, join(installation.pgdata, dirname(path)))
      ? path
      : renamable(dirname(path));
  if (transfer === 'copy')
    return entries.filter((entry) => failsCopy(installation, entry)).map((it) => obstacle(it, renamable(it.path)));
  const links = entries.filter(({ type, path }) => type === 'link' && !/^pg_tblspc\/\d+$/.test(path));
  const behind = await unreadableBehind(
    installation,
    links.map(({ path }) => path),
    signal,
  );
  // pg_rewind lists every folder, whatever its name is.
  return [
    ...entries.filter(({ type, access }) => type === 'special' || access === 'none'),
    ...behind.map(
      ({ path, isLinkToFile }) => ({ path, type: isLinkToFile ? 'file' : 'folder', access: 'none' }) as const,
    ),
  ]
    .filter(({ type, path }) => type === 'folder' || !isAside(path))
    .map((entry) => obstacle(entry, entry.type === 'folder' ? undefined : entry.path));
}

function failsCopy(installation: Installation, { path, type, access, mode }: Entry): boolean {
  const { area, kind } = placeOf(installation, path);
  if (area === 'pg_wal/' || (area !== '' && kind === 'own') || path.split('/').some(isAside)) return false;
  if (type === 'link' || type === 'special') return false;
  // pg_basebackup gives a folder its mode before it fills the folder.
  return access === 'none' || (type === 'folder' && (mode & 0o200) === 0) || Buffer.byteLength(path) > longestPath;
}

/** Returns why this directory cannot be rewound. Only its owner can move a folder out of another one. */
export function targetObstacles(installation: Installation, entries: readonly Entry[]): string[] {
  const { user, pgdata } = installation;
  return entries
    .filter(({ type, access, uid }) => type !== 'link' && access !== 'write' && uid !== user.uid)
    .filter(({ path, type }) => {
      const { kind } = placeOf(installation, path);
      return type === 'folder' ? kind !== 'own' : kind === 'database' && !path.endsWith('.signal');
    })
    .map(({ path }) => `${user.name} cannot change ${join(pgdata, path)}`);
}

/** Replaces each empty lost+found of root with one of the system user, and returns the other entries. */
export async function adoptLostAndFound({ user, pgdata }: Installation, entries: readonly Entry[]): Promise<Entry[]> {
  const others: Entry[] = [];
  for (const entry of entries) {
    const replace = (): void => {
      removeEmptyDirectoryDurably(join(pgdata, entry.path));
      makeDirectoryDurably(join(pgdata, entry.path), 0o700);
    };
    const isCandidate = basename(entry.path) === 'lost+found' && entry.access === 'none';
    if (!isCandidate || !(await attempt(() => withRightsOf(user, replace))).ok) others.push(entry);
  }
  return others;
}
