/** Tells a volume that is not mounted from a directory that was emptied. */
import { readFileSync } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { realFileOperations as files } from '../../io/files/file-operations.ts';
import { realPath } from './installation.ts';
import { entryAt, holdsDatabase, linkedTablespaces, tablespaceEntries, walEntries } from './layout.ts';
import { ServerError } from './outcome.ts';
import type { Installation, ServerOptions } from './types.ts';
import { listDirectory } from './user-files.ts';

/** A directory of the database that may have a volume of its own. */
export interface Area {
  readonly path: string;
  readonly hasData: boolean;
}

const memoryFile = ({ stateDirectory }: ServerOptions): string => join(stateDirectory, 'volumes');
const tablespacesFile = ({ stateDirectory }: ServerOptions): string => join(stateDirectory, 'tablespaces');
const textOf = (file: string): Promise<string> => readFile(file, 'utf8').catch(() => '');
const unescaped = (field: string): string =>
  field.replace(/\\([0-7]{3})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 8)));

/** The root directory contains nothing by this test, because it is always mounted. */
const contains = (mount: string, path: string): boolean => mount !== '' && `${path}/`.startsWith(`${mount}/`);

export function mountPoints(): string[] {
  const lines = readFileSync('/proc/self/mountinfo', 'utf8').split('\n');
  return lines.filter((line) => !line.includes(' - autofs ')).map((line) => unescaped(line.split(' ')[4] ?? ''));
}

/** Returns each mount point with the file that declares it. */
async function declaredMounts(etc: string): Promise<Map<string, string>> {
  const [fstab, units] = [join(etc, 'fstab'), join(etc, 'systemd/system')];
  const declared = new Map<string, string>();
  for (const [, path = ''] of (await textOf(fstab)).matchAll(/^[ \t]*[^#\s]\S*[ \t]+(\/\S*)/gm))
    declared.set(resolve(unescaped(path)), fstab);
  for (const name of (await readdir(units).catch(() => [])).filter((unit) => unit.endsWith('.mount'))) {
    const path = /^\s*Where *= *(\/.*)/m.exec(await textOf(join(units, name)))?.[1];
    if (path !== undefined) declared.set(resolve(path.trim()), join(units, name));
  }
  return declared;
}

export function areasOf(installation: Installation): Area[] {
  const { pgdata } = installation;
  const wal = join(pgdata, 'pg_wal');
  return [
    { path: pgdata, hasData: holdsDatabase(installation) },
    { path: wal, hasData: walEntries(installation, wal).some((name) => /^\d/.test(name)) },
    ...linkedTablespaces(installation, pgdata).map(({ location }) => ({
      path: location,
      hasData: tablespaceEntries(installation, location).length > 0,
    })),
  ];
}

/** Records the mount points under the database, because a script or ZFS may mount them without a declaration. */
export async function rememberVolumes(options: ServerOptions): Promise<void> {
  const paths = areasOf(options.installation).map(({ path }) => realPath(options.installation.user, path));
  const used = mountPoints().filter((mount) => paths.some((path) => contains(mount, path)));
  await store(memoryFile(options), used);
}

async function store(file: string, lines: readonly string[]): Promise<void> {
  const text = [...new Set(lines)].sort().join('\n');
  if (text === (await textOf(file))) return;
  await files.writeSynced(`${file}.new`, Buffer.from(text));
  await files.rename(`${file}.new`, file);
  await files.syncDirectory(dirname(file));
}

/** Throws if one of the areas belongs on a volume that is not mounted. Only tests pass `etc`. */
export async function requireVolumes(options: ServerOptions, areas: readonly Area[], etc = '/etc'): Promise<void> {
  const { user, pgdata } = options.installation;
  const memory = memoryFile(options);
  const remembered = (await textOf(memory)).split('\n');
  const declared = await declaredMounts(etc);
  const mounted = mountPoints();
  // A move onto a volume often leaves the old directory under the mount point. A move off the volume creates a new one.
  const isLeftOver = async (): Promise<boolean> =>
    (entryAt(user, join(pgdata, 'PG_VERSION'))?.birthtimeMs ?? 0) < (await stat(memory)).mtimeMs;
  for (const { path, hasData } of areas) {
    const real = realPath(user, path);
    const expected = [...remembered, ...(hasData ? [] : declared.keys())];
    const missing = expected.find((mount) => contains(mount, real) && !mounted.includes(mount));
    if (missing === undefined) continue;
    if (hasData && !declared.has(missing) && !(path === pgdata && (await isLeftOver()))) continue;
    const sources = [declared.get(missing) ?? [], remembered.includes(missing) ? memory : []].flat();
    throw new ServerError(
      'not-mounted',
      `The volume ${missing} is not mounted, and PostgreSQL needs it for ${path}. Mount it, and the node continues. If you no longer use that volume, remove it from ${sources.join(' and ')}.`,
    );
  }
}

/** Records the tablespaces that hold tables. One for temporary files may be empty after each boot. */
export async function rememberTablespaces(options: ServerOptions): Promise<void> {
  const { installation } = options;
  const inside = (folder: string): string[] =>
    listDirectory(installation.user, folder).filter((name) => /^\d+$/.test(name));
  const holdsTables = (folder: string): boolean =>
    inside(folder).some((database) => inside(join(folder, database)).length > 0);
  const known = (await textOf(tablespacesFile(options))).split('\n');
  const used = linkedTablespaces(installation, installation.pgdata).filter(
    ({ oid, location }) =>
      known.includes(oid) ||
      tablespaceEntries(installation, location).some((name) => holdsTables(join(location, name))),
  );
  await store(
    tablespacesFile(options),
    used.map(({ oid }) => oid),
  );
}

/** Returns the directory of a tablespace that has lost its files. The server would start without noticing that. */
export async function lostTablespace(options: ServerOptions): Promise<string | undefined> {
  const { installation } = options;
  const used = (await textOf(tablespacesFile(options))).split('\n');
  return linkedTablespaces(installation, installation.pgdata).find(
    ({ oid, location }) => used.includes(oid) && tablespaceEntries(installation, location).length === 0,
  )?.location;
}
