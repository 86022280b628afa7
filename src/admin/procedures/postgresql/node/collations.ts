/** Finds the libraries that define the database's sort orders. With another version, an index can miss rows. */
import { join } from 'node:path';
import { findPostmaster } from '../../../../postgresql/server/processes.ts';
import { runProgram } from '../../../../postgresql/server/programs.ts';
import type { Installation } from '../../../../postgresql/server/types.ts';
import { databasesOf, valuesOf } from './clusters.ts';
import type { CollationLibrary } from './steps.ts';

/** PostgreSQL records no version for a collation that compares bytes or code points. */
const defaultProviderSql = (version: number): string =>
  version >= 15
    ? 'datlocprovider AS value FROM pg_database WHERE pg_database_collation_actual_version(oid) IS NOT NULL'
    : `'c'::"char" AS value FROM pg_database WHERE datcollate !~* '^(C|POSIX)([.]|$)'`;
const providersSql = (version: number): string => `
  SELECT ${defaultProviderSql(version)}
  UNION SELECT collprovider FROM pg_collation WHERE collversion IS NOT NULL
    AND oid IN (SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass UNION SELECT attcollation FROM pg_attribute)`;

/** A library that the server does not load is left out. */
export async function installedLibraries({
  user,
  bindir,
}: Pick<Installation, 'user' | 'bindir'>): Promise<CollationLibrary[]> {
  const output = async (name: string, argument: string): Promise<string> =>
    (await runProgram({ user, bindir: '/usr/bin', pgdata: '' }, name, [argument], { timeoutMs: 30_000 })).stdout;
  const versions = {
    glibc: /^glibc (\S+)/.exec(await output('getconf', 'GNU_LIBC_VERSION'))?.[1],
    ICU: /libicui18n\.so\.(\d+)/.exec(await output('ldd', join(bindir, 'postgres')))?.[1],
  };
  return (['glibc', 'ICU'] as const).flatMap((name) => {
    const version = versions[name];
    return version === undefined ? [] : [{ name, version }];
  });
}

/** A stopped server may use every library. */
export async function usedLibraries(installation: Installation): Promise<CollationLibrary[]> {
  const installed = await installedLibraries(installation);
  if (findPostmaster(installation) === undefined) return installed;
  const providers: string[] = [];
  for (const database of await databasesOf(installation))
    providers.push(...(await valuesOf(installation, providersSql(installation.version), database)));
  return installed.filter(({ name }) => providers.includes(name === 'ICU' ? 'i' : 'c'));
}
