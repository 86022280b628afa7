/** Finds the PostgreSQL clusters of this node, and whether anyone has stored anything in them. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readConfiguration } from '../../../../postgresql/server/configuration.ts';
import { queryOnce } from '../../../../postgresql/server/connection.ts';
import { readControlData } from '../../../../postgresql/server/control-data.ts';
import { dataEntries } from '../../../../postgresql/server/data-state.ts';
import { findInstallation } from '../../../../postgresql/server/installation.ts';
import { attempt, unwrap } from '../../../../postgresql/server/outcome.ts';
import { findPostmaster } from '../../../../postgresql/server/processes.ts';
import { runProgram } from '../../../../postgresql/server/programs.ts';
import type { Installation, InstallationHints } from '../../../../postgresql/server/types.ts';
import { exists, listDirectory, readBytes } from '../../../../postgresql/server/user-files.ts';
import type { Cluster, Survey } from './steps.ts';

/** Everything that initdb creates has a lower object ID. */
const firstUserOid = 16_384;
const timeoutMs = 30_000;

const userObjects = `${[
  ['database', 'pg_database', 'datname'],
  ['relation', 'pg_class', 'relname'],
  ['role', 'pg_roles', 'rolname'],
  ['schema', 'pg_namespace', 'nspname'],
  ['function', 'pg_proc', 'proname'],
  ['type', 'pg_type', 'typname'],
  ['tablespace', 'pg_tablespace', 'spcname'],
]
  .map(
    ([kind, table, name]) =>
      `SELECT 'the ${kind} ' || ${name} AS value FROM ${table} WHERE oid >= ${firstUserOid} AND ${name} !~ '^pg_(toast_)?temp_'`,
  )
  .join(' UNION ALL ')}
  UNION ALL SELECT 'a large object' FROM pg_largeobject_metadata
  UNION ALL SELECT 'a prepared transaction' FROM pg_prepared_xacts LIMIT 1`;

/** Returns the column `value`. */
export async function valuesOf(installation: Installation, sql: string, database = 'postgres'): Promise<string[]> {
  return unwrap(await queryOnce(installation, sql, { timeoutMs, database })).map((row) => row['value'] ?? '');
}

export const databasesOf = (installation: Installation): Promise<string[]> =>
  valuesOf(installation, 'SELECT datname AS value FROM pg_database WHERE datallowconn AND datconnlimit <> -2');

async function userDataOfRunning(installation: Installation): Promise<string | undefined> {
  for (const database of await databasesOf(installation)) {
    const [found] = await valuesOf(installation, userObjects, database);
    if (found !== undefined) return found;
  }
  return undefined;
}

async function userDataOfStopped(installation: Installation): Promise<string | undefined> {
  const { user, pgdata } = installation;
  const { stdout } = await runProgram(installation, 'pg_controldata', ['-D', pgdata], { timeoutMs });
  const databases = listDirectory(user, join(pgdata, 'base')).filter((name) => /^\d+$/.test(name));
  // Databases and large objects (catalogue 2995) can be created with a given ID, which the counter does not show.
  const isUntouched =
    /state: +shut down$/m.test(stdout) &&
    Number(/NextOID: +(\d+)/.exec(stdout)?.[1]) < firstUserOid &&
    databases.every(
      (oid) => Number(oid) < firstUserOid && readBytes(user, join(pgdata, 'base', oid, '2995'), 0, 1)?.length === 0,
    );
  return isUntouched ? undefined : 'signs of use (start its server for an exact check)';
}

export async function examine(installation: Installation): Promise<Cluster> {
  const { version, pgdata, config, bindir, user, debianCluster } = installation;
  const isRunning = findPostmaster(installation) !== undefined;
  const isStandby = exists(user, join(pgdata, 'standby.signal'));
  const { port } = readConfiguration(installation);
  const cluster = { version, pgdata, config, bindir, systemUser: user.name, debianCluster, port, isRunning, isStandby };
  if (dataEntries(installation, pgdata).length === 0) return { ...cluster, isStreaming: false };
  const { systemIdentifier: systemId, timeline } = unwrap(await readControlData(installation));
  const found = await attempt(() => (isRunning ? userDataOfRunning : userDataOfStopped)(installation));
  const receivers = await attempt(() =>
    isRunning && isStandby ? valuesOf(installation, 'SELECT status AS value FROM pg_stat_wal_receiver') : [],
  );
  return {
    ...cluster,
    data: { systemId, timeline },
    isStreaming: receivers.ok && receivers.value.includes('streaming'),
    userData: found.ok ? found.value : `contents that cannot be checked (${found.problem.message})`,
  };
}

const namesIn = (path: string): string[] => (existsSync(`${path}/.`) ? readdirSync(path).sort() : []);

export async function findClusters(
  hints: InstallationHints | undefined,
): Promise<Pick<Survey, 'versions' | 'clusters' | 'named' | 'unusable'>> {
  const versions = namesIn('/usr/lib/postgresql')
    .filter((version) => existsSync(`/usr/lib/postgresql/${version}/bin/postgres`))
    .map(Number)
    .sort((left, right) => left - right);
  const debian = namesIn('/etc/postgresql')
    .flatMap((version) => namesIn(`/etc/postgresql/${version}`).map((name) => `/etc/postgresql/${version}/${name}`))
    .map((folder): InstallationHints => ({ config: join(folder, 'postgresql.conf') }))
    .filter(({ config = '' }) => existsSync(config));
  const clusters: Cluster[] = [];
  const unusable: string[] = [];
  let named: Cluster | undefined;
  for (const candidate of [...(hints === undefined ? [] : [hints]), ...(debian.length > 0 ? debian : [{}])]) {
    const found = await attempt(async () => examine(unwrap(await findInstallation(candidate))));
    if (found.ok) {
      if (candidate === hints) named = found.value;
      if (!clusters.some(({ pgdata }) => pgdata === found.value.pgdata)) clusters.push(found.value);
    } else if (Object.keys(candidate).length > 0 || found.problem.code !== 'not-installed')
      unusable.push(`${candidate.config ?? candidate.pgdata ?? 'PostgreSQL'}: ${found.problem.message}`);
  }
  return { versions, clusters, named, unusable };
}
