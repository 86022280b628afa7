/** `npm test -- upgrade-system`: types docs/operate/upgrade-system.md on hosts with Debian 12. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { currentLabMode } from '../../../src/demo/lab/enter.ts';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode } from '../../support/results.ts';
import { enterHosts, skipIf, whyNoHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import { ensureNextRelease, offerNextRelease } from '../hosts/next-release.ts';
import { releaseFiles } from '../hosts/release.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { schema } from '../postgresql/clients.ts';
import { Database, until } from '../postgresql/database.ts';
import { becomeActive, recoversWithoutFindings, reports } from '../postgresql/operation/checks.ts';
import { BackupPage } from '../postgresql/operation/pgbackrest.ts';
import { createCluster, dumpLogs, serviceAddress, sql } from '../postgresql/pair.ts';
import { queryAt } from '../postgresql/session.ts';
import { InitPage } from '../recipes/init-page.ts';
import { addPostgresql } from './database-pair.ts';
import { addStrip, basePackages, initPair, isServed } from './pair.ts';

const packages: readonly string[] = [...basePackages, 'postgresql', 'pgbackrest', 'locales'];
const section = (heading: string): InitPage => new InitPage('operate/upgrade-system.md', heading);
const upgradeMs: number = 1_800_000;

/** apt and PostgreSQL print warnings of their own, so only the exit code counts. */
async function type(host: Host, argv: readonly string[]): Promise<void> {
  const output = await host.must(argv, { timeoutMs: upgradeMs });
  if (process.env['TASKS_TRANSCRIPT']) console.log(output);
}

const runsDebian13 = (host: Host): void => assert.match(host.read('/etc/debian_version'), /^13\./);

function story(site: Site): Story {
  const [node1, node2] = site.hosts;
  const [release, major] = [section('Debian 12 to 13'), section('PostgreSQL 15 to 17')];
  const backups = new BackupPage(site, 15);
  let database: Database;

  async function upgrade(host: Host): Promise<void> {
    // These stand for the answers at a terminal.
    host.write('/etc/apt/apt.conf.d/answers', 'APT::Get::Assume-Yes "true";\nDPkg::Options { "--force-confold"; };\n');
    let hasRebooted = false;
    host.once('up', () => {
      hasRebooted = true;
    });
    const argv = ['env', 'DEBIAN_FRONTEND=noninteractive', ...release.command('pairbeat standby')];
    // The reboot may end the command, so its exit code means nothing.
    const { stdout } = await host.run(argv, { timeoutMs: upgradeMs });
    await until(`${host.name} has rebooted after:\n${stdout.slice(-3000)}`, () => hasRebooted);
    runsDebian13(host);
    await database.serves(site.peerOf(host));
    await until(`${host.name} has joined`, async () =>
      /Node \S+: standby/.test((await host.run(['crm', 'status'])).stdout),
    );
    await type(host, release.command('pairbeat online'));
    await database.recovers();
  }

  return {
    'PostgreSQL 15 replicates a database whose index depends on the C library': async () => {
      await site.both(async (host) => {
        host.write('/etc/locale.gen', 'en_US.UTF-8 UTF-8\n');
        await host.must(['locale-gen']);
        await createCluster(host);
      });
      await sql(node1, schema, "create database shop template template0 locale 'en_US.UTF-8'");
      await sql(
        node1,
        '\\connect shop',
        'create table names (name text primary key)',
        "insert into names values ('a')",
      );
      await node1.must(addPostgresql);
      database = new Database(site, undefined);
      await recoversWithoutFindings(database);
    },
    'pgBackRest archives and backs up that database': async () => {
      await backups.setUp(database);
      await node1.must(['pairbeat', 'move', node1.name]);
      await database.serves(node1);
      await recoversWithoutFindings(database);
      assert.equal((await backups.labels(node1)).length, 1);
    },
    "the replica's host is upgraded under writing clients, and the status names the collation": async () => {
      await upgrade(node2);
      await reports(node2, /another version of a collation/);
    },
    'the upgraded host becomes the primary, and rebuilds the indexes': async () => {
      await type(node2, release.command('pairbeat move'));
      await type(node2, release.command('runuser'));
      await database.serves(node2);
      await isServed();
    },
    'the other host is upgraded, and no write or finding is left behind': async () => {
      await upgrade(node1);
      await recoversWithoutFindings(database);
    },
    'the database changes to PostgreSQL 17 with every write': async () => {
      await type(node2, major.command('pairbeat remove'));
      await type(node2, major.command('pg_ctlcluster'));
      await site.both((host) => type(host, major.command('sed')));
      await type(node2, major.command('runuser'));
      await type(node1, major.command('pg_dropcluster'));
      const add = major.command('pairbeat add').map((word) => word.replace('192.168.122.100', serviceAddress));
      await type(node2, add);
      await type(node2, major.command('systemctl start'));
      await type(node2, major.command('pg_dropcluster'));
      await recoversWithoutFindings(database);
      assert.match((await queryAt(serviceAddress, 'show server_version', 60_000))?.[0] ?? '', /^17\./);
    },
    'the upgraded pair survives a power cut': async () => {
      await site.syncSetUp();
      await database.survivesLossOf(node2);
      await isServed();
    },
    'the other host continues the archive and the backups': async () => {
      await node2.powerOn();
      await recoversWithoutFindings(database);
      await site.both((host) => becomeActive(host, 'pgbackrest-backup.timer'));
      await backups.archiveLastWal(node1);
      await type(node1, major.command('systemctl start'));
      assert.equal((await backups.labels(node1)).length, 3);
    },
  };
}

if (currentLabMode() === undefined) skipIf(whyNoHosts('debian12'));
const repository: string = ensureNextRelease(packages);

await enterHosts(import.meta.url, { system: 'debian12', packages, packageFile: releaseFiles().deb }, async (site) => {
  const hasPassed = await reportStory('upgrade', {
    'pairbeat init sets a pair up on Debian 12': async () => {
      await offerNextRelease(site, repository);
      await initPair(site, '--deadtime', '15');
      await addStrip(site);
    },
    ...story(site),
  });
  if (!hasPassed) await dumpLogs(site, join(projectRoot, 'tmp/upgrade-system'));
  return exitCode();
});
