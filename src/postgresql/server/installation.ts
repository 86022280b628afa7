/** Finds the data directory, the configuration and the programs of the matching version. */
import { realpathSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { findUser, type User } from '../../io/system/users.ts';
import { readSettings } from './configuration.ts';
import { linkTarget } from './layout.ts';
import { attempt, ServerError } from './outcome.ts';
import { runProgram } from './programs.ts';
import type { Installation, InstallationHints, Outcome } from './types.ts';
import { exists, listDirectory, readText } from './user-files.ts';

/** Earlier versions cannot limit the WAL that a slot retains. */
export const oldestVersion = 13;
export const neededPrograms: readonly string[] = ['postgres', 'psql', 'pg_controldata', 'pg_rewind', 'pg_basebackup'];

interface Cluster {
  readonly pgdata: string;
  readonly config: string;
}

/** Only tests pass `root`, below which the distributions' directories are searched. */
export function findInstallation(hints: InstallationHints, root = '/'): Promise<Outcome<Installation>> {
  return attempt(async () => {
    for (const name of ['pgdata', 'config', 'bindir'] as const)
      if (!isAbsolute(hints[name] ?? '/'))
        throw new ServerError('bad-configuration', `${name} must be an absolute path, but is "${hints[name]}".`);
    const user = await findSystemUser(hints.systemUser ?? 'postgres');
    const { pgdata, config } = findCluster(user, hints, root);
    // Root passes the cluster's name to systemctl and pg_ctlcluster, so it must be neither a pattern nor an option.
    const [, debianVersion, debianCluster] = /\/etc\/postgresql\/([\d.]+)\/([\w.][\w.-]*)\/[^/]+$/.exec(config) ?? [];
    const wanted =
      readText(user, join(pgdata, 'PG_VERSION'))?.trim() || debianVersion || /\/pgsql\/(\d+)\//.exec(pgdata)?.[1];
    if (wanted !== undefined) checkVersion(Number(wanted));
    const { bindir, version } = await findPrograms(user, hints.bindir, wanted, root);
    checkVersion(version);
    const workDirectory = `${pgdata}.pairbeat`;
    const logFile =
      debianCluster === undefined
        ? join(workDirectory, 'server.log')
        : join(root, `var/log/postgresql/postgresql-${debianVersion}-${debianCluster}.log`);
    const hasRequireAuth = version >= 16 || (await knowsRequireAuth(user, bindir));
    return { version, bindir, hasRequireAuth, pgdata, config, user, logFile, workDirectory, debianCluster };
  });
}

/** The invalid sslmode prevents a connection. libpq reports it only if it knows all the options. */
async function knowsRequireAuth(user: User, bindir: string): Promise<boolean> {
  const args = ['-Xw', '-d', 'require_auth=none sslmode=invalid'];
  const { stderr } = await runProgram({ user, bindir, pgdata: '' }, 'psql', args, { timeoutMs: 30_000 });
  return stderr.includes('invalid sslmode');
}

async function findSystemUser(name: string): Promise<User> {
  const user = await findUser(name);
  if (user === undefined)
    throw new ServerError('not-installed', `The user ${name} does not exist. Install PostgreSQL, or set system_user.`);
  if (user.uid === 0)
    throw new ServerError('bad-configuration', 'PostgreSQL does not run as root. Change system_user.');
  return user;
}

function checkVersion(version: number): void {
  if (version >= oldestVersion) return;
  const message = `PostgreSQL ${version} is not supported. Upgrade the database to version ${oldestVersion} or newer, such as that of the package postgresql, or postgresql-server on Enterprise Linux.`;
  throw new ServerError('unsupported-version', message);
}

/** Also follows a link into a volume that is not mounted yet, so that the result is the same afterwards. */
export function realPath(user: User, path: string, linksLeft = 4): string {
  if (exists(user, path)) return withRightsOf(user, () => realpathSync(path));
  const parent = realPath(user, dirname(path), linksLeft);
  const entry = join(parent, basename(path));
  const target = linksLeft > 0 && exists(user, `${parent}/.`) ? linkTarget(user, entry) : undefined;
  return target === undefined ? entry : realPath(user, target, linksLeft - 1);
}

function subdirectories(user: User, path: string): string[] {
  if (!exists(user, `${path}/.`)) return [];
  return listDirectory(user, path).map((name) => join(path, name));
}

function clusterOf(user: User, config: string): Cluster {
  const directory = readSettings(user, [config]).values.get('data_directory') ?? '.';
  return { config, pgdata: realPath(user, resolve(dirname(config), directory)) };
}

function findCluster(user: User, hints: InstallationHints, root: string): Cluster {
  const pgdata = hints.pgdata === undefined ? undefined : realPath(user, hints.pgdata);
  if (hints.config !== undefined) return namedCluster(user, hints.config, pgdata);
  const debian = subdirectories(user, join(root, 'etc/postgresql'))
    .flatMap((version) => subdirectories(user, version))
    .map((directory) => join(directory, 'postgresql.conf'))
    .filter((config) => exists(user, config))
    .map((config) => clusterOf(user, config));
  const selfContained = (path: string): Cluster => ({ pgdata: path, config: join(path, 'postgresql.conf') });
  if (pgdata !== undefined) return debian.find((cluster) => cluster.pgdata === pgdata) ?? selfContained(pgdata);
  const homes = ['pgsql', 'postgres', 'postgresql'].map((name) => join(root, 'var/lib', name));
  const others = [...homes, ...subdirectories(user, join(root, 'var/lib/pgsql'))]
    .map((home) => join(home, 'data'))
    .filter((path) => exists(user, path))
    .map((path) => selfContained(realPath(user, path)))
    .filter((other) => !debian.some((cluster) => cluster.pgdata === other.pgdata));
  // The packages of each version create an empty data directory.
  const isUsed = (cluster: Cluster): boolean =>
    exists(user, cluster.config) || exists(user, `${cluster.pgdata}.pairbeat`);
  const used = [...debian, ...others.filter(isUsed)];
  return onlyCluster(user, used.length > 0 ? used : others);
}

function namedCluster(user: User, config: string, pgdata: string | undefined): Cluster {
  const directory = realPath(user, dirname(config));
  const cluster = clusterOf(user, config);
  if (directory === (pgdata ?? cluster.pgdata) && exists(user, directory))
    return { pgdata: directory, config: join(directory, basename(config)) };
  if (directory !== pgdata && !exists(user, config))
    throw new ServerError('not-installed', `${config} does not exist. Correct the parameter config.`);
  return { config, pgdata: pgdata ?? cluster.pgdata };
}

function onlyCluster(user: User, clusters: readonly Cluster[]): Cluster {
  // A cluster that is created later, for example by the package of a newer version, must not stop the managed one.
  const managed = clusters.filter(({ pgdata }) => exists(user, `${pgdata}.pairbeat`));
  const [first, second] = managed.length === 1 ? managed : clusters;
  if (first === undefined)
    throw new ServerError('not-installed', 'No PostgreSQL data directory was found. Create one, or set pgdata.');
  if (second === undefined) return first;
  const list = clusters.map(({ pgdata }) => pgdata).join(', ');
  throw new ServerError('ambiguous', `There are several PostgreSQL data directories: ${list}. Select one with pgdata.`);
}

function programDirectories(user: User, wanted: string | undefined, root: string): string[] {
  const versionOf = (path: string): number => Number(/\d+$/.exec(path)?.[0]);
  const versioned = ['usr/lib/postgresql', 'usr/lib', 'usr']
    .flatMap((parent) => subdirectories(user, join(root, parent)))
    .filter((path) => /\/(postgresql\/?|pgsql-)\d+$/.test(path))
    .filter((path) => wanted === undefined || versionOf(path) === Number(wanted))
    .sort((left, right) => versionOf(right) - versionOf(left));
  const path = [...(process.env['PATH'] ?? '').split(':').filter(isAbsolute), '/usr/bin', '/usr/local/pgsql/bin'];
  return [...versioned.map((directory) => join(directory, 'bin')), ...path.map((directory) => join(root, directory))];
}

async function findPrograms(
  user: User,
  given: string | undefined,
  wanted: string | undefined,
  root: string,
): Promise<{ bindir: string; version: number }> {
  for (const bindir of given === undefined ? programDirectories(user, wanted, root) : [given]) {
    if (!neededPrograms.every((name) => exists(user, join(bindir, name)))) continue;
    const { stdout } = await runProgram({ user, bindir, pgdata: '' }, 'pg_controldata', ['-V'], { timeoutMs: 30_000 });
    const version = /\(PostgreSQL\) (\d+)/.exec(stdout)?.[1];
    if (version !== undefined && version === (wanted ?? version)) return { bindir, version: Number(version) };
  }
  const product = wanted === undefined ? 'PostgreSQL' : `PostgreSQL ${wanted}`;
  const place = given === undefined ? '' : ` in ${given}`;
  throw new ServerError(
    'not-installed',
    `The programs of ${product} (${neededPrograms.join(', ')}) were not found${place}. Install them, or set bindir.`,
  );
}
