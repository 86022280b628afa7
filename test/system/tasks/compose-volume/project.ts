/** A Compose project with two Redis servers, one on a bind mount and one on a named volume, and its judge. */
import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import type { KernelHost } from '../../hosts/kernels/host.ts';
import type { KernelSite } from '../../hosts/kernels/site.ts';
import { missing, VolumePair } from '../volume/pair.ts';
import { open, type Send } from '../volume/writers.ts';
import { Containers } from './containers.ts';

export const file: string = '/srv/shop/compose.yaml';
export const boundFolder: string = '/srv/shop/files';
export const namedFolder: string = '/var/lib/docker/volumes/shop_rows/_data';
const ports = { files: 6380, rows: 6381 } as const;

const redis: string = '/usr/bin/redis-server --dir /data --appendonly yes --appendfsync always --protected-mode no';
/** The kernel has no NAT table for Docker's bridge. */
const engineSettings: string = '{"bridge":"none","iptables":false,"ip6tables":false}';
const project: string = `x-redis: &redis
  image: redis:1
  pull_policy: never
  restart: unless-stopped
  user: "4711:4711"
  network_mode: host
services:
  files: {<<: *redis, command: "${redis} --port ${ports.files}", volumes: ["./files:/data"]}
  rows: {<<: *redis, command: "${redis} --port ${ports.rows}", volumes: ["rows:/data"]}
volumes: {rows: {}}
`;

/** A new named volume gets the owner and the mode of the image's folder. */
const packImage: string = `mkdir /srv/image; cd /srv/image; install -d -o 4711 -g 4711 -m 700 data
cp -L --parents /usr/bin/redis-server $(ldd /usr/bin/redis-server | grep -o '/[^ ]*') .; tar -cf /mnt/shared/image.tar .`;

export const compose = (host: KernelHost, ...words: string[]): Promise<string> =>
  host.must(['docker', 'compose', '--file', file, ...words]);

/** Only node1 has run the project. */
export async function startProject(site: KernelSite): Promise<void> {
  const [node1] = site.hosts;
  await node1.must(['sh', '-ec', packImage]);
  await site.both(async (host) => {
    await host.write(file, project);
    await host.write('/etc/docker/daemon.json', engineSettings);
    await host.must(['systemctl', 'enable', '--now', 'containerd', 'docker']);
    await host.must(['docker', 'import', '/mnt/shared/image.tar', 'redis:1']);
  });
  await node1.must(['install', '-d', '-o', '4711', '-g', '4711', '-m', '700', boundFolder]);
  await compose(node1, 'up', '--detach');
}

const askRedis = (port: number, command: string): Promise<string> => {
  const socket = open(port);
  socket.write(`${command}\r\nQUIT\r\n`);
  return text(socket).catch(() => '');
};

const addMember =
  (port: number): Send =>
  async (number) =>
    (await askRedis(port, `SADD ledger ${number}`)).startsWith(':1\r\n');

export class ComposePair extends VolumePair {
  readonly containers: Containers;

  constructor(site: KernelSite) {
    super(site, '');
    this.containers = new Containers(site.hosts);
  }

  write(): void {
    this.writers.writeFiles(addMember(ports.files));
    this.writers.writeRows(addMember(ports.rows));
  }

  override async judge(host: KernelHost): Promise<void> {
    assert(!this.containers.haveRunTwice, 'Containers have run on both hosts.');
    assert(!this.mounts.wasMountedTwice, 'The volume was mounted on both hosts.');
    assert.equal(this.containers.countOn(host), 2, `The journal of ${host.name} does not show its containers.`);
    for (const name of ['files', 'rows'] as const) {
      const acknowledged = [...this.writers[name]];
      const lost = missing(acknowledged, await askRedis(ports[name], 'SMEMBERS ledger'), (number) => `${number}\r`);
      assert(lost === 0, `${host.name} lacks ${lost} of ${acknowledged.length} acknowledged ${name}.`);
    }
    const owners = await host.must(['stat', '--format=%u:%g %a', boundFolder, namedFolder]);
    assert.equal(owners, '4711:4711 700\n'.repeat(2), `The folders have these owners and modes: ${owners}`);
  }
}
