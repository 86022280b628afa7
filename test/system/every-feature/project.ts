/** The Compose project of the story. Its container has a restart policy, and writes to a file that both hosts share. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { systemctl, until } from '../units/pair.ts';

export const projectFile: string = '/srv/wiki/compose.yaml';
export const projectUnit: string = '/etc/systemd/system/compose-wiki.service';

const files: Readonly<Record<string, string>> = {
  // A host's disk cannot carry another overlay. Without a bridge, Docker needs no modules of the machine's kernel.
  '/etc/docker/daemon.json': JSON.stringify({
    ...{ 'storage-driver': 'vfs', bridge: 'none', iptables: false, ip6tables: false, 'ip-forward': false },
    'default-ulimits': { nofile: { Name: 'nofile', Hard: 1024, Soft: 1024 } },
  }),
  '/srv/image/write': `trap "exit 0" TERM
read host </host; read run </proc/sys/kernel/random/uuid
while :; do echo "$host $run" >>/shared/runs; /busybox sleep 0.2; done
`,
  [projectFile]: `services:
  writer:
    image: wiki:1
    pull_policy: never
    restart: unless-stopped
    network_mode: host
    command: [/busybox, sh, /write]
    volumes: ["/mnt/shared:/shared", "/etc/hostname:/host:ro"]
`,
};

export async function installProject(host: Host): Promise<void> {
  for (const [path, text] of Object.entries(files)) host.write(path, text);
  await systemctl(host, 'enable', '--now', 'containerd', 'docker');
  await host.must(['sh', '-ec', 'cp /usr/bin/busybox /srv/image; tar -C /srv/image -c . | docker import - wiki:1']);
}

/** Docker does not sync the files of a new container on vfs, so the test does that before the first power cut. */
export async function createContainer(host: Host): Promise<void> {
  await host.must(['docker', 'compose', '--file', projectFile, 'create']);
  await host.disk.sync();
}

const linesOf = ({ shared }: Site): string[] =>
  readFileSync(join(shared, 'runs'), { encoding: 'utf8', flag: 'a+' }).match(/^.+(?=\n)/gm) ?? [];

/** Returns the host whose container writes. Two containers would write in turns, so a run would appear again. */
export async function onlyWriter(site: Site): Promise<Host> {
  // Docker has started each container with a restart policy when it reports that it is ready.
  await site.both((host) => systemctl(host, 'start', 'docker'));
  const before = linesOf(site).length;
  await until('the container writes', () => linesOf(site).length >= before + 5);
  const runs = linesOf(site).filter((line, at, all) => line !== all[at - 1]);
  assert.equal(new Set(runs).size, runs.length, `Two containers have run at once:\n${runs.slice(0, 20).join('\n')}`);
  return site.hosts.find(({ name }) => runs.at(-1)!.startsWith(name))!;
}
