/** A pair on whole hosts, for a recipe in either mode. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';

export type Mode = 'crm' | 'haresources';

export const address: string = '192.168.122.100';
export const timeoutMs: number = 180_000;

/** Returns a file of docs/recipes, with the test's address in place of the example's. */
export const recipeFile = (path: string): string =>
  readFileSync(join(projectRoot, 'docs/recipes', path), 'utf8').replace(/192\.168\.1\.100|203\.0\.113\.10/g, address);

/** Replaces the running pair, and returns when node1 has the address. */
export async function startPair(site: Site, mode: Mode, resources: string, settings = ''): Promise<void> {
  const [node1] = site.hosts;
  await site.network.unblock();
  await site.both(async (host) => {
    await host.powerOn();
    await host.must(['systemctl', 'stop', 'heartbeat']);
    await host.must(['rm', '-rf', '/var/lib/heartbeat']);
    host.write('/etc/ha.d/haresources', mode === 'crm' ? '' : resources);
    host.write('/etc/ha.d/pairbeat.conf', settings);
  });
  site.configure([
    'keepalive 500ms',
    'deadtime 8',
    'initdead 120',
    mode === 'crm' ? 'crm respawn' : 'auto_failback off',
  ]);
  await site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
  await site.both(joined);
  const input = `property stonith-enabled=false\n${resources}`;
  if (mode === 'crm') await node1.must(['crm', 'configure', 'load', 'update', '-'], { input });
  await waitUntil('node1 has the address', timeoutMs, () => node1.hasAddress(address));
}

function joined(host: Host): Promise<void> {
  const hasJoined = async (): Promise<boolean> =>
    (await host.run(['pairbeat', 'status', '--json'])).stdout.match(/"online": true/g)?.length === 2;
  return waitUntil(`${host.name} has joined`, timeoutMs, hasJoined, 1000);
}

export function healthy(host: Host): Promise<void> {
  return waitUntil(
    'the pair is healthy',
    timeoutMs,
    async () => (await host.run(['pairbeat', 'status'])).code === 0,
    1000,
  );
}

/** Hands everything to the peer of `from`. */
export async function handOver(from: Host): Promise<void> {
  await healthy(from);
  await from.must(['hb_standby', '--wait']);
}
