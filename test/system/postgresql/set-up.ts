/** Gives a story a new pair, which is set up as a user would do it. */
import { rmSync } from 'node:fs';
import type { Site } from '../hosts/site.ts';
import { schema } from './clients.ts';
import { Database, until } from './database.ts';
import { cutAllPower, restoreReplication } from './faults.ts';
import { createCluster, serviceAddress, sql, startPair } from './pair.ts';
import type { Story } from './story.ts';
import { startPairWithWitness } from './witness.ts';

const leftOvers: readonly string[] = [
  ...['ha.cf', 'pairbeat.conf', 'witness'].map((name) => `/etc/ha.d/${name}`),
  ...['/etc/postgresql/15', '/etc/postgresql/17', '/etc/ld.so.preload', '/var/lib/heartbeat', '/var/log/ha-log'],
];

async function removePair(site: Site): Promise<void> {
  await cutAllPower(site);
  await restoreReplication();
  await site.network.unblock();
  await site.both(async (host) => {
    await host.freeDisk();
    for (const path of leftOvers) rmSync(host.path(path), { recursive: true, force: true });
    await host.powerOn();
    await until(`${host.name} has booted`, async () =>
      /^(running|degraded)/.test((await host.run(['systemctl', 'is-system-running', '--wait'])).stdout),
    );
  });
}

/** Leaves a running pair, and on each host a server that the pair does not manage yet. */
export async function prepareHosts(site: Site, hasWitness = false): Promise<Database['witness']> {
  const [node1] = site.hosts;
  if (node1.read('/etc/ha.d/ha.cf') !== '') await removePair(site);
  await site.both(createCluster);
  await sql(node1, schema);
  return hasWitness ? await startPairWithWitness(site) : void (await startPair(site));
}

export async function addDatabase(site: Site, witness?: Database['witness']): Promise<Database> {
  await site.hosts[0].must(['pairbeat', 'add', 'postgresql', '--address', serviceAddress, '--yes']);
  return new Database(site, witness);
}

export async function setUp(site: Site, { hasWitness }: Pick<Story, 'hasWitness'>): Promise<Database> {
  return addDatabase(site, await prepareHosts(site, hasWitness));
}
