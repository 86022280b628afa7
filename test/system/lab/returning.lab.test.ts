/**
 * Lab tests of two cases in which a live node must not be declared dead: its heartbeat cable is cut, or its state
 * directory is restored from a backup.
 */
import { cpSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene, type Scene } from './scene.ts';

export const returningTests: readonly LabTest[] = [
  labTest(
    'the only heartbeat cable is cut: nothing moves, also when a daemon is restarted meanwhile',
    async (context) => {
      const scene = await openScene(context, { links: ['bcast eth1'] });
      const { pair, node1, node2, probe } = scene;
      const atUs = await node2.cut({ device: 'eth1' });
      for (const host of [node1, node2])
        await eventually(
          `${host.name} names the dead link`,
          () => pair.status(host),
          (status) => JSON.stringify(status?.alarms ?? []).includes('bcast/eth1'),
        );
      await pair.stop(node2);
      await pair.start(node2);
      await pair.settled();
      expectEqual(
        (await probe.owners(atUs)).map(({ owner }) => owner),
        ['node1'],
        'owners',
      );
      expectEqual(pair.httpdActions(node2), [], 'node2 started nothing');
      await node2.heal({ device: 'eth1' });
      await eventually(
        'the alarm is over',
        () => pair.status(node1),
        (status) => status !== undefined && !JSON.stringify(status.alarms).includes('bcast/eth1'),
      );
      // A node that really dies while the cable is cut must still be taken over from.
      await node2.cut({ device: 'eth1' });
      await sleep(1000);
      node1.crash();
      await probe.steady({ owner: 'node2' });
      expectEqual(await scene.doubleOwnerMs(), 0, 'two owners');
    },
  ),

  labTest(
    'a state directory from a backup: the node rejoins, and its restarted peer starts nothing a second time',
    async (context) => {
      const scene = await openScene(context, { links: ['bcast eth0', 'bcast eth1'], initdeadMs: 10_000 });
      const { pair, node1, node2 } = scene;
      const backup = join(node1.storage, 'backup');
      // A file that is being written may be renamed during the copy.
      cpSync(node1.stateDirectory, backup, { recursive: true, filter: (file) => !/(fifo|\.new)$/.test(file) });
      for (let restart = 0; restart < 2; restart++) {
        await pair.stop(node1);
        await pair.start(node1);
        await pair.settled();
      }
      await pair.stop(node1);
      restore(node1, backup);
      await pair.start(node1);
      await pair.settled();
      await expectOneServer(scene);

      // Restore again while the peer is down. The node runs alone, and the peer returns later.
      await pair.stop(node2);
      await pair.stop(node1);
      restore(node1, backup);
      await pair.start(node1);
      await eventually('node1 serves', () => pair.httpdRuns(node1), Boolean);
      await pair.start(node2);
      await pair.settled();
      await expectOneServer(scene);
    },
  ),
];

function restore(host: Host, backup: string): void {
  // The directory is a mount point, so only its contents can be replaced.
  for (const name of readdirSync(host.stateDirectory)) rmSync(join(host.stateDirectory, name), { recursive: true });
  cpSync(backup, host.stateDirectory, { recursive: true });
}

async function expectOneServer({ pair, node1, node2, doubleOwnerMs }: Scene): Promise<void> {
  // Both nodes are briefly idle before a failback, and during it the web server runs nowhere.
  await eventually('the web server runs on node1', () => pair.httpdRuns(node1), Boolean);
  await pair.settled();
  expectTrue(pair.httpdRuns(node1) && !pair.httpdRuns(node2), 'the web server runs on node1 only');
  expectEqual(await doubleOwnerMs(), 0, 'two owners');
}
