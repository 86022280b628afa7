/**
 * Lab test of a typical stack in crm mode with stock agents: a file system on a shared device, an address and nginx.
 */
import { execFileSync } from 'node:child_process';
import { closeSync, existsSync, ftruncateSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { findCommand } from '../../../../src/demo/lab/enter.ts';
import { eventually, expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { sendSignal, sleep } from '../../../../src/demo/lab/machine.ts';
import { seedAddress } from '../../../../src/demo/lab/seed.ts';
import { storageDirectory } from '../../../../src/demo/lab/storage.ts';
import { writeCib } from '../crm.lab.test.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import { openScene, type Scene } from '../scene.ts';

const mountPoint = '/run/disk';
const diskBytes = 16 << 20;
const pollIntervalMs = 100;

export const crmServiceTests: readonly LabTest[] = [
  labTest(
    'crm mode: disk, address and nginx stay together through failures and a crash, and the disk is mounted on one node only',
    async (context) => {
      for (const need of ['nginx', '/usr/lib/ocf/resource.d/heartbeat/Filesystem', 'modprobe'])
        if (!(need.startsWith('/') ? existsSync(need) : findCommand(need))) context.skip(`${need} is not installed`);
      const image = join(storageDirectory('disks'), 'web.img');
      const device = attachDisk(image);
      try {
        await play(context, device);
      } finally {
        execFileSync('losetup', ['-d', device]);
        rmSync(image);
      }
    },
  ),
];

async function play(context: LabTestContext, device: string): Promise<void> {
  const scene = await openScene(context, { start: false, extra: ['crm respawn'] });
  const { pair, node1, node2 } = scene;
  for (const host of [node1, node2]) {
    writeCib(host, cibWith(device));
    host.writeFile('nginx.conf', nginxConfiguration);
    await withModprobe(host);
  }
  const witness = watchMounts([node1, node2]);
  await pair.startBoth();
  await runsAt(scene, node1);

  const before = nginxOf(node1);
  killNginx(node1);
  await eventually(
    'nginx is started again',
    () => nginxOf(node1),
    (pid) => pid !== undefined && pid !== before,
  );
  await eventually(
    'the failure is over',
    () => pair.status(node1),
    (status) => status !== undefined && status.resourceStatus !== 'transition',
  );
  killNginx(node1);
  await runsAt(scene, node2);

  await pair.run(node1, 'pairbeat', 'cleanup');
  await runsAt(scene, node1);

  node1.crash();
  await runsAt(scene, node2);
  expectEqual(await witness.end(), 0, 'looks that found the disk on both nodes');
  expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
}

/** Installs a fake modprobe. The stock agent requires the command, although the module is already loaded. */
async function withModprobe(host: Host): Promise<void> {
  const script = 'mount -t tmpfs none /usr/local/sbin && ln -s /bin/true /usr/local/sbin/modprobe';
  expectEqual((await host.exec(['sh', '-c', script])).code, 0, 'exit code of the preparation');
}

async function runsAt({ probe, node1, node2 }: Scene, host: Host): Promise<void> {
  await probe.steady({ owner: host.name });
  await eventually(`nginx runs on ${host.name}`, () => nginxOf(host), Boolean);
  const other = host === node1 ? node2 : node1;
  expectEqual(
    [isMounted(host), isMounted(other)],
    [true, false],
    'the disk is mounted there, and not on the other node',
  );
}

/** Returns the process ID of nginx's master process. */
const nginxOf = (host: Host): number | undefined =>
  host.running
    ? host.processes().find(({ argv }) => argv.some((word) => word.startsWith('nginx: master')))?.pid
    : undefined;

function killNginx(host: Host): void {
  for (const { pid, argv } of host.processes())
    if (argv.some((word) => word.startsWith('nginx: '))) sendSignal(pid, 'SIGKILL');
}

function watchMounts(hosts: readonly Host[]): { end(): Promise<number> } {
  let both = 0;
  let isOver = false;
  const looking = (async () => {
    while (!isOver) {
      if (hosts.every(isMounted)) both++;
      await sleep(pollIntervalMs);
    }
  })();
  return {
    async end() {
      isOver = true;
      await looking;
      return both;
    },
  };
}

function attachDisk(image: string): string {
  const file = openSync(image, 'w');
  ftruncateSync(file, diskBytes);
  closeSync(file);
  execFileSync('mkfs.ext4', ['-q', image]);
  return execFileSync('losetup', ['-f', '--show', image], { encoding: 'utf8' }).trim();
}

const nginxConfiguration = `user root;
pid /run/nginx.pid;
error_log /var/log/nginx-error.log;
events {}
http {
  access_log off;
  client_body_temp_path /run/nginx-body;
  proxy_temp_path /run/nginx-proxy;
  fastcgi_temp_path /run/nginx-fastcgi;
  uwsgi_temp_path /run/nginx-uwsgi;
  scgi_temp_path /run/nginx-scgi;
  server { listen 80; root ${mountPoint}; }
}
`;

function primitive(id: string, type: string, parameters: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(parameters).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<primitive id="${id}" class="ocf" provider="heartbeat" type="${type}">
    <instance_attributes id="${id}-a">${pairs.join('')}</instance_attributes>
    <operations><op id="${id}-m" name="monitor" interval="2s" timeout="20s"/></operations></primitive>`;
}

const cibWith = (
  device: string,
): string => `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9">
<configuration><crm_config><cluster_property_set id="o">
  <nvpair id="o1" name="stonith-enabled" value="false"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources><group id="web">
  ${primitive('disk', 'Filesystem', { device, directory: mountPoint, fstype: 'ext4' })}
  ${primitive('vip', 'IPaddr2', { ip: seedAddress, cidr_netmask: '24', nic: 'eth0' })}
  ${primitive('www', 'nginx', { configfile: '/etc/ha.d/nginx.conf' })}
</group></resources>
<constraints><rsc_location id="home" rsc="web" node="node1" score="100"/></constraints>
<rsc_defaults><meta_attributes id="r"><nvpair id="r1" name="migration-threshold" value="2"/></meta_attributes></rsc_defaults>
</configuration><status/></cib>
`;

function isMounted(host: Host): boolean {
  if (!host.running) return false;
  try {
    return readFileSync(`/proc/${host.pid}/mounts`, 'utf8').includes(` ${mountPoint} `);
  } catch {
    // The host has just been powered off.
    return false;
  }
}
