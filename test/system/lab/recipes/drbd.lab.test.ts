/**
 * Tests docs/recipes/drbd/cluster.crm with the stock agents. `drbdadm` and `drbdsetup` are fakes, so the kernel needs
 * no DRBD.
 */
import { eventually, expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { seedHosts } from '../../../../src/demo/lab/lab.ts';
import { program } from '../../../../src/demo/lab/pair.ts';
import { seedAddress } from '../../../../src/demo/lab/seed.ts';
import { drbdAgent, installDrbdPair, mountDrbd } from '../drbd-pair.ts';
import { type LabTest, labTest } from '../runner.ts';
import { openScene } from '../scene.ts';
import { Clients } from './clients.ts';
import { watchMounts } from './crm-services.lab.test.ts';
import { authkeys, cibOfRecipe, must, putCib } from './database-pair.ts';
import { skipUnlessInstalled } from './recipe.ts';
import { openDisk } from './recipes.lab.test.ts';

/** Creates the package's directories after each boot. */
async function prepare(host: Host): Promise<void> {
  await must(host, 'mkdir', '-p', '/var/log/nginx', '/run/resource-agents', '/run/disk');
  await mountDrbd(host);
}

export const drbdTests: readonly LabTest[] = [
  labTest('recipe: drbd in crm mode, the disk is mounted where it is promoted, and nowhere else', async (context) => {
    skipUnlessInstalled(context, [drbdAgent, '/etc/init.d/nginx', 'modprobe']);
    const disk = openDisk();
    try {
      const lab = { hosts: seedHosts.map((host) => ({ ...host, ownOcfDirectory: true })) };
      const scene = await openScene(context, { start: false, extra: ['crm respawn'], authkeys, lab });
      const { node1, node2, pair, probe } = scene;
      const hosts = [node1, node2];
      installDrbdPair(hosts, disk.device);
      const instead = { '/dev/drbd0': disk.device, '/srv/www': '/run/disk' };
      const cib = await cibOfRecipe(node1, 'drbd', ['cluster.crm'], instead);
      for (const host of hosts) {
        putCib(host, cib);
        await prepare(host);
      }
      const witness = watchMounts(hosts);
      await pair.startBoth();
      const clients = await Clients.open(scene.lab.client, `http://${seedAddress}/`);
      await clients.content();
      const first = await eventually(
        'the address is on a node',
        async () => (await pair.status(node1))?.groups.find(({ key }) => key === 'vip')?.holdings ?? {},
        (holdings) => Object.values(holdings).includes('running'),
      );
      const [home, other] = first['node1'] === 'running' ? [node1, node2] : [node2, node1];
      const planned = await clients.during(() => pair.run(home, 'crm', 'node', 'standby', home.name));
      await probe.steady({ owner: other.name });
      await must(home, ...program('crm', 'node', 'online', home.name));
      await pair.settled();
      const crash = await clients.during(async () => {
        other.crash();
      });
      await probe.steady({ owner: home.name });
      context.note(`switchover: ${planned}; crash: ${crash}`);
      expectEqual(await witness.end(), 0, 'looks that found the disk on both nodes');
      expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners of the address');
    } finally {
      disk.close();
    }
  }),
];
