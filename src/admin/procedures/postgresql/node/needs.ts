/** Lists what a database needs of its machine, and checks the future replica's machine against that list. */
import { createHash } from 'node:crypto';
import { existsSync, statfsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { failure, type Result, success } from '../../../../core/base/result.ts';
import { findUser, type User } from '../../../../io/system/users.ts';
import { isForNetwork, readRules, rulesWithoutPassword, ruleText } from '../../../../postgresql/access/rules.ts';
import { readConfiguration } from '../../../../postgresql/server/configuration.ts';
import { findPostmaster } from '../../../../postgresql/server/processes.ts';
import { runProgram, runUtility } from '../../../../postgresql/server/programs.ts';
import type { Installation } from '../../../../postgresql/server/types.ts';
import { exists, listDirectory, readText } from '../../../../postgresql/server/user-files.ts';
import { runProgram as runAsRoot } from '../../init/systemd.ts';
import { databasesOf, valuesOf } from './clusters.ts';
import { installedLibraries, usedLibraries } from './collations.ts';
import { dependentUnits } from './dependent-units.ts';
import { localSlots, unloggedData } from './restart-checks.ts';
import { admitsRemoteClients } from './settings-text.ts';
import type { Description, Needs, NodeSteps } from './steps.ts';

const megabyte = 1 << 20;
const walReserveBytes = 128 * megabyte;

const digestOf = (user: User, path: string): string =>
  createHash('sha256')
    .update(readText(user, path) ?? '')
    .digest('hex');

export async function describe(installation: Installation): Promise<Description> {
  const { user, pgdata, config } = installation;
  const { values, files, hbaFile } = readConfiguration(installation);
  const setting = (...names: string[]): string[] => names.flatMap((name) => values.get(name) || []);
  const isLeftBehind = (path: string): boolean =>
    ![pgdata, dirname(config)].some((folder) => path.startsWith(`${folder}/`)) && exists(user, path);
  const usesTls = /^(on|true|yes|1)$/i.test(values.get('ssl') ?? '');
  const tls = usesTls
    ? setting('ssl_cert_file', 'ssl_key_file', 'ssl_ca_file', 'ssl_crl_file', 'ssl_dh_params_file')
    : [];
  const preloaded = setting('shared_preload_libraries', 'session_preload_libraries').flatMap((list) =>
    list.split(/[\s,"]+/),
  );
  const contents = await needsOfContents(installation, preloaded);
  const present = [...tls.map((path) => resolve(pgdata, path)), ...contents.libraries].filter(isLeftBehind);
  const identical = [...files, hbaFile, ...setting('ident_file')].filter(isLeftBehind);
  return {
    units: await dependentUnits(installation),
    unloggedTable: await unloggedData(installation),
    listenAddresses: values.get('listen_addresses') ?? 'localhost',
    hbaFile,
    admitsRemoteClients: admitsRemoteClients(readText(user, hbaFile) ?? ''),
    openRules: rulesWithoutPassword(readRules(user, hbaFile)).map((rule) => ({
      text: ruleText(rule),
      isForNetwork: isForNetwork(rule),
    })),
    localSlots: await localSlots(installation),
    needs: {
      collationLibraries: await usedLibraries(installation),
      bytes: contents.bytes,
      tablespaces: contents.tablespaces,
      files: [
        ...present.map((path) => ({ path })),
        ...identical.map((path) => ({ path, digest: digestOf(user, path) })),
      ],
      locales: [...new Set([...setting('lc_messages', 'lc_monetary', 'lc_numeric', 'lc_time'), ...contents.locales])],
    },
  };
}

async function needsOfContents(
  installation: Installation,
  preloaded: readonly string[],
): Promise<Omit<Needs, 'files'> & { readonly libraries: readonly string[] }> {
  const { pgdata, bindir } = installation;
  const filesOf = (folder: string, names: readonly string[]): string[] =>
    [...new Set(names)].map((name) => resolve(folder, `${name.replace(/^\$libdir\/|\.so$/g, '')}.so`));
  if (findPostmaster(installation) === undefined) {
    const size = await runUtility(installation, 'du', ['-sk', join(pgdata, 'base')], AbortSignal.timeout(300_000));
    const libraries = filesOf(join(bindir, '../lib'), preloaded);
    return { bytes: Number.parseInt(size, 10) * 1024, locales: [], tablespaces: [], libraries };
  }
  const select = (value: string, from: string, database?: string): Promise<string[]> =>
    valuesOf(installation, `SELECT DISTINCT ${value} AS value FROM ${from}`, database);
  const names = [...preloaded];
  for (const database of await databasesOf(installation))
    names.push(...(await select('probin', 'pg_proc WHERE probin IS NOT NULL', database)));
  const [folder = ''] = await select('setting', "pg_config WHERE name = 'PKGLIBDIR'");
  return {
    bytes: Number(await select("pg_tablespace_size('pg_default')", 'pg_tablespace WHERE oid = 1663')),
    locales: await select('unnest(ARRAY[datcollate, datctype])', 'pg_database'),
    tablespaces: await select(
      'pg_tablespace_location(oid)',
      "pg_tablespace WHERE pg_tablespace_location(oid) LIKE '/%'",
    ),
    libraries: filesOf(folder, names),
  };
}

const nearestExisting = (path: string): string => (existsSync(path) ? path : nearestExisting(dirname(path)));

async function missingLocale(wanted: readonly string[]): Promise<string | undefined> {
  const normal = (name: string): string => name.toLowerCase().replaceAll('-', '');
  const listed = await runAsRoot(['locale', '-a']);
  return listed.ok ? wanted.find((name) => !normal(listed.value).split('\n').includes(normal(name))) : undefined;
}

export async function checkReplica(
  node: string,
  { location, needs, setAside }: Parameters<NodeSteps['checkReplica']>[0],
): Promise<Result<void>> {
  const { pgdata, config, version } = location;
  const user = await findUser(location.systemUser);
  const program = user && (await runProgram({ ...location, user }, 'postgres', ['-V'], { timeoutMs: 30_000 }));
  if (user === undefined || Number(/\) (\d+)/.exec(program?.stdout ?? '')?.[1]) !== version)
    return failure('postgresql-not-installed', { node, version });
  const lacks = (what: string): Result<void> => failure('postgresql-peer-lacks', { node, what });
  for (const { path, digest } of needs.files) {
    if (!exists(user, path)) return lacks(`the file ${path}`);
    if (digest !== undefined && digest !== digestOf(user, path)) return lacks(`an identical copy of ${path}`);
  }
  const locale = await missingLocale(needs.locales);
  if (locale !== undefined) return lacks(`the locale ${locale}`);
  const installed = await installedLibraries({ ...location, user });
  for (const { name: library, version: needed } of needs.collationLibraries ?? []) {
    const found = installed.find(({ name }) => name === library)?.version ?? 'none';
    if (found !== needed) return failure('postgresql-collations-differ', { node, library, needed, found });
  }
  const tablespace = needs.tablespaces.find((path) => !exists(user, `${path}/.`));
  if (tablespace !== undefined) return lacks(`the directory ${tablespace}, empty and owned by ${user.name}`);
  const hasFiles = (path: string): boolean =>
    existsSync(path) && listDirectory(user, path).some((name) => name !== 'lost+found');
  const isMovable = (path: string): boolean => {
    const parent = statSync(dirname(path));
    return parent.uid === user.uid && parent.dev === statSync(path).dev;
  };
  const moved = setAside.flatMap((cluster) => [cluster.pgdata, dirname(cluster.config)]);
  // pg_dropcluster leaves the files that it does not know. They are set aside when the settings arrive.
  if (location.debianCluster !== undefined && !existsSync(config)) moved.push(dirname(config));
  const path = [pgdata, dirname(config), ...needs.tablespaces, ...moved].find(
    (folder) => hasFiles(folder) && !(moved.includes(folder) && isMovable(folder)),
  );
  if (path !== undefined) return failure('postgresql-directory-occupied', { node, path });
  const { bavail, bsize } = statfsSync(nearestExisting(pgdata));
  const freeMb = Math.floor((bavail * bsize) / megabyte);
  const neededMb = Math.ceil((1.1 * needs.bytes + walReserveBytes) / megabyte);
  return freeMb < neededMb
    ? failure('postgresql-no-space', { node, path: pgdata, freeMb, neededMb })
    : success(undefined);
}
