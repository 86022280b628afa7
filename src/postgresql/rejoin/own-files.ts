/** Keeps this node's configuration, keys and logs through a rewind or copy, and takes from the primary what a new copy lacks. */
import { chmodSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { renameDurably } from '../../durable/files.ts';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { readConfiguration } from '../server/configuration.ts';
import { sqlLiteral } from '../server/connection.ts';
import { databaseEntries, entryAt, linkedTablespaces, linkTarget, placeOf, topEntries } from '../server/layout.ts';
import { attempt } from '../server/outcome.ts';
import { runUtility } from '../server/programs.ts';
import type { Installation } from '../server/types.ts';
import { ensureDirectory, listDirectory, replaceFile } from '../server/user-files.ts';
import { putBack, setAside } from './aside.ts';
import type { RejoinContext } from './context.ts';
import { flush, moveEntries, removeTree } from './storage.ts';
import type { Entry } from './survey.ts';

const fileSettings: Readonly<Record<string, string>> = {
  hba_file: 'pg_hba.conf',
  ident_file: 'pg_ident.conf',
  ssl_cert_file: 'server.crt',
  ssl_key_file: 'server.key',
  ssl_ca_file: '',
  ssl_crl_file: '',
  ssl_dh_params_file: '',
};
const transitName = 'pgsql_tmp.transit';
const fetchedBytesMax = 400_000;

/** Holds this node's files during a rewind in place. Release 1.1.0 used it for every rewind and copy. */
export const savedDirectory = ({ workDirectory }: Installation): string => join(workDirectory, 'configuration');

function namedFiles(installation: Installation, settings: Readonly<Record<string, string>>): string[] {
  const { pgdata } = installation;
  const { values } = readConfiguration(installation);
  return Object.entries(settings)
    .map(([name, byDefault]) => resolve(pgdata, values.get(name) ?? byDefault))
    .filter((file) => file.startsWith(`${pgdata}/`));
}

/** Returns what a running server may open at any time. */
export function filesInUse(installation: Installation): string[] {
  const { files, values } = readConfiguration(installation);
  const usesTls = /^(on|true|yes|1)$/i.test(values.get('ssl') ?? '');
  const used = Object.entries(fileSettings).filter(([name]) => usesTls || !name.startsWith('ssl_'));
  return [...files, ...namedFiles(installation, { ...Object.fromEntries(used), log_directory: 'log' })];
}

function ownEntries(installation: Installation, directory: string): string[] {
  const others = [...databaseEntries(installation, directory), 'lost+found', transitName];
  return listDirectory(installation.user, directory).filter((name) => !others.includes(name));
}

/** Moves the administrator's files out of the database's folders, and makes the database's own files writable. */
export function separateStrays(installation: Installation, entries: readonly Entry[]): void {
  const { user, pgdata } = installation;
  for (const { path, type, access, uid, mode } of entries) {
    const { area, kind } = placeOf(installation, path);
    if (kind === 'stray' && type !== 'folder') setAside(installation, path, area);
    else if (kind !== 'own' && type !== 'link' && access !== 'write' && uid === user.uid)
      withRightsOf(user, () => chmodSync(join(pgdata, path), mode | (type === 'folder' ? 0o700 : 0o600)));
  }
}

export const returnStrays = (installation: Installation): void => putBack(installation, topEntries(installation));

/** The marker must exist, so that an interruption leads to `restoreOwnFiles`. */
export async function saveOwnFiles(context: RejoinContext): Promise<void> {
  const { installation } = context;
  const { user, pgdata } = installation;
  const targets = [
    linkTarget(user, join(pgdata, 'pg_wal')),
    ...linkedTablespaces(installation, pgdata).map(({ location }) => location),
  ];
  const names = ownEntries(installation, pgdata).filter(
    (name) => name !== 'pg_stat_tmp' && !targets.some((target) => `${target}/`.startsWith(`${pgdata}/${name}/`)),
  );
  await moveWhole(context, names, pgdata, savedDirectory(installation));
}

export async function restoreOwnFiles(context: RejoinContext): Promise<void> {
  const { user, pgdata } = context.installation;
  const saved = savedDirectory(context.installation);
  await moveWhole(
    context,
    listDirectory(user, saved).filter((name) => name !== transitName),
    saved,
    pgdata,
  );
}

/** Replaces the entries in `to`. Between two file systems too, an entry never has its name while it is incomplete. */
async function moveWhole(context: RejoinContext, names: readonly string[], from: string, to: string): Promise<void> {
  const { installation, signal } = context;
  for (const name of names) {
    const [source, target] = [join(from, name), join(to, name)];
    const rename = (old: string, path: string): void => withRightsOf(installation.user, () => renameDurably(old, path));
    ensureDirectory(installation.user, to);
    await removeTree(context, target);
    if ((await attempt(() => rename(source, target))).ok) continue;
    const [arriving, leaving] = [join(to, transitName), join(from, transitName)];
    for (const path of [arriving, leaving]) await removeTree(context, path);
    await runUtility(installation, 'cp', ['-aT', '--', source, arriving], signal);
    await runUtility(installation, 'sync', ['-f', to], signal);
    rename(arriving, target);
    rename(source, leaving);
    await removeTree(context, leaving);
  }
}

/** Takes those of the primary's other files whose names are free on this node. */
export async function adoptMissingFiles(context: RejoinContext, staging: string): Promise<void> {
  const { installation } = context;
  const { user, pgdata, config } = installation;
  const has = (path: string): boolean => entryAt(user, path) !== undefined;
  const names = ownEntries(installation, staging).filter(
    (name) => has(join(staging, name)) && !has(join(pgdata, name)),
  );
  await moveEntries(context, names, staging, pgdata);
  if (config.startsWith(`${pgdata}/`) && !has(config)) await fetchLinkedFile(context, config);
  const inUse = filesInUse(installation);
  for (const file of namedFiles(installation, fileSettings))
    if (inUse.includes(file) && !has(file)) await fetchLinkedFile(context, file);
  // An unused setting may name a file that the system user cannot reach.
  await attempt(() => protectKey(context));
}

/** pg_basebackup skips symbolic links, and SQL cannot read where they lead. */
async function fetchLinkedFile({ installation, primary, server }: RejoinContext, file: string): Promise<void> {
  const { user, pgdata } = installation;
  const path = sqlLiteral(relative(pgdata, file));
  const [hex] = await primary.ask(`SELECT encode(pg_read_binary_file(${path}, 0, ${fetchedBytesMax}, true), 'hex')`);
  if (!hex || hex.length === 2 * fetchedBytesMax) return;
  ensureDirectory(user, dirname(file));
  replaceFile(user, file, Buffer.from(hex, 'hex'), { mode: 0o600, flush: true });
  server.options.log(
    'warning',
    `The primary reaches ${file} through a symbolic link, and this node has got a copy of the file. Replace the copy with a link if the file is renewed elsewhere.`,
  );
}

/** PostgreSQL accepts the mode 0640 for a key of root, but not for a copy that belongs to the system user. */
async function protectKey(context: RejoinContext): Promise<void> {
  const { user } = context.installation;
  for (const key of namedFiles(context.installation, { ssl_key_file: 'server.key' })) {
    const status = entryAt(user, key);
    if (status?.isFile() !== true || status.uid !== user.uid) continue;
    withRightsOf(user, () => chmodSync(key, status.mode & 0o600));
    await flush(context, [key]);
  }
}
