/** Preserves this node's configuration inside the data directory, which a rewind or copy replaces with the primary's. */
import { dirname, join, relative, resolve } from 'node:path';
import { readConfiguration } from '../server/configuration.ts';
import { runUtility } from '../server/programs.ts';
import type { Installation } from '../server/types.ts';
import { ensureDirectory, exists, listDirectory } from '../server/user-files.ts';
import type { RejoinContext } from './context.ts';
import { flush, removeTree } from './storage.ts';

const fileSettings: Readonly<Record<string, string>> = {
  hba_file: 'pg_hba.conf',
  ident_file: 'pg_ident.conf',
  ssl_cert_file: 'server.crt',
  ssl_key_file: 'server.key',
  ssl_ca_file: '',
  ssl_crl_file: '',
};

const savedDirectory = ({ workDirectory }: Installation): string => join(workDirectory, 'configuration');

/** Returns paths that are relative to the data directory. */
function ownFiles(installation: Installation): string[] {
  const { user, pgdata } = installation;
  const { files, values } = readConfiguration(installation);
  const named = Object.entries(fileSettings).map(([name, byDefault]) => resolve(pgdata, values.get(name) ?? byDefault));
  const inside = [...files, ...named].filter((file) => file.startsWith(`${pgdata}/`) && exists(user, file));
  return [...new Set(inside)].map((file) => relative(pgdata, file));
}

/** Returns the files that it has saved. */
export async function saveOwnFiles(context: RejoinContext): Promise<string[]> {
  const { installation } = context;
  const saved = savedDirectory(installation);
  await removeTree(context, saved);
  ensureDirectory(installation.user, saved);
  const files = ownFiles(installation);
  await copyEntries(context, [...new Set(files.map((file) => file.replace(/\/.*/, '')))], installation.pgdata, saved);
  return files.map((file) => join(installation.pgdata, file));
}

export async function restoreOwnFiles(context: RejoinContext, target: string): Promise<void> {
  const { installation, signal } = context;
  const saved = savedDirectory(installation);
  const names = listDirectory(installation.user, saved);
  // A directory of includes must not keep the primary's additional files.
  await runUtility(installation, 'rm', ['-rf', '--', ...names.map((name) => join(target, name))], signal);
  await copyEntries(context, names, saved, target);
}

async function copyEntries(context: RejoinContext, names: readonly string[], from: string, to: string): Promise<void> {
  const { installation, signal } = context;
  const { user } = installation;
  if (names.length === 0) return;
  await runUtility(installation, 'cp', ['-a', '-t', to, '--', ...names.map((name) => join(from, name))], signal);
  const tree = (path: string): string[] =>
    exists(user, `${path}/.`) ? [path, ...listDirectory(user, path).flatMap((name) => tree(join(path, name)))] : [path];
  const copies = names.flatMap((name) => tree(join(to, name))).filter((path) => exists(user, path));
  await flush(context, [...copies, to, dirname(savedDirectory(installation))]);
}
