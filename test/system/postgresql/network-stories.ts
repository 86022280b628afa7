/** Cuts of the replication and of the cluster's links, and the controls that show that the judge can fail. */
import assert from 'node:assert/strict';
import { type Database, type Roles, until } from './database.ts';
import { cutReplication, restoreReplication } from './faults.ts';
import { wereBothWritable } from './judge.ts';
import { sql } from './pair.ts';
import { patient, type Story } from './story.ts';

async function loseLonePrimary(database: Database, { primary, replica }: Roles): Promise<void> {
  await cutReplication();
  await database.serves(primary);
  await database.site.both((host) => database.cannotFailOver(host));
  await primary.powerOff();
  await restoreReplication();
  await database.waitsForPeer(replica);
}

export const networkStories: readonly Story[] = [
  {
    name: 'all links are cut while the clients reach both nodes',
    async play(database) {
      const { site } = database;
      await site.network.block();
      await until('a node is fenced', () => site.hosts.some((host) => !host.isUp));
      await database.serves();
      await site.network.unblock();
      await site.both((host) => host.powerOn());
    },
  },
  {
    name: 'replication is cut and restored',
    async play(database, { primary }) {
      await cutReplication();
      await database.serves(primary);
      await database.cannotFailOver(primary);
      await restoreReplication();
    },
  },
  {
    name: 'replication is cut, and the primary dies after it continued alone',
    async play(database, roles) {
      await loseLonePrimary(database, roles);
      await roles.primary.powerOn();
      await database.serves(roles.primary);
    },
  },
  {
    name: 'a stale copy is promoted only by an explicit command',
    async play(database, { primary, replica }) {
      const replicated = database.clients.acknowledged.length;
      await loseLonePrimary(database, { primary, replica });
      const { code, stdout, stderr } = await replica.run(['pairbeat', 'postgresql', 'promote']);
      assert.notEqual(code, 0, 'The command needed no confirmation.');
      assert.match(stdout + stderr, /\blos[et]/);
      await database.waitsForPeer(replica);
      await replica.must(['pairbeat', 'postgresql', 'promote', '--yes']);
      await database.serves(replica);
      await database.hasLostWritesOf(primary, replicated);
      await primary.powerOn();
    },
  },
  {
    name: 'replication is cut, and the primary dies while its commits wait',
    parameters: patient,
    async play(database, { primary }) {
      await cutReplication();
      await database.acknowledgesNothing(1500);
      await database.survivesLossOf(primary);
      await restoreReplication();
      await primary.powerOn();
    },
  },
  {
    name: 'control: the judge finds lost writes with asynchronous replication',
    parameters: patient,
    async play(database, { primary, replica }) {
      const replicated = database.clients.acknowledged.length;
      database.clients.commitsLocally = true;
      await database.serves(primary);
      await cutReplication();
      await database.serves(primary);
      await primary.powerOff();
      database.clients.commitsLocally = false;
      await database.serves(replica);
      await database.hasLostWritesOf(primary, replicated);
      await restoreReplication();
      await primary.powerOn();
    },
  },
  {
    name: 'strict: writes wait while there is no replica',
    parameters: { strict: 'true', replica_timeout: '2' },
    async play(database) {
      await cutReplication();
      await database.acknowledgesNothing(7000);
      await restoreReplication();
      for (const role of ['replica', 'primary'] as const) {
        const host = (await database.recovers())[role];
        const { orders } = database.site.strip;
        const before = orders.length;
        await host.powerOff();
        const sinceMs = performance.now();
        await until(`${host.name} is fenced`, () => orders.length > before);
        await database.acknowledgesNothing(5000, sinceMs);
        await host.powerOn();
      }
    },
  },
  {
    name: 'control: the judge finds two writable servers',
    spoilsPair: true,
    async play(database, { primary, replica }) {
      await primary.must(['crm', '--wait', 'configure', 'property', 'maintenance-mode=true']);
      await sql(replica, 'select pg_promote()');
      await until('the probes have seen both servers writable', () => wereBothWritable(database.clients.periods));
      await assert.rejects(database.judge(primary), /Both servers were writable/);
    },
  },
];
