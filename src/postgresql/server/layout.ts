/** Tells the database's files from the administrator's, which may share its directories. */
import { lstatSync, readlinkSync, type Stats } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { User } from '../../io/system/users.ts';
import type { Installation } from './types.ts';
import { ifPresent, listDirectory } from './user-files.ts';

/** The last line has the data of storage extensions. pg_stat_tmp holds no data, and is often a link or a mount point. */
export const databaseFolders: readonly string[] =
  `base global pg_commit_ts pg_dynshmem pg_logical pg_multixact pg_notify
  pg_replslot pg_serial pg_snapshots pg_stat pg_subtrans pg_tblspc pg_twophase pg_wal pg_xact
  cstore_fdw orioledb_data orioledb_undo pg_foreign_file pg_tde`.split(/\s+/);

const databaseFiles =
  /^(PG_VERSION|backup_(label|manifest)|tablespace_map|postmaster\.pid|(standby|recovery)\.signal)$/;
const walFiles =
  /^([0-9A-F]{8}\.history|[0-9A-F]{24}(\.partial|\.[0-9A-F]{8}\.backup)?|archive_status|summaries|xlogtemp\.\d+|RECOVERY[A-Z]+|pairbeat_archive)$/;

/** The names of tables and indexes, in a syntax that SQL and find understand too. */
export const relationPattern = 't?[0-9_]+(fsm|vm|init)?([.][0-9]+)?';
const innerFiles = new RegExp(
  `^(${relationPattern}|[0-9A-F.-]+(history|partial|backup|snap|summary)?([.](ready|done))?|PG_VERSION|pg_control|pg_filenode[.]map|replorigin_checkpoint)$`,
);

const isOfVersion = ({ version }: Installation, name: string): boolean => new RegExp(`^PG_${version}_\\d+$`).test(name);

export const entryAt = (user: User, path: string): Stats | undefined => ifPresent(user, () => lstatSync(path));

export function linkTarget(user: User, path: string): string | undefined {
  return ifPresent(user, () =>
    lstatSync(path).isSymbolicLink() ? resolve(dirname(path), readlinkSync(path)) : undefined,
  );
}

export const databaseEntries = ({ user }: Installation, directory: string): string[] =>
  listDirectory(user, directory).filter((name) => databaseFolders.includes(name) || databaseFiles.test(name));

export const walEntries = ({ user }: Installation, directory: string): string[] =>
  listDirectory(user, directory).filter((name) => walFiles.test(name));

/** Clusters of other major versions may use the same directory. */
export const tablespaceEntries = (installation: Installation, location: string): string[] =>
  listDirectory(installation.user, location).filter((name) => isOfVersion(installation, name));

/** An emptied directory keeps its mount points, and perhaps its link to the WAL. */
export function holdsDatabase(installation: Installation): boolean {
  const { user, pgdata } = installation;
  const hasContent = (name: string): boolean =>
    listDirectory(user, join(pgdata, name)).some((entry) => entry !== 'lost+found');
  return entryAt(user, join(pgdata, 'PG_VERSION')) !== undefined || ['base', 'global'].some(hasContent);
}

export interface Tablespace {
  readonly oid: string;
  readonly location: string;
}

export function linkedTablespaces({ user }: Installation, directory: string): Tablespace[] {
  return listDirectory(user, join(directory, 'pg_tblspc')).flatMap((oid) => {
    const location = linkTarget(user, join(directory, 'pg_tblspc', oid));
    return location === undefined || !/^\d+$/.test(oid) ? [] : [{ oid, location }];
  });
}

/** Lists the data directory, pg_wal and the tablespaces, with paths that are relative to the data directory. */
export function topEntries(installation: Installation): string[] {
  const { user, pgdata } = installation;
  const areas = ['', 'pg_wal', ...linkedTablespaces(installation, pgdata).map(({ oid }) => `pg_tblspc/${oid}`)];
  return areas.flatMap((area) => listDirectory(user, join(pgdata, area)).map((name) => join(area, name)));
}

export interface Place {
  /** The data directory, pg_wal or a tablespace. It is relative to the data directory, and empty or ends with a slash. */
  readonly area: string;
  /** `stray` is a file of the administrator inside one of the database's folders, and `own` is one beside them. */
  readonly kind: 'database' | 'stray' | 'own';
}

/** `path` is relative to the data directory. */
export function placeOf(installation: Installation, path: string): Place {
  const area = /^(pg_wal|pg_tblspc\/\d+)\//.exec(path)?.[0] ?? '';
  const [first = '', ...rest] = path.slice(area.length).split('/');
  const isInside = (): boolean => {
    if (area === '') return databaseFolders.includes(first) || databaseFiles.test(first);
    return area === 'pg_wal/' ? walFiles.test(first) : isOfVersion(installation, first);
  };
  if (!isInside()) return { area, kind: 'own' };
  return { area, kind: rest.length === 0 || innerFiles.test(rest.at(-1) ?? '') ? 'database' : 'stray' };
}
