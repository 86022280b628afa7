/** Builds the image, and runs its containers on the test hosts. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { containerBase, preparePodman } from '../hosts/podman.ts';
import type { Site } from '../hosts/site.ts';
import { hasAll, hasNone, ipv4, ipv6, timeoutMs } from './addresses.ts';

export const image: string = 'localhost/pairbeat';
export const key: string = randomBytes(32).toString('base64');
export const nodes: string = 'node1=192.168.122.101 node2=192.168.122.102';
export const keyMount: string = '--volume=/srv/pairbeat.key:/run/secrets/pairbeat_key:ro';
export const privileges: readonly string[] = ['--network=host', '--cap-add=NET_ADMIN,NET_RAW,SYS_NICE'];
export const addressVariable: string = `--env=PAIRBEAT_ADDRESSES=${ipv4}/24 ${ipv6}/64`;

const shipped = (name: string): string => join(projectRoot, 'packaging/container', name);

export async function buildImage(site: Site): Promise<string> {
  await preparePodman(site);
  mkdirSync(join(site.shared, 'release'));
  copyFileSync(site.packageFile, join(site.shared, 'release', basename(site.packageFile)));
  const options = [
    '--pull=never',
    '--network=host',
    '--layers=false',
    '--format=docker',
    `--build-arg=BASE=${containerBase}`,
  ];
  const file = site.share(shipped('Containerfile'));
  await site.hosts[0].must(['podman', 'build', ...options, '-f', file, '-t', image, '/mnt/shared/release']);
  await site.both(async (host) => {
    await host.must(['ip', 'address', 'add', `fd00::${host.number}/64`, 'dev', 'eth0', 'nodad']);
    host.write('/srv/pairbeat.key', `${key}\n`);
  });
  return '';
}

/** Runs the shipped Compose file, with this site's addresses and without its comment signs. */
export function compose(host: Host, ...words: string[]): Promise<string> {
  const text = readFileSync(shipped('compose.yaml'), 'utf8')
    .replace(/(?<=NODES: ).*/, nodes)
    .replace(/(?<=ADDRESSES: ).*/, `${ipv4}/24 ${ipv6}/64`)
    .replaceAll('# PAIRBEAT_', 'PAIRBEAT_');
  host.write('/srv/compose.yaml', text);
  return host.must(['podman-compose', '-f', '/srv/compose.yaml', ...words]);
}

export const podman = (host: Host, ...words: string[]): Promise<string> => host.must(['podman', ...words, 'pairbeat']);

export const inside = (host: Host, ...argv: string[]): Promise<string> =>
  host.must(['podman', 'exec', 'pairbeat', ...argv]);

export const create = (host: Host, options: readonly string[]): Promise<string> =>
  host.must([
    'podman',
    'run',
    '--detach',
    '--pull=never',
    '--name=pairbeat',
    ...privileges,
    keyMount,
    ...options,
    image,
  ]);

export async function logOf(host: Host): Promise<string> {
  const { stdout, stderr } = await host.run(['podman', 'logs', 'pairbeat']);
  return stdout + stderr;
}

export const statusOf = async (host: Host): Promise<string> =>
  (await host.run(['podman', 'exec', 'pairbeat', 'pairbeat', 'status'])).stdout.replace(/\s+/g, ' ');

/** Waits until the nodes have met and one has the addresses. Returns that host, and then the standby. */
export async function settled(site: Site): Promise<readonly [Host, Host]> {
  await site.both((host) => {
    const question = ['podman', 'exec', 'pairbeat', 'cl_status', 'nodestatus', site.peerOf(host).name];
    return waitUntil(
      `${host.name} hears its peer`,
      timeoutMs,
      async () => (await host.run(question)).stdout === 'active\n',
      1000,
    );
  });
  let active: Host | undefined;
  await waitUntil('one host has the addresses', timeoutMs, () => {
    active = site.hosts.find((host) => hasAll(host) && hasNone(site.peerOf(host)));
    return active !== undefined;
  });
  assert(active);
  return [active, site.peerOf(active)];
}
