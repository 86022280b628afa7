/** A new user's two hosts: Debian 12 without Node.js, with Pairbeat's package, a running nginx, and ssh from node1 to node2. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { must, waitUntil } from '../hosts/commands.ts';
import { enterHosts, type HostsOptions } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import { releaseFiles } from '../hosts/release.ts';
import type { Site } from '../hosts/site.ts';

export const timeoutMs: number = 120_000;
/** Both hosts have the user `admin`, who needs this for ssh and for sudo. */
export const adminPassword: string = 'secret-of-admin';

const packages: readonly string[] = [
  ...['nginx-light', 'curl', 'openssh-server', 'openssh-client', 'sudo'],
  ...['firewalld', 'netbase', 'etcd-server', 'openssl', 'keepalived'],
];
/** Everything that init, the daemon or a case changes on the disk. */
const changingPaths: readonly string[] = [
  ...['/etc/ha.d', '/etc/systemd/system', '/etc/firewalld', '/etc/hosts', '/root/.ssh', '/home/admin/.ssh'],
  ...['0', '1', '2', '3', '4', '5', '6'].map((level) => `/etc/rc${level}.d`),
  ...['/var/lib/heartbeat', '/var/log/ha-log'],
];
const savedFolder: string = '/srv/installed';

export function enterNewHosts(
  moduleUrl: string,
  packageFile: string | undefined,
  main: (site: Site) => Promise<number>,
): Promise<never> {
  const options: HostsOptions = { system: 'debian12', packages, packageFile: packageFile ?? releaseFiles().deb };
  return enterHosts(moduleUrl, options, async (site: Site): Promise<number> => {
    await prepare(site);
    return main(site);
  });
}

async function prepare(site: Site): Promise<void> {
  const [node1, node2] = site.hosts;
  const packageFile = site.share(site.packageFile);
  await site.both(async (host) => {
    // Without package lists, apt cannot fetch a dependency.
    await host.must(['find', '/var/lib/apt/lists', '-type', 'f', '-delete']);
    await host.must(['apt-get', 'install', '-y', packageFile]);
    assert.equal((await host.run(['node', '--version'])).code, 127, 'The host has a Node.js in its PATH.');
    await host.must(['useradd', '--create-home', '--groups', 'sudo', 'admin']);
    await host.must(['chpasswd'], { input: `admin:${adminPassword}\n` });
    host.write('/var/www/html/index.html', host.name);
    await host.must(['systemctl', 'disable', 'firewalld']);
    await host.must(['systemctl', 'enable', '--now', 'nginx', 'ssh']);
  });
  await node1.must(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/root/.ssh/id_ed25519']);
  node1.write('/root/.ssh/known_hosts', `* ${node2.read('/etc/ssh/ssh_host_ed25519_key.pub')}`);
  node2.write('/root/.ssh/authorized_keys', node1.read('/root/.ssh/id_ed25519.pub'));
  await site.both((host) => copyPaths(host, '', savedFolder));
  await site.both((host) => host.disk.sync());
}

/** Reboots both hosts into their state after the installation. */
export async function reset(site: Site): Promise<void> {
  await site.both((host) => host.powerOff());
  await site.network.dropBroadcasts(false);
  await site.network.dropUdpTowards(undefined);
  await site.both(async (host) => {
    await copyPaths(host, savedFolder, '');
    await boot(host);
  });
}

export async function boot(host: Host): Promise<void> {
  await host.powerOn();
  const hasBooted = async (): Promise<boolean> =>
    /^(running|degraded)/.test((await host.run(['systemctl', 'is-system-running', '--wait'])).stdout);
  await waitUntil(`${host.name} has booted`, timeoutMs, hasBooted);
}

async function copyPaths(host: Host, from: string, to: string): Promise<void> {
  for (const path of changingPaths) {
    const [source, target] = [host.path(from + path), host.path(to + path)];
    rmSync(target, { recursive: true, force: true });
    mkdirSync(dirname(target), { recursive: true });
    if (existsSync(source)) await must(['cp', '-a', source, target]);
  }
}

/** Describes the files, units, addresses and processes of both hosts, one fact in each line. */
export async function factsOf(site: Site, folders: readonly string[]): Promise<string[]> {
  const queries: readonly string[][] = [
    ['find', ...folders, '-printf', '%p %m %u:%g %l\n'],
    ['find', ...folders, '-type', 'f', '-exec', 'md5sum', '{}', '+'],
    ['ip', '-brief', 'address', 'show', 'scope', 'global'],
    ['systemctl', 'show', '--property=ActiveState,UnitFileState', 'nginx'],
    ['systemctl', 'show', '--property=ActiveState,UnitFileState,MainPID', 'heartbeat'],
  ];
  const facts: string[] = [];
  for (const host of site.hosts)
    for (const query of queries) {
      const { stdout } = await host.run(query);
      assert.notEqual(stdout, '', `${query.join(' ')} printed nothing on ${host.name}.`);
      const subject = query[0] === 'systemctl' ? `${host.name} ${query.at(-1)}` : host.name;
      facts.push(...stdout.split('\n').map((line) => `${subject}: ${line}`));
    }
  return facts;
}

export function differences(before: readonly string[], after: readonly string[]): string[] {
  const [old, current] = [new Set(before), new Set(after)];
  return [
    ...before.filter((fact) => !current.has(fact)).map((fact) => `- ${fact}`),
    ...after.filter((fact) => !old.has(fact)).map((fact) => `+ ${fact}`),
  ];
}
