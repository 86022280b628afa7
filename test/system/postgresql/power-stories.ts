/** Power cuts, planned moves and planned stops. */
import assert from 'node:assert/strict';
import type { Database, Roles } from './database.ts';
import { cutAllPower } from './faults.ts';
import { configFolderOf, serviceAddress } from './pair.ts';
import { hasSynchronousReplica } from './session.ts';
import type { Story } from './story.ts';

async function switchOver(database: Database, { primary, replica }: Roles): Promise<void> {
  await primary.must(['pairbeat', 'move', replica.name]);
  await database.serves(replica);
}

/** A failover and a switchover bring the primary back. So every fourth cut hits the replica, after which the nodes change places. */
async function alternate(database: Database, first: Roles): Promise<void> {
  let roles = first;
  for (let round = 1; round <= 15; round += 1) {
    const role = round % 4 === 0 ? 'replica' : 'primary';
    console.log(`        round ${round}: the ${role} ${roles[role].name} loses power, and a switchover follows`);
    await database.survivesLossOf(roles[role]);
    await roles[role].powerOn();
    await switchOver(database, await database.recovers());
    roles = await database.recovers();
  }
}

export const powerStories: readonly Story[] = [
  { name: 'a switchover with pairbeat move', play: switchOver },
  {
    name: 'a switchover by a constraint on the address',
    async play(database, { primary, replica }) {
      await primary.must(['crm', 'resource', 'move', 'postgresql-address', replica.name]);
      await database.serves(replica);
      await primary.must(['crm', 'resource', 'clear', 'postgresql-address']);
    },
  },
  {
    name: 'the primary loses power, and the fence device restarts it',
    async play(database, { primary, replica }) {
      await primary.must(['crm', 'configure', 'property', 'stonith-action=reboot']);
      await database.survivesLossOf(primary);
      await database.recovers();
      await replica.must(['crm', 'configure', 'property', 'stonith-action=off']);
    },
  },
  { name: '30 alternating power cuts and switchovers', play: alternate },
  ...(['primary', 'replica'] as const).map(
    (role): Story => ({
      name: `both lose power in sync, and the ${role} returns first and waits`,
      async play(database, roles) {
        await cutAllPower(database.site);
        await roles[role].powerOn();
        await database.waitsForPeer(roles[role]);
        await database.site.peerOf(roles[role]).powerOn();
      },
    }),
  ),
  {
    name: 'both lose power in turn, and the last survivor returns first and serves',
    async play(database, { primary, replica }) {
      await database.survivesLossOf(primary);
      await replica.powerOff();
      await replica.powerOn();
      await database.serves(replica);
      await primary.powerOn();
    },
  },
  ...(['primary', 'replica'] as const).map(
    (role): Story => ({
      name: `both lose power in turn, and the outdated ${role} returns first and waits`,
      async play(database, roles) {
        const survivor = database.site.peerOf(roles[role]);
        await database.survivesLossOf(roles[role]);
        await survivor.powerOff();
        await roles[role].powerOn();
        await database.waitsForPeer(roles[role]);
        await survivor.powerOn();
        await database.serves(survivor);
      },
    }),
  ),
  {
    name: "both lose power in sync, and the primary's server no longer starts",
    async play(database, { primary, replica }) {
      const rules = `${configFolderOf(primary)}/pg_hba.conf`;
      await primary.must(['tee', '-a', rules], { input: 'mistake\n' });
      await primary.must(['sync', rules]);
      await cutAllPower(database.site);
      await database.site.both((host) => host.powerOn());
      await database.serves(replica);
      await database.judge(replica);
      await primary.must(['sed', '-i', '/^mistake$/d', rules]);
      await primary.must(['sync', rules]);
    },
  },
  {
    name: 'the whole pair stops and starts at once',
    async play(database) {
      await database.site.both((host) => host.must(['systemctl', 'stop', 'heartbeat']));
      await database.acknowledgesNothing(500);
      await database.site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
    },
  },
  {
    name: 'the whole pair stops node by node, and starts',
    async play(database, { primary, replica }) {
      await primary.must(['systemctl', 'stop', 'heartbeat']);
      await database.serves(replica);
      await replica.must(['systemctl', 'stop', 'heartbeat']);
      await database.site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
    },
  },
  {
    name: 'a drill passes and ends with a synchronous replica',
    async play({ clients }, { primary, replica }) {
      const before = clients.acknowledged.length;
      await replica.must(['pairbeat', 'drill', '--yes', '--port', '5432']);
      assert(await hasSynchronousReplica(primary.address), 'The drill ended without a synchronous replica.');
      assert(primary.hasAddress(serviceAddress), 'The address has not come back.');
      const hasMoved = clients.acknowledged.slice(before).some(({ node }) => node === replica.name);
      assert(hasMoved, `${replica.name} acknowledged no write during the drill.`);
    },
  },
];
