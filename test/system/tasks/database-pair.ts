/** Sets a pair up with a user's commands. The test syncs no file after the first of them, so a power cut shows what they have kept. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { schema } from '../postgresql/clients.ts';
import { clusterOn, until } from '../postgresql/database.ts';
import { createCluster, dumpLogs, serviceAddress, sql } from '../postgresql/pair.ts';

export const packages: readonly string[] = ['postgresql', 'openssh-server', 'openssh-client'];
export const addPostgresql: readonly string[] = ['pairbeat', 'add', 'postgresql', '--address', serviceAddress, '--yes'];

const shopAddress: string = '192.168.122.120';
const shopUnit: string = '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n';

/** Leaves hosts with Pairbeat's package, PostgreSQL, an enabled service, and ssh from node1 to node2. */
export async function install(site: Site): Promise<void> {
  const [node1, node2] = site.hosts;
  await site.install();
  await site.both(async (host) => {
    host.write('/etc/systemd/system/shop.service', shopUnit);
    await host.must(['systemctl', 'enable', '--now', 'ssh', 'shop']);
    await createCluster(host);
  });
  await sql(node1, schema);
  await node1.must(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/root/.ssh/id_ed25519']);
  node1.write('/root/.ssh/known_hosts', `* ${node2.read('/etc/ssh/ssh_host_ed25519_key.pub')}`);
  node2.write('/root/.ssh/authorized_keys', node1.read('/root/.ssh/id_ed25519.pub'));
  await site.both((host) => host.disk.sync());
}

export async function init({ hosts: [node1] }: Site): Promise<void> {
  const service = ['--address', shopAddress, '--service', 'shop'];
  await node1.must(['pairbeat', 'init', 'node2', ...service, '--deadtime', '5', '--no-drill', '--yes']);
}

export async function addFenceDevice(site: Site): Promise<void> {
  const device = ['strip', 'stonith:fence_strip', 'params', 'pcmk_host_list=node1,node2'];
  await site.hosts[0].must(['crm', 'configure', 'primitive', ...device]);
  const isProtected = async (host: Host): Promise<boolean> =>
    /^PROTECTED/m.test((await host.run(['pairbeat', 'status'])).stdout);
  for (const host of site.hosts) await until(`${host.name} is PROTECTED`, () => isProtected(host));
}

/** Waits until the service of `init` runs with its address, and checks that the peer has neither. */
export async function shopRunsOnce({ hosts }: Site): Promise<void> {
  const partsOn = (host: Host): boolean[] => [
    host.hasAddress(shopAddress),
    host.processesOf('shop.service').length > 0,
  ];
  await until('the service runs', () => hosts.some((host) => partsOn(host).every(Boolean)));
  assert.ok(!hosts.every((host) => partsOn(host).some(Boolean)), 'The service runs on both hosts.');
}

/** Switches both hosts on, and waits until each daemon has started by itself and sees its peer. */
export async function bothReturn(site: Site): Promise<void> {
  await site.both((host) => host.powerOn());
  for (const host of site.hosts)
    await until(`the daemon on ${host.name} answers`, async () => !!(await clusterOn(host)));
  for (const host of site.hosts)
    await until(
      `${host.name} sees its peer`,
      async () => (await clusterOn(host))?.nodes.filter(({ online }) => online).length === 2,
    );
}

/** Keeps the logs and the state, and systemd's account of why a daemon does not run. */
export async function keepEvidence(site: Site, suite: string): Promise<void> {
  const folder = join(projectRoot, 'tmp', suite, new Date().toISOString().replaceAll(':', ''));
  await dumpLogs(site, folder);
  const queries = {
    unit: ['systemctl', 'status', 'heartbeat'],
    jobs: ['systemctl', 'list-jobs'],
    boot: ['journalctl', '-b'],
  };
  for (const host of site.hosts)
    for (const [name, argv] of Object.entries(queries)) {
      const { stdout, stderr } = await host.run(argv, { timeoutMs: 20_000 });
      writeFileSync(join(folder, `${host.name}-${name}.txt`), stdout + stderr);
    }
}
