/** docs/recipes/postgresql, from two fresh installations to the removal. */
import assert from 'node:assert/strict';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import { sql } from '../postgresql/pair.ts';
import { add, answering, expectFailure, expectSynchronous, freshCluster, settings, shell } from './add-postgresql.ts';
import { assertNoWarning, type Page } from './page.ts';
import { address, append, expectNoWarnings, healthy, until } from './pair.ts';
import type { Recipe } from './recipe.ts';
import { postgresqlPackages, SqlClient } from './sql-client.ts';

export const postgresql: Recipe = { folder: 'postgresql', mode: 'crm', packages: postgresqlPackages, steps };

const promote = ['pairbeat', 'postgresql', 'promote'];

function steps(site: Site, page: Page): Story {
  const [node1, node2] = site.hosts;
  let client: SqlClient;
  const type = (host: Host, command: string): Promise<string> =>
    page.type(host, command, { NODE: host.name, USER: 'app', DATABASE: 'shop' });
  return {
    'one command gives a synchronous replica, without a warning': async () => {
      await site.both(freshCluster);
      await shell(node1, `echo "work_mem = 7MB" > ${settings}/conf.d/tuning.conf`);
      const { code, stdout } = await answering(node1, page.code('pairbeat add'), 'y');
      assert.equal(code, 0, stdout);
      assertNoWarning('the set-up', stdout);
      assert.match(stdout, /restarts once.*Set up PostgreSQL\?.*psql -h 192.168.122.100/);
      await expectSynchronous(node1);
      assert.equal(node2.read(`${/keep it as (\S+)/.exec(stdout)?.[1]}/PG_VERSION`), '17\n');
      assert.equal(await sql(node2, 'show work_mem'), '7MB');
      await expectNoWarnings(site, 'crm');
    },
    'the first user connects': async () => {
      const createUser = page.code('runuser -u postgres -- createuser', { USER: 'app' });
      await shell(node1, `printf 'secret\\nsecret\\n' | setsid -w ${createUser}`);
      await type(node1, 'runuser -u postgres -- createdb');
      await shell(
        node2,
        `echo 'select 1' | PGPASSWORD=secret ${page.code('psql -h', { USER: 'app', DATABASE: 'shop' })}`,
      );
      client = await SqlClient.open(site, node1);
    },
    'no log or journal has the password': async () => {
      const [password] = /\b[\da-f]{48}\b/.exec(await node1.must(['cibadmin', '-Q', '-o', 'resources'])) ?? [];
      assert.ok(password !== undefined);
      const found = await site.both((host) =>
        host.run(['grep', '-rl', password, '/var/log', '/var/lib/heartbeat/journal']),
      );
      assert.deepEqual(
        found.map(({ stdout }) => stdout),
        ['', ''],
      );
    },
    'a repetition on the peer changes nothing': async () => assert.match(await node2.must(add), /already set up/),
    'a drill passes': async () => {
      const { code, stdout } = await answering(node1, page.code('pairbeat drill'), 'y');
      assert.equal(code, 0, stdout);
      await expectSynchronous(node1);
    },
    "after a power cut the node rejoins, and Debian's unit starts nothing": async () => {
      await client.across(() => node1.powerOff(), node2);
      await healthy(node2);
      await expectSynchronous(node2);
      assert.equal((await node1.run(['systemctl', 'is-active', 'postgresql@17-main'])).stdout, 'inactive\n');
    },
    'pgpool sends reads to the replica, and follows a move': async () => {
      await site.both(async (host) => {
        await type(host, 'systemctl disable --now pgpool2');
        await type(host, 'install -g');
      });
      await type(node1, 'crm configure load update pgpool');
      client.port = 5433;
      const readsFrom = (host: Host): Promise<void> =>
        until(`${host.name} answers reads`, async () => {
          const { code, stdout } = await client.query('select host(inet_server_addr())');
          return code === 0 && host.hasAddress(stdout.trim());
        });
      await readsFrom(node1);
      await expectNoWarnings(site, 'crm');
      await client.across(() => type(node1, 'pairbeat move'), node1);
      await readsFrom(node2);
    },
    'a setting that needs a restart is applied node by node': async () => {
      await site.both((host) => append(host, `${settings}/postgresql.conf`, 'max_connections = 120'));
      for (const host of [node2, node1]) {
        await client.across(() => type(host, 'pairbeat standby'), site.peerOf(host));
        await type(host, 'pairbeat online');
        await until('the pair can fail over', async () =>
          /"canFailOver": ?true/.test((await host.run(['pairbeat', 'status', '--json'])).stdout),
        );
      }
      await healthy(node1);
      assert.deepEqual(await site.both((host) => sql(host, 'show max_connections')), ['120', '120']);
      await type(node1, 'crm --force configure delete pgpool');
      await until('pgpool has stopped', async () =>
        (await site.both((host) => host.run(['pgrep', '-x', 'pgpool']))).every(({ code }) => code === 1),
      );
      client.port = 5432;
    },
    'a stale copy is promoted only without a primary, and after a confirmation': async () => {
      await type(node2, 'pairbeat move');
      await expectFailure(node1, [...promote, '--yes'], 'postgresql-peer-is-primary');
      await type(node1, 'pairbeat standby');
      await sql(node2, 'create table given_up ()');
      await node2.must(['crm', '-w', 'node', 'standby', 'node2']);
      await node1.must(['crm', '-w', 'node', 'online', 'node1']);
      await until('the loss can be shown', async () => (await node1.run([...promote, '--dry-run'])).code === 0);
      await expectFailure(node1, promote, 'postgresql-not-confirmed');
      assert.equal(await sql(node1, 'select pg_is_in_recovery()'), 't');
      const { stdout } = await answering(node1, page.code('pairbeat postgresql'), 'y');
      assert.match(stdout, /would be lost.*y\/N.*node1 is the primary now/);
      await client.across(() => type(node2, 'pairbeat online'), node1);
      await healthy(node1);
      assert.equal(await sql(node2, "select to_regclass('given_up')"), '');
    },
    'after the removal the database runs alone, and can be added again': async () => {
      await type(node1, 'pairbeat move');
      const removal = `${page.code('pairbeat remove postgresql')} --yes`;
      assertNoWarning(removal, await node1.must(['bash', '-ec', `${removal} 2>&1`]));
      await type(node2, 'pg_dropcluster');
      assert.equal(await sql(node1, 'create table alone ()', 'select count(*) from pg_replication_slots'), '0');
      assert.ok(!node1.hasAddress(address));
      await node1.must(add);
      await client.across(() => type(node2, 'pairbeat move'), node2);
    },
  };
}
