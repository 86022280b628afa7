/** Stories about a service that follows PostgreSQL, and about giving the database back under writing clients. */
import assert from 'node:assert/strict';
import { waitUntil } from '../../hosts/commands.ts';
import type { Host } from '../../hosts/host.ts';
import type { Site } from '../../hosts/site.ts';
import type { Story } from '../../hosts/steps.ts';
import { Clients, schema } from '../../postgresql/clients.ts';
import { configFolderOf, createCluster, serviceAddress as databaseAddress, sql } from '../../postgresql/pair.ts';
import { canFailOver, pairbeat, until } from '../../units/pair.ts';
import { untilEnded } from '../interrupt.ts';
import { isProtected, isServed } from '../pair.ts';
import {
  becomes,
  configuration,
  cutPowerThroughout,
  ensurePair,
  pressCtrlCThroughout,
  reboot,
  type Stories,
  stateOf,
  task,
  withSiteUp,
} from './shop.ts';

const remove = ['remove', 'postgresql', '--yes'];
const primaryOf = (site: Site): Host => site.hosts.find((host) => host.hasAddress(databaseAddress))!;

async function setUp(site: Site, ...options: string[]): Promise<void> {
  const [node1] = site.hosts;
  await site.both((host) => host.run(['pg_dropcluster', '--stop', '17', 'main']));
  await site.both(createCluster);
  await sql(node1, schema);
  await ensurePair(site);
  await pairbeat(node1, 'add', 'postgresql', '--address', databaseAddress, '--yes', ...options);
}

/** Afterwards one server has every acknowledged write and accepts more, and the other cannot be started. */
async function removeUnderClients(site: Site, work: () => Promise<unknown>): Promise<Host> {
  await canFailOver(site.hosts[0]);
  const clients = new Clients(site.hosts, 200);
  try {
    await until('the clients write', () => clients.acknowledged.length > 20);
    await work();
    const count = clients.acknowledged.length;
    await until('the clients write again', () => clients.acknowledged.length > count + 5);
  } finally {
    clients.stop();
  }
  const keeper = site.hosts.find(({ name }) => name === clients.acknowledged.at(-1)?.node.trim())!;
  const stored = new Set((await sql(keeper, 'select number from ledger')).split('\n').map(Number));
  assert.deepEqual(
    clients.acknowledged.filter(({ number }) => !stored.has(number)),
    [],
  );
  const leftOvers =
    "select slot_name from pg_replication_slots union select rolname from pg_roles where rolname ~ 'pairbeat'";
  assert.equal(await sql(keeper, leftOvers, 'truncate ledger'), '');
  assert.doesNotMatch(await configuration(keeper), /postgresql/);
  const other = site.peerOf(keeper);
  await other.run(['systemctl', 'restart', 'postgresql', 'postgresql@17-main']);
  assert.notEqual((await other.run(['pgrep', '-x', 'postgres'])).code, 0);
  assert.notEqual(other.read('/var/lib/postgresql/17/main/PG_VERSION'), '');
  return keeper;
}

/** Runs the command that the report names, and sets the replication up again. */
async function addAgain(site: Site, keeper: Host): Promise<void> {
  await site.peerOf(keeper).must(['pg_dropcluster', '17', 'main']);
  await pairbeat(keeper, 'add', 'postgresql', '--address', databaseAddress, '--yes');
}

function database(site: Site): Story {
  const [node1, node2] = site.hosts;
  return {
    'a pair with a strict database is set up': () => setUp(site, '--strict'),
    'a service and an address follow the primary through a power cut': async () => {
      await withSiteUp(site, async () => {
        await task(node2, 'add', 'service', 'shop', '--with', 'postgresql');
        await task(node2, 'add', 'address', '192.168.122.51', '--with', 'postgresql');
      });
      assert.match(await task(node1, 'add', 'service', 'shop', '--with', 'postgresql'), /Nothing was changed/);
      assert.match(await pairbeat(node1, 'request'), /shop.service is monitored/);
      await isProtected(node1);
      await node1.powerOff();
      await isServed('http://192.168.122.51:8080/');
      await node1.powerOn();
      await canFailOver(node1);
      await task(node1, 'remove', 'shop');
      await task(node1, 'remove', '192.168.122.51');
    },
    'the primary on the peer goes back to systemd, in spite of a former synchronous standby': async () => {
      const path = `${configFolderOf(node1)}/postgresql.conf`;
      await site.both((host) => host.must(['sed', '-i', "1i synchronous_standby_names = 'former'", path]));
      const keeper = await removeUnderClients(site, () => withSiteUp(site, () => task(node1, 'remove', 'postgresql')));
      assert.equal(keeper, node2);
      await isProtected(node1);
    },
    'it starts at boot, and the other copy does not': async () => {
      await site.both(reboot);
      await until('it accepts a write', () =>
        sql(node2, 'insert into ledger values (0)')
          .then(Boolean, () => undefined)
          .then((one) => one !== undefined),
      );
      assert.match(await stateOf(node1, 'postgresql@17-main'), /^inactive/);
      await canFailOver(node1);
    },
    'it can be added again, and goes back with the whole pair': async () => {
      await addAgain(site, node2);
      await task(node1, 'remove', '--all');
      await sql(node2, 'truncate ledger');
      await becomes(node2, 'heartbeat', 'inactive disabled');
    },
  };
}

const interrupted =
  (how: string, interrupt: (host: Host, words: readonly string[]) => Promise<void>) =>
  (site: Site): Story => ({
    'a pair with a database is set up': () => setUp(site),
    [`remove loses no write in spite of ${how} at each step`]: () =>
      removeUnderClients(site, () => interrupt(primaryOf(site), remove)),
  });

const replicaCut = (site: Site): Story => ({
  'a pair with a database is set up': () => setUp(site),
  'the database restarts although the host of the replica loses power after the deletion': () =>
    removeUnderClients(site, async () => {
      const primary = primaryOf(site);
      const command = task(primary, 'remove', 'postgresql');
      const isDeleted = (): boolean => primary.read('/var/lib/heartbeat/procedure.json').includes('"deleted"');
      await waitUntil('the resource is deleted', 60_000, isDeleted, 10);
      await site.peerOf(primary).powerOff();
      await until('systemd runs it', async () => /^active/.test(await stateOf(primary, 'postgresql@17-main')));
      await site.peerOf(primary).powerOn();
      await command;
    }),
});

const commandCut = (site: Site): Story => ({
  'a pair with a database is set up': () => setUp(site),
  'the database restarts although the host of the replica, which runs the command, loses power after the deletion':
    () =>
      removeUnderClients(site, async () => {
        const primary = primaryOf(site);
        const replica = site.peerOf(primary);
        const command = replica.run(['pairbeat', ...remove]);
        await waitUntil('the primary stops', 60_000, () => !primary.hasAddress(databaseAddress), 10);
        await replica.powerOff();
        await command;
        await until('systemd runs it', async () => /^active/.test(await stateOf(primary, 'postgresql@17-main')));
        await replica.powerOn();
        await untilEnded(replica);
      }),
});

export const databaseStories: Stories = {
  database,
  'database-ctrl-c': interrupted('Ctrl-C', pressCtrlCThroughout),
  'database-cuts': interrupted('a power cut', cutPowerThroughout),
  'replica-cut': replicaCut,
  'command-cut': commandCut,
};
