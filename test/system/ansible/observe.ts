/** Observes what the role has done to the hosts. */
import assert from 'node:assert/strict';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';

/** The address in the shipped inventory. */
export const address: string = '192.168.122.100';

export const crm = (host: Host, ...words: string[]): Promise<string> =>
  host.must(['/usr/lib/pairbeat/bin/crm', ...words]);

export const versionOn = async (host: Host): Promise<string> =>
  (await host.run(['dpkg-query', '-W', 'pairbeat'])).stdout;

/** Leaves the host as after a new installation of its system and nginx. */
export async function erase(host: Host): Promise<void> {
  await host.must(['dpkg', '--purge', 'pairbeat-crm', 'pairbeat']);
  await host.must(['rm', '-rf', '/etc/ha.d', '/var/lib/heartbeat']);
  await host.must(['systemctl', 'enable', '--now', 'nginx']);
}

/** Returns the only host that has the address and nginx. */
export async function activeOf(site: Site): Promise<Host> {
  const [active, ...others] = site.hosts.filter((host) => host.hasAddress(address));
  assert.ok(active !== undefined && others.length === 0, 'the address is not on exactly one host');
  assert.deepEqual(site.peerOf(active).processesOf('nginx.service'), []);
  assert.match(await (await fetch(`http://${address}/`, { headers: { connection: 'close' } })).text(), /nginx/);
  return active;
}

/** Fails if the address moves or nginx restarts during the work. */
export async function undisturbed(site: Site, work: (active: Host, standby: Host) => Promise<unknown>): Promise<void> {
  const active = await activeOf(site);
  const standby = site.peerOf(active);
  const invocation = (): Promise<string> => active.must(['systemctl', 'show', '-p', 'InvocationID', 'nginx']);
  const before = await invocation();
  let hasMoved = false;
  const observer = setInterval(() => {
    hasMoved ||= !active.hasAddress(address) || standby.hasAddress(address);
  }, 50);
  await work(active, standby).finally(() => clearInterval(observer));
  assert.ok(!hasMoved, 'the address has moved');
  assert.equal(await invocation(), before, 'nginx was restarted');
  await activeOf(site);
}

/** Fails if the work changes the package, a file or the CIB of either host. */
export async function unchanged(site: Site, work: () => Promise<unknown>): Promise<void> {
  const stateOf = async (host: Host): Promise<string[]> => [
    await versionOn(host),
    ...['ha.cf', 'pairbeat.conf', 'haresources', 'authkeys'].map((name) => host.read(`/etc/ha.d/${name}`)),
    (await host.run(['/usr/lib/pairbeat/bin/cibadmin', '-Q', '-o', 'configuration'])).stdout,
    (await host.run(['ls', '/var/cache/pairbeat-ansible', '/etc/ha.d'])).stdout,
  ];
  const before = await site.both(stateOf);
  await work();
  assert.deepEqual(await site.both(stateOf), before);
}
