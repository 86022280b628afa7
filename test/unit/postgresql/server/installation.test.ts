/** Finds installations in directory trees that imitate the distributions, and writes their settings. */
import { chmodSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readConfiguration, readSettings } from '../../../../src/postgresql/server/configuration.ts';
import { findInstallation } from '../../../../src/postgresql/server/installation.ts';
import { unwrap } from '../../../../src/postgresql/server/outcome.ts';
import { raisedLimits, writeSettings } from '../../../../src/postgresql/server/settings.ts';
import type { InstallationHints } from '../../../../src/postgresql/server/types.ts';
import { otherUsers } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

type Files = Readonly<Record<string, string>>;

const isRoot = process.geteuid?.() === 0;
if (isRoot) needs(otherUsers);

const programs = (bindir: string, version: number): Files =>
  Object.fromEntries(
    ['postgres', 'psql', 'pg_controldata', 'pg_rewind', 'pg_basebackup'].map((name) => [
      `${bindir}/${name}`,
      `#!/bin/sh\necho '${name} (PostgreSQL) ${version}.2'\n`,
    ]),
  );

const debian = (version: number): Files => ({
  ...programs(`usr/lib/postgresql/${version}/bin`, version),
  [`etc/postgresql/${version}/main/postgresql.conf`]: `data_directory = 'ROOT/data${version}' # moved\ninclude_dir 'conf.d'\n`,
});

function machine(files: Files): string {
  const root = temporaryDirectory(0o755);
  for (const [name, text] of Object.entries(files)) {
    const path = join(root, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text.replaceAll('ROOT', root));
    for (const entry of [path, dirname(path)]) chmodSync(entry, 0o777);
  }
  return root;
}

const find = (root: string, hints: InstallationHints = {}): ReturnType<typeof findInstallation> =>
  findInstallation({ systemUser: isRoot ? 'nobody' : userInfo().username, ...hints }, root);

describe('the search for an installation', () => {
  it('takes the version of the Debian cluster, even without data and with newer programs installed', async () => {
    const root = machine({ ...debian(15), ...programs('usr/lib/postgresql/17/bin', 17) });
    expect(unwrap(await find(root))).toMatchObject({ version: 15, pgdata: `${root}/data15`, debianCluster: 'main' });
  });

  it.each([
    ['usr/pgsql-16/bin', 'var/lib/pgsql/16/data'],
    ['usr/bin', 'var/lib/pgsql/data'],
  ])('finds %s and %s', async (bindir, pgdata) => {
    const data = { [`${pgdata}/PG_VERSION`]: '16\n', [`${pgdata}/postgresql.conf`]: '' };
    const root = machine({ ...programs(bindir, 16), ...programs('usr/pgsql-17/bin', 17), ...data });
    expect(unwrap(await find(root))).toMatchObject({ bindir: join(root, bindir), pgdata: join(root, pgdata) });
  });

  it('chooses among several clusters only by pgdata, which may be a link, or by earlier use', async () => {
    const root = machine({ ...debian(15), ...debian(17), 'data17/PG_VERSION': '17' });
    expect(await find(root)).toMatchObject({ problem: { code: 'ambiguous' } });
    symlinkSync('data17', join(root, 'link'));
    expect(unwrap(await find(root, { pgdata: `${root}/link/` })).config).toContain('etc/postgresql/17/main');
    mkdirSync(join(root, 'data15.pairbeat'));
    expect(unwrap(await find(root)).version).toBe(15);
  });

  it.each([
    ['an old version', debian(12), {}, 'unsupported-version'],
    ['programs of another version', { ...debian(17), 'data17/PG_VERSION': '16' }, {}, 'not-installed'],
    ['a machine without a cluster', {}, {}, 'not-installed'],
    ['a relative path', debian(17), { pgdata: 'data' }, 'bad-configuration'],
    ['root as the system user', debian(17), { systemUser: 'root' }, 'bad-configuration'],
  ])('refuses %s', async (_, files, hints, code) => {
    expect(await find(machine(files), hints)).toMatchObject({ problem: { code } });
  });
});

describe('the managed settings', () => {
  it("override weaker values, and keep the administrator's other choices", async () => {
    const root = machine({
      ...debian(17),
      'etc/postgresql/17/main/conf.d/own.conf': "Port 5440\nwal_level='logical'\nwal_recycle = on\nfsync = off\n",
      'data17/postgresql.auto.conf': "synchronous_commit = 'off'\nwork_mem = '7MB'\n",
    });
    const installation = unwrap(await find(root));
    const limits = { maxRetainedWalMb: 64, replicaTimeoutMs: 5000 };
    const options = { installation, stateDirectory: root, replicationUser: 'r', log: () => {}, ...limits };
    const conninfo = "passfile='/it\\'s here'";
    writeSettings(options, { role: 'primary', isSynchronous: false });
    writeSettings(options, { role: 'standby', conninfo });
    const { values } = readSettings(installation.user, [join(dirname(installation.config), 'pairbeat.conf')]);
    expect(Object.fromEntries(values)).toMatchObject({
      wal_level: 'logical',
      fsync: 'on',
      synchronous_commit: 'on',
      synchronous_standby_names: 'pairbeat_replica',
      primary_conninfo: conninfo,
    });
    expect(values.has('wal_recycle')).toBe(false);
    expect(readConfiguration(installation).port).toBe(5440);
    expect(readFileSync(join(root, 'data17/postgresql.auto.conf'), 'utf8')).toBe("work_mem = '7MB'\n");
    expect(readFileSync(installation.config, 'utf8').match(/pairbeat\.conf/g)).toHaveLength(1);
  });

  it('raise only the limits that are too low for a standby', () => {
    const own = new Map(Object.entries({ max_connections: '300', max_replication_slots: '0' }));
    const primary = { max_connections: 200, max_worker_processes: 16, max_wal_senders: 10 };
    expect(raisedLimits(own, primary)).toEqual({ max_worker_processes: 16, max_replication_slots: 4 });
  });
});
