/** Debian's units and timers beside the agent, from the set-up to the removal. */
import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import type { Host } from '../../hosts/host.ts';
import type { Site } from '../../hosts/site.ts';
import type { Story } from '../../hosts/steps.ts';
import { InitPage } from '../../recipes/init-page.ts';
import { type Database, until } from '../database.ts';
import { useWal } from '../faults.ts';
import { serviceAddress, sql } from '../pair.ts';
import { addDatabase, prepareHosts } from '../set-up.ts';
import {
  becomeActive,
  dumpTimer,
  move,
  recoversWithoutFindings,
  reports,
  serverUnit,
  systemctl,
  unitsStartNoServer,
} from './checks.ts';

const backups: string = '/var/backups/postgresql/17-main';
const backupUnits: readonly string[] = [
  dumpTimer,
  'pg_basebackup@17-main.timer',
  'pg_receivewal@17-main.service',
  'pg_compresswal@17-main.timer',
];

async function receiveWal(site: Site, primary: Host): Promise<void> {
  const receivers =
    "select count(*) from pg_stat_replication where application_name like 'pg_receivewal%' and state = 'streaming'";
  await site.both((host) =>
    until(`pg_receivewal streams on ${host.name}`, async () => (await sql(host, receivers)) === '1'),
  );
  const segment = await sql(primary, 'select pg_walfile_name(pg_current_wal_lsn())');
  await useWal(primary, 1);
  await site.both((host) =>
    until(`${host.name} has received ${segment}`, () => existsSync(host.path(`${backups}/wal/${segment}.gz`))),
  );
}

export function unitStory(site: Site): Story {
  const [node1, node2] = site.hosts;
  let database: Database;
  return {
    'the plan names the dependent units': async () => {
      await prepareHosts(site);
      node1.write(
        '/etc/systemd/system/shop.service',
        `[Unit]\nRequires=${serverUnit}.service\n[Service]\nExecStart=sleep infinity\n`,
      );
      await systemctl(node1, 'enable', '--now', ...backupUnits);
      await systemctl(node1, 'start', 'shop');
      await node1.syncSetUp();
      const plan = await node1.must(['pairbeat', 'add', 'postgresql', '--address', serviceAddress, '--dry-run']);
      assert.match(plan, /backups .*pg_dump@17-main\.timer.*warning .*it:\s+shop\.service\n/s);
      database = await addDatabase(site);
      await database.recovers();
    },
    'backups that only one node has are a note, and a warning while it is down': async () => {
      await reports(node1, /^note: .*only on node1.*systemctl enable .*pg_dump@17-main\.timer.* on node2/);
      await database.survivesLossOf(node1);
      await reports(node2, /^warning: Some backups have stopped/);
    },
    'the backup units run after a boot, and when they are enabled later': async () => {
      await node1.powerOn();
      await systemctl(node2, 'enable', ...backupUnits);
      await site.both((host) => becomeActive(host, ...backupUnits));
      await recoversWithoutFindings(database);
      await receiveWal(site, node2);
    },
    'after a move both nodes make backups, and a dump can be restored': async () => {
      await receiveWal(site, (await move(database)).primary);
      // A base backup would wait for a spread checkpoint.
      await site.both((host) => sql(host, 'checkpoint'));
      await site.both((host) => systemctl(host, 'start', 'pg_basebackup@17-main', 'pg_dump@17-main'));
      const dump = readdirSync(node2.path(backups)).find((name) => name.endsWith('.dump'));
      await node2.must(['pg_restorecluster', '--start', '17', 'copy', `${backups}/${dump}`], { timeoutMs: 120_000 });
      await node2.must(['runuser', '-u', 'postgres', '--', 'psql', '--cluster', '17/copy', '-c', 'delete from ledger']);
      await node2.must(['pg_dropcluster', '--stop', '17', 'copy']);
    },
    "neither systemctl nor the package's scripts stop a server": async () => {
      const starts = (): Promise<string[]> => site.both((host) => sql(host, 'select pg_postmaster_start_time()'));
      const before = await starts();
      await site.both(async (host) => {
        for (const verb of ['start', 'restart', 'stop']) await systemctl(host, verb, serverUnit, 'postgresql');
        await host.must(['dpkg-reconfigure', '-f', 'noninteractive', 'postgresql-17']);
      });
      assert.deepEqual(await starts(), before);
    },
    'no unit starts the former primary in standby': () => unitsStartNoServer(node1),
    'a start by hand gives a standby': async () => {
      const control = ['runuser', '-u', 'postgres', '--', 'pg_ctlcluster', '17', 'main'];
      await node1.must([...control, 'start']);
      assert.equal(await sql(node1, 'select pg_is_in_recovery()'), 't');
      await node1.must([...control, 'stop']);
    },
    'the failed dump is a warning until it is repeated': async () => {
      await node1.must(['pairbeat', 'online', 'node1']);
      await reports(node2, /^warning: The last run of pg_dump@17-main\.service has failed/);
      await database.recovers();
      await systemctl(node1, 'start', 'pg_dump@17-main');
      await recoversWithoutFindings(database);
    },
    "the recipe's removal gives the unit back": async () => {
      database.clients.stop();
      await new InitPage('recipes/postgresql/README.md').type(node2, 'pairbeat remove');
      await becomeActive(node2, serverUnit, ...backupUnits);
      await sql(node2, 'create table alone ()');
      await site.both((host) =>
        until(`${host.name} has no drop-in`, () => !existsSync(host.path('/etc/systemd/system/postgresql@.service.d'))),
      );
    },
    'a unit with PGDATA, as in the RPM layout, starts no server either': async () => {
      const [programs, pgdata, unit] = [
        '/usr/lib/postgresql/17/bin',
        '/var/lib/postgresql/rpm',
        'postgresql-17.service',
      ];
      const text = `[Service]\nType=notify\nUser=postgres\nEnvironment=PGDATA=${pgdata}/\nExecStart=${programs}/postgres\nKillMode=mixed\nKillSignal=SIGINT\n`;
      await site.both((host) => host.write(`/usr/lib/systemd/system/${unit}`, text));
      await node1.must([
        'runuser',
        '-u',
        'postgres',
        '--',
        `${programs}/initdb`,
        '-N',
        '--auth-local=peer',
        '-c',
        'port=5440',
        pgdata,
      ]);
      await systemctl(node1, 'start', unit);
      await node1.must([
        'pairbeat',
        'add',
        'postgresql',
        '--address',
        serviceAddress,
        '--cluster',
        pgdata,
        '--name',
        'rpm',
        '--yes',
      ]);
      await node1.must(['crm', '-w', 'resource', 'stop', 'rpm-clone']);
      await site.both(async (host) => {
        await systemctl(host, 'start', unit);
        assert(!existsSync(host.path(`${pgdata}/postmaster.pid`)), `The unit started the server on ${host.name}.`);
      });
    },
  };
}
