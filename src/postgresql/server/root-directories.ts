/**
 * Creates directories for the database's user where only root can. That user controls every path in the server's
 * settings, and a directory of its own in /etc would make it root. So root never takes such a path from the settings.
 */
import { chmodSync, lchownSync, lstatSync, readlinkSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { makeDirectoryDurably, syncParent } from '../../durable/files.ts';
import type { User } from '../../io/system/users.ts';
import { errorCode, ServerError } from './outcome.ts';
import type { ServerOptions } from './types.ts';
import { ensureDirectory } from './user-files.ts';

const linksMax = 16;

/** Resolves the links of a path whose parent exists. Returns undefined if another user than root could redirect it. */
export function pathOfRoot(path: string, links: number = 0): string | undefined {
  if (path === dirname(path)) return isAbsolute(path) ? '/' : undefined;
  const parent = pathOfRoot(dirname(path), links);
  if (parent === undefined) return undefined;
  const folder = lstatSync(parent, { throwIfNoEntry: false });
  const isSticky = ((folder?.mode ?? 0) & 0o1000) !== 0;
  if (folder?.uid !== 0 || (!isSticky && (folder.mode & 0o022) !== 0)) return undefined;
  const entry = join(parent, basename(path));
  const status = lstatSync(entry, { throwIfNoEntry: false });
  if (!status?.isSymbolicLink()) return entry;
  if (status.uid !== 0 || links === linksMax) return undefined;
  const target = readlinkSync(entry);
  return pathOfRoot(isAbsolute(target) ? target : `${parent}/${target}`, links + 1);
}

function create(user: User, path: string, mode: number, mayRootHelp: () => boolean): void {
  try {
    ensureDirectory(user, path, mode);
  } catch (error) {
    if (errorCode(error) !== 'EACCES') throw error;
    const real = mayRootHelp() ? pathOfRoot(path) : undefined;
    if (real === undefined || lstatSync(real, { throwIfNoEntry: false }) !== undefined)
      throw new ServerError(
        'system-error',
        `The user ${user.name} may not create or reach ${path}. If that path is intended, create the directory for that user.`,
      );
    makeDirectoryDurably(real, 0o700);
    chmodSync(real, mode);
    lchownSync(real, user.uid, user.gid);
    syncParent(`${real}/.`);
  }
}

/** The caller vouches that root has chosen the path. */
export const giveDirectory = (user: User, path: string, mode: number): void => create(user, path, mode, () => true);

export function belongsTo({ uid }: User, path: string): boolean {
  const status = lstatSync(path, { throwIfNoEntry: false });
  return status?.uid === uid && status.isDirectory();
}

type Place = Pick<ServerOptions, 'installation' | 'pgdataParameter'>;

const isNamedByRoot = ({ installation, pgdataParameter }: Place): boolean =>
  pgdataParameter !== undefined && pathOfRoot(pgdataParameter) === installation.pgdata;

export function ensureDataDirectory(place: Place): void {
  create(place.installation.user, place.installation.pgdata, 0o700, () => isNamedByRoot(place));
}

/** In a directory of root, the user can own the data directory only if root has given it. */
export function ensureWorkDirectory(place: Place): void {
  const { user, pgdata, workDirectory } = place.installation;
  create(user, workDirectory, 0o700, () => isNamedByRoot(place) || belongsTo(user, pgdata));
}

/** Like Debian's pg_ctlcluster, root helps only with /run/postgresql, which is gone after a boot. */
export function ensureSocketDirectory(user: User, path: string): void {
  if (/^(\/var)?\/run\/postgresql(\/|$)/.test(path)) giveDirectory(user, '/run/postgresql', 0o2775);
  ensureDirectory(user, path, 0o2775);
}
