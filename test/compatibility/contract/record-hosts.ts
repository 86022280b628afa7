/**
 * `npm run contract:record-hosts -- RELEASE PACKAGE` freezes the records that a release writes only on whole hosts. Some
 * exist only during a command, so the archive has every version that was seen, as NODE-NUMBER/PATH.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Argument, Command } from 'commander';
import { recordDirectory } from '../../../src/protocol/postgresql.ts';
import { enterHosts } from '../../system/hosts/enter.ts';
import type { Host } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';
import { Database, until } from '../../system/postgresql/database.ts';
import { cutAllPower, cutReplication, restoreReplication } from '../../system/postgresql/faults.ts';
import { dataDirectoryOf, sql } from '../../system/postgresql/pair.ts';
import { attachWatchdogs } from '../../system/postgresql/witness.ts';
import {
  addFenceDevice,
  addPostgresql,
  bothReturn,
  init,
  install,
  packages,
} from '../../system/tasks/database-pair.ts';
import { acceptDataAndRehearsal, failStart, performTasks, taskRecords } from './host-tasks.ts';
import { isAtLeast, packStoredFiles, type Release, releases } from './releases.ts';

const [release, packageFile] = new Command('npm run contract:record-hosts --')
  .addArgument(new Argument('<release>').choices(releases))
  .argument('<package>', 'the Debian package of that release')
  .parse().processedArgs as [Release, string];
const stateDir: string = '/var/lib/heartbeat';

function keepVersions(host: Host, folder: string): NodeJS.Timeout {
  const ofAgent = ['record.json', 'unfinished-rejoin', 'volumes', 'tablespaces', 'backup-units-of-peer'].map((name) =>
    join(recordDirectory('.', dataDirectoryOf(host)), name),
  );
  const inStateDir = ['init.json', 'postgresql-setup.json', 'watchdog-tests.json', ...ofAgent, ...taskRecords];
  const seen = new Set<string>(['']);
  return setInterval(() => {
    for (const name of [...inStateDir, 'files.json']) {
      const text = host.read(join(inStateDir.includes(name) ? stateDir : '/etc/ha.d', name));
      if (seen.has(text)) continue;
      const copy = join(folder, `${host.name}-${String(seen.size).padStart(3, '0')}`, name);
      mkdirSync(dirname(copy), { recursive: true });
      writeFileSync(copy, text);
      seen.add(text);
    }
  }, 5);
}

async function rewind(database: Database): Promise<void> {
  const { primary } = await database.redundant();
  await cutReplication();
  await sql(primary, 'set synchronous_commit = local; create table diverged (n integer)');
  await database.survivesLossOf(primary);
  await restoreReplication();
  await database.recovers();
}

async function testWatchdog(database: Database): Promise<void> {
  const { site } = database;
  const line = await attachWatchdogs(site);
  for (const host of site.hosts) host.write('/etc/ha.d/ha.cf', `${host.read('/etc/ha.d/ha.cf')}${line}\n`);
  await cutAllPower(site);
  await bothReturn(site);
  const { replica } = await database.redundant();
  await replica.must(['pairbeat', 'standby']);
  await replica.must(['pairbeat', 'watchdog-test', '--dry-run']);
  await replica.run(['pairbeat', 'watchdog-test', '--yes']);
  await until('the test has an outcome', () => replica.read(`${stateDir}/watchdog-tests.json`).includes('outcome'));
  await replica.must(['pairbeat', 'online']);
}

/** The agent records the volumes and tablespaces when it starts the server. */
async function addTablespace(database: Database): Promise<void> {
  const script = 'mkdir /srv/space && mount --bind /srv/space /srv/space && install -d -o postgres /srv/space/data';
  await database.site.both((host) => host.must(['sh', '-c', script]));
  const { primary, replica } = await database.redundant();
  await sql(primary, "create tablespace space location '/srv/space/data'", 'create table placed () tablespace space');
  await until('the replica has the table', async () => (await sql(replica, "select to_regclass('placed')")) !== '');
  for (const action of ['standby', 'online']) await replica.must(['pairbeat', action]);
  const folder = recordDirectory(stateDir, dataDirectoryOf(replica));
  for (const name of ['volumes', 'tablespaces'])
    await until(`the replica has recorded its ${name}`, () => replica.read(join(folder, name)) !== '');
  await database.redundant();
}

await enterHosts(import.meta.url, { packageFile, packages }, async (site: Site): Promise<number> => {
  const folder = join(site.shared, 'records');
  await install(site);
  const timers = site.hosts.map((host) => keepVersions(host, folder));
  await init(site);
  await addFenceDevice(site);
  const hasTasks = isAtLeast(release, '1.2.0');
  if (hasTasks) {
    await performTasks(site);
    await site.both((host) => host.must(['systemctl', 'enable', 'pg_dump@17-main.timer']));
  }
  const isAtLeast130 = isAtLeast(release, '1.3.0');
  if (isAtLeast130) await acceptDataAndRehearsal(site);
  await site.hosts[0].must(addPostgresql);
  if (isAtLeast130) await site.hosts[0].must(['pairbeat', 'backup', '/mnt/shared/records/pairbeat.backup']);
  const database = new Database(site, undefined);
  await rewind(database);
  await testWatchdog(database);
  if (hasTasks) {
    await addTablespace(database);
    await failStart(site);
  }
  for (const timer of timers) clearInterval(timer);
  packStoredFiles(release, 'hosts', folder);
  return 0;
});
