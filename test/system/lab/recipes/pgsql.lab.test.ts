/** Tests docs/recipes/pgsql with its wrapper, the stock agent and the distribution's PostgreSQL. */

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { sendSignal } from '../../../../src/demo/lab/machine.ts';
import { program } from '../../../../src/demo/lab/pair.ts';
import { installPowerSwitch, type PowerSwitch } from '../../../../src/demo/lab/power-switch.ts';
import { seedAddress } from '../../../../src/demo/lab/seed.ts';
import { withDevice } from '../crm-fencing.lab.test.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import type { Scene } from '../scene.ts';
import {
  attribute,
  type DatabasePair,
  databaseTest,
  inSync,
  must,
  openDatabase,
  prepare,
  recipeFile,
  runScript,
  usePrivateAgents,
} from './database-pair.ts';
import { outOfSightTest } from './partitioned-primary.ts';
import { databaseTimeoutMs } from './writers.ts';

const psql = '/usr/lib/postgresql/15/bin/psql';
const password = 'replication';

export const query = async (host: Host, text: string): Promise<string> =>
  (
    await host.exec(['runuser', '-u', 'postgres', '--', psql, '-h', '/run/postgresql', '-Atc', text, 'postgres'])
  ).stdout.trim();

const pgpool = '/usr/sbin/pgpool';
const addressOfReads = '192.168.1.101';
export const write = (port: number): string =>
  `for one in $numbers; do echo "insert into ledger values ($one); select $one;"; done |
    PGPASSWORD=client PGCONNECT_TIMEOUT=1 timeout 3 ${psql} -h ${seedAddress} -p ${port} -U client -v ON_ERROR_STOP=1 -qAt postgres`;

export const postgresql: DatabasePair = {
  recipe: 'pgsql',
  instead: { '/17/': '/15/' },
  needs: [psql, '/usr/lib/ocf/resource.d/heartbeat/pgsql'],
  /** Creates a private database directory that survives a power cut, and installs the recipe's agent. */
  async prepare(host) {
    const directory = join(host.storage, 'postgresql');
    mkdirSync(directory, { recursive: true });
    await must(host, 'chown', 'postgres:postgres', directory);
    await must(host, 'mount', '--bind', directory, '/var/lib/postgresql');
    await usePrivateAgents(host);
    await must(host, 'install', '-D', recipeFile('pgsql', 'pgsql'), '/usr/lib/ocf/resource.d/recipe/pgsql');
  },
  create: ({ node1 }) => runScript(node1, 'pgsql', 'create-database.sh', '192.168.1.0/24', password),
  isCopied: true,
  beforeReturn: (host) => runScript(host, 'pgsql', 'copy-from-primary.sh', seedAddress, password),
  async states(hosts) {
    const states = await Promise.all(hosts.map((host) => attribute(host, 'db-status')));
    const scores = await Promise.all(hosts.map((host) => attribute(host, 'master-db')));
    return [...states, ...scores].join(' ');
  },
  inSync: ['PRI HS:sync 1000 100', 'HS:sync PRI 100 1000'],
  async createTable(primary) {
    await query(primary, "create table ledger (number bigint); create role client login superuser password 'client'");
  },
  write: write(5432),
  writeHere: `runuser -u postgres -- ${psql} -h /run/postgresql -qc "insert into ledger values ($one)" postgres`,
  read: `runuser -u postgres -- ${psql} -h /run/postgresql -Atc 'select number from ledger' postgres`,
};

async function killAllProcesses(context: LabTestContext): Promise<void> {
  for (const needed of postgresql.needs) if (!existsSync(needed)) context.skip(`${needed} is not installed`);
  const scene = await openDatabase(context, postgresql, undefined, { deadtimeMs: 60_000 });
  const { pair } = scene;
  const hosts = await inSync(scene, postgresql);
  const servers = (): Promise<string[]> =>
    Promise.all(hosts.map((host) => query(host, 'select pg_is_in_recovery(), pg_postmaster_start_time()')));
  const before = await servers();
  expectEqual(
    before.map((row) => row[0]),
    ['f', 't'],
    'whether the servers are replicas',
  );
  for (const host of hosts) {
    const helpers = host
      .processes()
      .filter(({ argv }) => argv.some((word) => /\/(planner|agent-host)\.js$/.test(word)));
    expectEqual(helpers.length >= 2, true, 'the planner and the agent host are found');
    pair.daemon(host).kill('SIGKILL');
    for (const { pid } of helpers) sendSignal(pid, 'SIGKILL');
    await pair.daemon(host).exited;
    await pair.start(host);
    await pair.settled(600_000);
    await inSync(scene, postgresql);
    expectEqual(await servers(), before, `the roles and start times after the kill on ${host.name}`);
  }
}

/** The stock agent refuses to start a former primary, unless it was told at its demotion that no replica was left. */
async function stopAndStartPair(context: LabTestContext): Promise<void> {
  for (const needed of postgresql.needs) if (!existsSync(needed)) context.skip(`${needed} is not installed`);
  const scene = await openDatabase(context, postgresql, undefined, { deadtimeMs: 60_000 });
  const [primary, replica] = await inSync(scene, postgresql);
  await query(primary, 'insert into ledger values (1)');
  for (const host of [replica, primary]) await scene.pair.stop(host);
  await scene.pair.startBoth();
  const [next] = await inSync(scene, postgresql);
  expectEqual(await query(next, 'select number from ledger'), '1', 'the data after the start');
}

const writeOne = (primary: Host): Promise<void> => must(primary, 'sh', '-c', `one=1; ${postgresql.writeHere}`);

/** A replica that was off has a configuration in which it is still synchronous. */
async function returnWithoutWrite(context: LabTestContext): Promise<[Scene, primary: Host, replica: Host]> {
  for (const needed of postgresql.needs) if (!existsSync(needed)) context.skip(`${needed} is not installed`);
  const scene = await openDatabase(context, postgresql);
  const [primary, replica] = await inSync(scene, postgresql);
  replica.crash();
  await writeOne(primary);
  primary.crash();
  await replica.boot();
  await prepare(replica, postgresql);
  await scene.pair.start(replica);
  return [scene, primary, replica];
}

/** Of two configurations that were changed separately, that of the node with more resources wins. */
async function commitWithoutWrite(context: LabTestContext): Promise<void> {
  const [{ pair }, primary, replica] = await returnWithoutWrite(context);
  await eventually(
    'the replica runs',
    () => attribute(replica, 'db-status'),
    (status) => status === 'HS:alone',
  );
  for (const name of ['a', 'b', 'c', 'd', 'e'])
    await must(replica, ...program('crm', '-F', '-w', 'configure', 'primitive', name, 'ocf:heartbeat:Dummy'));
  await primary.boot();
  await prepare(primary, postgresql);
  await pair.start(primary);
  await eventually(
    "the replica's configuration has won, and says that the replica lacks writes",
    async () => (await replica.exec(program('cibadmin', '--query', '--scope', 'configuration'))).stdout,
    (cib) => cib.includes('Dummy') && cib.includes('DISCONNECT'),
  );
  await must(primary, ...program('crm_resource', '--wait'));
  await must(primary, 'rm', '/var/lib/postgresql/tmp/PGSQL.lock');
  await must(primary, ...program('crm', 'resource', 'cleanup', 'db'));
  await eventually(
    'the node with the write is promoted',
    () => query(primary, 'select pg_is_in_recovery(), number from ledger'),
    (row) => row === 'f|1',
    databaseTimeoutMs,
    500,
  );
}

async function probeDuringFencing(context: LabTestContext): Promise<void> {
  for (const needed of postgresql.needs) if (!existsSync(needed)) context.skip(`${needed} is not installed`);
  let power: PowerSwitch | undefined;
  const scene = await openDatabase(context, postgresql, ({ lab }) => {
    power = installPowerSwitch(lab);
    return withDevice;
  });
  const [primary, replica] = await inSync(scene, postgresql);
  power!.behave('slow 20000', replica);
  primary.crash();
  await eventually(
    'the primary is lost',
    async () => (await replica.exec(program('crm_mon', '-1'))).stdout,
    (status) => status.includes('UNCLEAN'),
  );
  await must(replica, ...program('crm_resource', '--refresh', '--resource', 'db', '--node', replica.name));
  await eventually(
    'the replica is promoted',
    () => attribute(replica, 'db-status'),
    (status) => status === 'PRI',
  );
}

async function waitWithoutWrite(context: LabTestContext): Promise<void> {
  const [, , replica] = await returnWithoutWrite(context);
  const isPromoted = async (): Promise<boolean> => (await query(replica, 'select pg_is_in_recovery()')) === 'f';
  const refusals = (): number =>
    readFileSync(join(replica.logDirectory, 'ha-log'), 'utf8').split('may lack writes').length - 1;
  // The stock agent decides in its fourth monitor.
  const hasDecided = async (): Promise<boolean> => refusals() > 6 || isPromoted();
  await eventually('the agent has decided', hasDecided, Boolean, databaseTimeoutMs, 500);
  expectEqual(await isPromoted(), false, 'whether the node that lacks the write is promoted');
  const namesWait = async (): Promise<boolean> =>
    /lost\s+for\s+good,\s+see\s+the\s+recipe/.test((await replica.exec(program('pairbeat', 'status'))).stdout);
  expectEqual(await namesWait(), true, 'whether the status names the reason');

  const override = ['-l', 'forever', '-N', replica.name, '-n', 'db-data-status', '-v', 'LATEST'];
  await must(replica, ...program('crm_attribute', ...override));
  await eventually("the recipe's command promotes the node", isPromoted, Boolean, databaseTimeoutMs, 500);
  expectEqual(await namesWait(), false, 'whether the status still names the wait');
}

/** A suspended receiver stays in the state `streaming`, like one that lags behind a bulk load. */
async function lagBehind(context: LabTestContext): Promise<void> {
  for (const needed of postgresql.needs) if (!existsSync(needed)) context.skip(`${needed} is not installed`);
  const scene = await openDatabase(context, postgresql);
  const [primary, replica] = await inSync(scene, postgresql);
  await query(primary, 'alter system set wal_sender_timeout = 0');
  await query(primary, 'select pg_reload_conf()');
  const receiver = await query(replica, 'select pid from pg_stat_wal_receiver');
  await must(replica, 'kill', '-STOP', receiver);
  await query(primary, 'set synchronous_commit = local; insert into ledger values (1)');
  await must(primary, 'sed', '-i', "s/=.*/= ''/", '/var/lib/postgresql/tmp/rep_mode.conf');
  await query(primary, 'select pg_reload_conf()');
  await eventually(
    'the replica is not yet synchronous',
    async () => `${await attribute(replica, 'db-status')} ${await attribute(replica, 'master-db')}`,
    (state) => state === 'HS:potential -INFINITY',
  );
  await must(replica, 'kill', '-CONT', receiver);
  await inSync(scene, postgresql);
}

async function cutReplication(context: LabTestContext): Promise<void> {
  for (const needed of postgresql.needs) if (!existsSync(needed)) context.skip(`${needed} is not installed`);
  const [primary, replica] = await inSync(await openDatabase(context, postgresql), postgresql);
  const drop = 'type filter hook input priority 0; iifname != lo meta l4proto tcp drop;';
  await must(replica, 'nft', `table inet cut { chain input { ${drop} }; }`);
  await writeOne(primary);
  expectEqual(await attribute(replica, 'master-db'), '-INFINITY', 'the promotion score of the replica');
}

export const postgresqlTests: readonly LabTest[] = [
  outOfSightTest(postgresql),
  labTest('recipe: pgsql, a replica that lags gets no promotion score', lagBehind, 1_800_000),
  labTest('recipe: pgsql, a replica that returns alone waits for its peer', waitWithoutWrite, 1_800_000),
  labTest('recipe: pgsql, a commit on an outdated replica does not promote it', commitWithoutWrite, 1_800_000),
  labTest('recipe: pgsql, a probe during the fencing does not stop the failover', probeDuringFencing, 1_800_000),
  labTest('recipe: pgsql, the primary continues alone when only the replication is cut', cutReplication, 1_800_000),
  labTest('recipe: postgresql starts again after a clean stop of both nodes', stopAndStartPair, 1_800_000),
  labTest('recipe: postgresql keeps running when all processes of Pairbeat are killed', killAllProcesses, 1_800_000),
  databaseTest(postgresql),
  databaseTest({
    ...postgresql,
    needs: [...postgresql.needs, pgpool],
    async prepare(host) {
      await postgresql.prepare(host);
      await must(host, 'install', '-d', '-o', 'postgres', '/run/postgresql');
      await must(host, 'mount', '--bind', recipeFile('postgresql', 'pgpool.conf'), '/etc/pgpool2/pgpool.conf');
    },
    write: write(5433),
    behind: {
      proxy: 'pgpool',
      statements: 'pgpool.crm',
      async check({ lab }) {
        const ask = async (address: string, port: string, question: string): Promise<string> => {
          const to = ['-h', address, '-p', port, '-U', 'client', '-Atc', question, 'postgres'];
          return (await lab.client.exec(['env', 'PGPASSWORD=client', psql, ...to])).stdout.trim();
        };
        await eventually(
          'the address for reads is where the database follows',
          () => ask(addressOfReads, '5432', 'select pg_is_in_recovery()'),
          (answer) => answer === 't',
        );
        // pgpool sends a query with a volatile function to the primary.
        await eventually(
          'reads go there',
          () => ask(seedAddress, '5433', 'select host(inet_server_addr())'),
          (answer) => answer === addressOfReads,
        );
      },
    },
  }),
];
