/** docs/recipes/database. The shared disk is a loop device, and the BMCs are outlets of the power strip. */
import assert from 'node:assert/strict';
import { openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import { must } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import type { Page } from './page.ts';
import { address, append, expectNoWarnings, handOver, installHaresources, joined, until } from './pair.ts';
import type { Recipe } from './recipe.ts';
import { SqlClient } from './sql-client.ts';

export const sharedDisk: Recipe = {
  folder: 'database',
  page: '../migrate/shared-disk.md',
  mode: 'haresources',
  packages: ['postgresql', 'resource-agents', 'e2fsprogs', 'kmod'],
  // The recipe adds its own.
  hasFencing: false,
  steps,
};

const home: string = '/var/lib/postgresql';

/** Gives both hosts the same /dev/sdb1, at every boot. */
async function attachDisk(site: Site): Promise<void> {
  const file = join(site.shared, 'disk');
  await must(['truncate', '--size=256M', file]);
  const device = (await must(['losetup', '--find', '--show', file])).trim();
  // The kernel detaches an open device only at its last close, which is the end of this process.
  openSync(device, 'r');
  await must(['losetup', '--detach', device]);
  const numbers = await must(['stat', '--format=%Hr:%Lr', device]);
  await site.both(async (host) => {
    host.write('/etc/tmpfiles.d/disk.conf', `b /dev/sdb1 0600 - - - ${numbers}`);
    await host.must(['systemd-tmpfiles', '--create', 'disk.conf']);
  });
}

function steps(site: Site, page: Page): Story {
  const [node1, node2] = site.hosts;
  let client: SqlClient;
  const isOnlyOn = async (host: Host): Promise<void> => {
    await expectNoWarnings(site, 'haresources');
    await host.must(['mountpoint', home]);
    assert.equal(await site.peerOf(host).must(['ls', '-A', home]), '');
  };
  return {
    'each node can fence its peer': async () => {
      const agent = readFileSync(join(projectRoot, 'test/system/manual/fence_ipmilan'), 'utf8');
      await site.both(async (host) => {
        host.write('/usr/sbin/fence_ipmilan', agent, 0o755);
        host.write('/etc/ha.d/ha.cf', host.read('/etc/ha.d/ha.cf').replace(/^auto_failback.*\n/m, ''));
        append(host, '/etc/ha.d/ha.cf', page.file('ha.cf').replaceAll('10.0.9.', '192.168.122.20'));
        append(host, '/etc/ha.d/pairbeat.conf', page.file('pairbeat.conf'));
        await page.type(host, 'chmod 600');
      });
      for (const host of site.hosts) await page.type(host, 'pairbeat reload');
      await site.both(joined);
      await site.both((host) => page.type(host, 'pairbeat fence-status'));
    },
    'node1 serves from the disk, without a warning': async () => {
      await attachDisk(site);
      await site.both((host) => page.type(host, 'systemctl disable'));
      await node1.must(['mkfs.ext4', '-q', '-d', home, '/dev/sdb1']);
      await site.both(async (host) => {
        await page.type(host, 'pg_conftool');
        append(host, page.code('/etc/postgresql/'), page.code('host all'));
        await host.must(['find', home, '-mindepth', '1', '-delete']);
        await page.type(host, 'chattr');
      });
      await installHaresources(site, page);
      await until('node1 has the address', () => node1.hasAddress(address));
      client = await SqlClient.open(site, node1);
      await isOnlyOn(node1);
    },
    'a crashed server is restarted': () =>
      client.across(async () => {
        await node1.must(['kill', '-KILL', (await node1.must(['pgrep', '--oldest', '-x', 'postgres'])).trim()]);
      }, node1),
    'a power cut loses no write': async () => {
      await client.across(() => node1.powerOff(), node2);
      await isOnlyOn(node2);
    },
    'a planned move loses no write': async () => {
      await client.across(() => handOver(node2), node1);
      await isOnlyOn(node1);
    },
  };
}
