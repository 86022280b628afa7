/**
 * pg_rewind overwrites or removes every file of its target, and fails halfway at one that it cannot change. So the database
 * moves into a subdirectory for the rewind, and the administrator's files stay where they are. The reverse would need root.
 */
import { chmodSync, renameSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { moveFolder } from '../../durable/move.ts';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import {
  databaseEntries,
  entryAt,
  linkedTablespaces,
  placeOf,
  type Tablespace,
  tablespaceEntries,
  topEntries,
  walEntries,
} from '../server/layout.ts';
import type { Installation } from '../server/types.ts';
import { ensureDirectory, replaceFile } from '../server/user-files.ts';
import { mountPoints } from '../server/volumes.ts';
import type { RejoinContext } from './context.ts';
import { restoreOwnFiles, saveOwnFiles } from './own-files.ts';
import { removeTree } from './storage.ts';
import { installTablespaces, linkTablespace, stagingOf } from './tablespaces.ts';

const name = 'pgsql_tmp.rewind';

/** PG_VERSION stays, because it selects the programs after a power cut. pg_wal may be a mount point. */
const movedEntries = (installation: Installation, directory: string): string[] =>
  databaseEntries(installation, directory).filter((entry) => entry !== 'PG_VERSION' && entry !== 'pg_wal');

/** Nothing is flushed, because the marker declares the directory unusable until its file systems have been synced. */
function move({ user }: Installation, names: readonly string[], from: string, to: string): void {
  for (const entry of names.filter((free) => entryAt(user, join(to, free)) === undefined))
    withRightsOf(user, () => moveFolder(join(from, entry), join(to, entry), renameSync));
}

/** A folder such as base cannot move if it is a mount point. The rewind then works in place, and the other files move. */
function mountedFolder(installation: Installation): string | undefined {
  const mounted = mountPoints();
  return movedEntries(installation, installation.pgdata).find((entry) =>
    mounted.includes(join(installation.pgdata, entry)),
  );
}

/** Returns why a rewind in place would damage a file of the administrator. */
export function obstacleInPlace(installation: Installation): string | undefined {
  const folder = mountedFolder(installation);
  if (folder === undefined) return undefined;
  const { user, pgdata } = installation;
  const mounted = mountPoints();
  const isExposed = (path: string): boolean => {
    const [{ area, kind }, status] = [placeOf(installation, path), entryAt(user, join(pgdata, path))];
    if (kind !== 'own' || path === 'pg_stat_tmp') return false;
    if (status?.uid !== user.uid && (status?.isDirectory() === true || mounted.includes(pgdata))) return true;
    return !path.endsWith('lost+found') && (area !== '' || mounted.includes(join(pgdata, path)));
  };
  const exposed = topEntries(installation).find(isExposed);
  return exposed && `neither ${folder} nor ${exposed} in ${pgdata} can be moved for a rewind`;
}

/** Returns the target for pg_rewind. The marker must exist. */
export async function isolateDatabase(context: RejoinContext, ofPrimary: readonly Tablespace[]): Promise<string> {
  const { installation } = context;
  const { user, pgdata } = installation;
  if (mountedFolder(installation) !== undefined) {
    await saveOwnFiles(context);
    return pgdata;
  }
  const [target, wal] = [join(pgdata, name), join(pgdata, 'pg_wal')];
  for (const directory of [target, join(wal, name)]) ensureDirectory(user, directory);
  withRightsOf(user, () => {
    // pg_rewind derives the mode of new files from this one.
    chmodSync(target, statSync(pgdata).mode);
    symlinkSync(join(wal, name), join(target, 'pg_wal'));
  });
  replaceFile(user, join(target, 'PG_VERSION'), Buffer.from(`${installation.version}\n`), { mode: 0o600 });
  const own = linkedTablespaces(installation, pgdata);
  move(installation, movedEntries(installation, pgdata), pgdata, target);
  move(installation, walEntries(installation, wal), wal, join(wal, name));
  for (const tablespace of [...own, ...ofPrimary.filter(({ oid }) => !own.some((known) => known.oid === oid))]) {
    const [{ oid, location }, staging] = [tablespace, stagingOf(tablespace)];
    await removeTree(context, staging);
    ensureDirectory(user, staging);
    linkTablespace(installation, target, { oid, location: staging });
    move(installation, tablespaceEntries(installation, location), location, staging);
  }
  return target;
}

/** Reverses `isolateDatabase`, also after an interruption, and drops the other files that came from the primary. */
export async function returnDatabase(context: RejoinContext): Promise<void> {
  const { installation } = context;
  const { pgdata } = installation;
  const [target, wal] = [join(pgdata, name), join(pgdata, 'pg_wal')];
  await restoreOwnFiles(context);
  await installTablespaces(context, target);
  move(installation, walEntries(installation, join(wal, name)), join(wal, name), wal);
  move(installation, movedEntries(installation, target), target, pgdata);
  await removeRewindDirectory(context);
}

export async function removeRewindDirectory(context: RejoinContext): Promise<void> {
  await Promise.all(['', 'pg_wal'].map((area) => removeTree(context, join(context.installation.pgdata, area, name))));
}
