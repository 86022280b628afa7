/** Tests docs/recipes/mariadb with the stock agent and the distribution's MariaDB. */
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { sleep } from '../../../../src/demo/lab/machine.ts';
import { program } from '../../../../src/demo/lab/pair.ts';
import { seedAddress } from '../../../../src/demo/lab/seed.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import type { Scene } from '../scene.ts';
import {
  type DatabasePair,
  databaseTest,
  inSync,
  must,
  openDatabase,
  prepare as prepareAgain,
  recipeFile,
  runScript,
  usePrivateAgents,
} from './database-pair.ts';
import { outOfSightTest } from './partitioned-primary.ts';

const password = 'replication';
const configuration = '/etc/mysql/mariadb.conf.d';

const query = async (host: Host, text: string): Promise<string> =>
  (await host.exec(['mariadb', '--batch', '--skip-column-names', '--execute', text])).stdout.trim();

/** Creates the package's directories, private to this host and kept across a power cut. */
async function prepare(host: Host): Promise<void> {
  const data = join(host.storage, 'mysql');
  const files = join(host.storage, 'mysql-configuration');
  for (const directory of [data, files]) mkdirSync(directory, { recursive: true });
  await must(host, 'sh', '-c', `cp -n ${configuration}/* ${files}`);
  await usePrivateAgents(host);
  await must(host, 'install', '-d', '-o', 'mysql', data, '/run/mysqld', '/var/log/mysql');
  await must(host, 'mount', '--bind', data, '/var/lib/mysql');
  await must(host, 'mount', '--bind', files, configuration);
}

/** Returns whether the server is writable with up-to-date replicas, or is a replica itself. */
async function stateOf(host: Host): Promise<string> {
  const [readOnly, replicas, isFollowed, follows] = (
    await query(
      host,
      `select @@read_only; select variable_value from information_schema.global_status
       where variable_name in ('rpl_semi_sync_master_clients', 'rpl_semi_sync_master_status', 'rpl_semi_sync_slave_status')
       order by variable_name`,
    )
  ).split('\n');
  if (readOnly === '0') return `primary-${replicas}-${isFollowed}`;
  return follows === 'ON' && !(await lacksWrites(host)) ? 'follows' : 'apart';
}

/** Returns whether the agent has marked the node as lacking writes, which keeps it from taking over. */
async function lacksWrites(host: Host): Promise<boolean> {
  const asked = ['--lifetime', 'forever', '--node', host.name, '--name', 'db-behind', '--query', '--quiet'];
  return (await host.exec(program('crm_attribute', ...asked, '--default', 'no'))).stdout.trim() !== 'no';
}

/** Returns shell code that writes with the application's account, one connection per batch. */
const write = (port: number): string =>
  `for one in $numbers; do echo "insert into ledger values ($one); select $one;"; done |
    timeout 3 mariadb --host=${seedAddress} --port=${port} --user=client --password=client --connect-timeout=1 --skip-column-names --unbuffered shop`;

const mariadb: DatabasePair = {
  recipe: 'mariadb',
  needs: ['/usr/sbin/mariadbd', '/usr/lib/ocf/resource.d/heartbeat/mariadb'],
  instead: { PASSWORD: password },
  prepare,
  needsNames: true,
  async create({ node1, node2 }) {
    await runScript(node1, 'mariadb', 'prepare-node.sh', '1', password);
    const archive = join(node2.storage, 'mariadb.tar');
    await must(node1, 'tar', '-C', '/var/lib/mysql', '-cf', archive, '.');
    await runScript(node2, 'mariadb', 'prepare-node.sh', '2', archive);
  },
  states: async (hosts) => (await Promise.all(hosts.map(stateOf))).join(' '),
  inSync: ['primary-1-ON follows', 'follows primary-1-ON'],
  async createTable(primary) {
    await query(
      primary,
      "create database shop; create table shop.ledger (number bigint primary key); create user client identified by 'client'; grant all on shop.* to client",
    );
  },
  write: write(3306),
  writeHere: 'mariadb --execute "insert into shop.ledger values ($one)"',
  read: "mariadb --batch --skip-column-names --execute 'select number from shop.ledger'",
};

/** Enough rows that replication takes longer than a client would wait. */
const rows = 1_500_000;

/** Tests a large write that the replica has received but may not have applied. */
async function writeMuch(context: LabTestContext): Promise<void> {
  if (mariadb.needs.some((needed) => !existsSync(needed))) context.skip('MariaDB or its agent is not installed');
  const scene = await openDatabase(context, mariadb);
  const [primary, standby] = await inSync(scene, mariadb);
  await query(primary, 'create table shop.large (number int primary key, text char(60))');
  await must(primary, 'mariadb', '--execute', `insert into shop.large select seq, 'x' from shop.seq_1_to_${rows}`);
  const status = await query(primary, "show status like 'rpl_semi_sync_master_%'");
  primary.crash();
  context.note(status.replaceAll('Rpl_semi_sync_master_', '').replaceAll(/\s+/g, ' '));
  await eventually(
    'the other node has taken over',
    () => query(standby, 'select @@read_only'),
    (answer) => answer === '0',
  );
  const found = await query(standby, 'select count(*) from shop.large');
  expectEqual(found, String(rows), `rows of the acknowledged write (${status})`);
}

/** Tests that the node which lacks a write does not take over when it returns first. */
async function writeAlone(context: LabTestContext): Promise<void> {
  if (mariadb.needs.some((needed) => !existsSync(needed))) context.skip('MariaDB or its agent is not installed');
  const scene = await openDatabase(context, mariadb);
  const [primary, standby] = await inSync(scene, mariadb);
  standby.crash();
  // Crash at once, because a server may keep its last commit in memory for a second.
  await must(primary, 'mariadb', '--execute', 'insert into shop.ledger values (1)');
  primary.crash();
  await returnReplicaFirst(scene, primary, standby);
}

async function returnReplicaFirst(scene: Scene, primary: Host, standby: Host): Promise<void> {
  for (const host of [standby, primary]) {
    await host.boot();
    await prepareAgain(host, mariadb);
    await scene.pair.start(host);
    if (host === standby) await runsAlone(standby);
  }
  const [now] = await inSync(scene, mariadb);
  expectEqual(now.name, primary.name, 'the primary is the node that has every write');
  expectEqual(await query(now, 'select number from shop.ledger'), '1', 'the acknowledged write');
}

const store = '/var/lib/heartbeat/crm';

/** A node that cannot store the configuration has it only in the memory of its daemon. */
async function crashBesideFailedDisk(context: LabTestContext): Promise<[Scene, primary: Host, standby: Host]> {
  if (mariadb.needs.some((needed) => !existsSync(needed))) context.skip('MariaDB or its agent is not installed');
  const scene = await openDatabase(context, mariadb);
  const [primary, standby] = await inSync(scene, mariadb);
  await must(standby, 'mount', '--bind', '--read-only', store, store);
  const drop = 'type filter hook input priority 0; iifname != lo meta l4proto tcp drop;';
  await must(standby, 'nft', `table inet cut { chain input { ${drop} }; }`);
  await must(primary, 'mariadb', '--execute', 'insert into shop.ledger values (1)');
  primary.crash();
  await runsAlone(standby);
  return [scene, primary, standby];
}

async function writeBesideFailedDisk(context: LabTestContext): Promise<void> {
  const [scene, primary, standby] = await crashBesideFailedDisk(context);
  await must(standby, ...program('heartbeat', '-R'));
  await must(standby, 'mount', '--options', 'remount,bind,rw', store);
  await runsAlone(standby);
  await must(standby, ...program('crm_resource', '--wait'));
  expectEqual(await query(standby, 'select @@read_only'), '1', 'the node that lacks the write is read-only');

  await must(standby, 'nft', 'delete table inet cut');
  await primary.boot();
  await prepareAgain(primary, mariadb);
  await scene.pair.start(primary);
  await inSync(scene, mariadb);
  primary.crash();
  await eventually(
    'the replica takes over with the write, once it has caught up',
    () => query(standby, 'select @@read_only, number from shop.ledger'),
    (answer) => answer === '0\t1',
  );
}

/** After a reboot, the replica has neither the permanent nor the transient attribute. */
async function rebootWithFailedDisk(context: LabTestContext): Promise<void> {
  const [scene, primary, standby] = await crashBesideFailedDisk(context);
  standby.crash();
  await returnReplicaFirst(scene, primary, standby);
}

async function giveUpWrites(context: LabTestContext): Promise<void> {
  const [, , standby] = await crashBesideFailedDisk(context);
  await must(standby, 'mount', '--options', 'remount,bind,rw', store);
  for (const lifetime of ['forever', 'reboot'])
    await must(standby, ...program('crm_attribute', '-l', lifetime, '-N', standby.name, '-n', 'db-behind', '-D'));
  await eventually(
    'the replica takes over',
    () => query(standby, 'select @@read_only'),
    (answer) => answer === '0',
  );
}

/** Lets the host run alone for long enough that the agent has checked its state. */
async function runsAlone(host: Host): Promise<void> {
  await eventually(
    'the database runs',
    () => query(host, 'select @@read_only'),
    (answer) => answer === '1',
  );
  await sleep(10_000);
}

export const mariadbTests: readonly LabTest[] = [
  databaseTest(mariadb),
  outOfSightTest(mariadb),
  labTest('recipe: mariadb, a large write is there after a crash once it is acknowledged', writeMuch, 1_800_000),
  labTest('recipe: mariadb, what one node alone has acknowledged is there after a crash', writeAlone, 1_800_000),
  labTest(
    'recipe: mariadb, a replica with a failed disk does not take over without a write',
    writeBesideFailedDisk,
    1_800_000,
  ),
  labTest('recipe: mariadb, a replica that is rebooted with a failed disk waits', rebootWithFailedDisk, 1_800_000),
  labTest('recipe: mariadb, a replica takes over once db-behind is deleted', giveUpWrites, 1_800_000),
  databaseTest({
    ...mariadb,
    needs: [...mariadb.needs, '/usr/sbin/haproxy'],
    async prepare(host) {
      await prepare(host);
      await must(host, 'install', '-d', '/run/haproxy');
      await must(host, 'mount', '--bind', recipeFile('mariadb', 'haproxy.cfg'), '/etc/haproxy/haproxy.cfg');
    },
    async createTable(primary) {
      await mariadb.createTable(primary);
      await query(primary, 'create user haproxy');
    },
    write: write(3307),
    behind: {
      proxy: 'haproxy',
      statements: 'haproxy.crm',
      async check({ lab }) {
        const ask = [`--host=${seedAddress}`, '--port=3308', '--user=client', '--password=client'];
        const answered = new Set<string>();
        await eventually(
          'reads come from both nodes',
          async () => {
            const { stdout } = await lab.client.exec([
              'mariadb',
              ...ask,
              '-BNe',
              'select @@hostname, count(*) from shop.ledger',
            ]);
            const [name = ''] = stdout.split('\t');
            if (name !== '') answered.add(name);
            return answered.size;
          },
          (count) => count === 2,
        );
      },
    },
  }),
];
