/** The hosts of the stories of `pairbeat replace`: newly installed ones, clones, and an old host that returns. */
import assert from 'node:assert/strict';
import { mkdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { boot } from '../first-pair/hosts.ts';
import { run } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { clientAddress } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import { schema } from '../postgresql/clients.ts';
import { configFolderOf, createCluster, sql } from '../postgresql/pair.ts';
import { systemctl } from '../units/pair.ts';

export const password = 'secret-of-admin';
export const sshKey = '/root/.ssh/id_ed25519';
const clientRule = `host all postgres,client ${clientAddress}/32 trust\n`;

export const shell = (host: Host, line: string): Promise<string> => host.must(['sh', '-ec', line]);

/** Leaves running servers as after their installation, and the user `admin` with Debian's sudo-rs. Each disk is saved then. */
export async function installHosts(site: Site): Promise<void> {
  const [node1] = site.hosts;
  await site.install();
  await node1.must(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', sshKey]);
  await site.both(async (host) => {
    const key = node1.read(`${sshKey}.pub`);
    host.write(sshKey, node1.read(sshKey), 0o600);
    host.write('/root/.ssh/known_hosts', `* ${host.read('/etc/ssh/ssh_host_ed25519_key.pub')}`);
    await shell(
      host,
      `useradd -m admin; echo admin:${password} | chpasswd; ln -s /usr/bin/sudo-rs /usr/local/bin/sudo`,
    );
    for (const home of ['/root', '/home/admin']) host.write(`${home}/.ssh/authorized_keys`, key);
    host.write('/etc/sudoers', 'admin ALL=(ALL:ALL) ALL\n', 0o440);
    await createCluster(host);
    await shell(host, `sed -i '$d' ${configFolderOf(host)}/pg_hba.conf; systemctl enable nginx ssh`);
    await host.disk.sync();
  });
  await site.both(async (host) => {
    await host.powerOff();
    await host.disk.saveSnapshot('installed');
    await boot(host);
  });
  await node1.must(['tee', '-a', `${configFolderOf(node1)}/pg_hba.conf`], { input: clientRule });
  await sql(node1, schema);
}

export async function wipe(host: Host): Promise<void> {
  await host.powerOff();
  await host.disk.restoreSnapshot('installed');
  await boot(host);
}

/** The original keeps running, so files may vanish during the copy. */
export async function copyFolders(from: Host, to: Host, folders: readonly string[]): Promise<void> {
  for (const folder of folders) {
    rmSync(to.path(folder), { recursive: true, force: true });
    mkdirSync(dirname(to.path(folder)), { recursive: true });
    await run(['cp', '-a', from.path(folder), to.path(folder)]);
  }
}

export const pairFolders = ['/etc/ha.d', '/var/lib/heartbeat', '/etc/systemd/system'];

/** The clone boots with the original's identity, a task record, a primary's data, and the daemon enabled. */
export async function cloneOnto(original: Host, host: Host): Promise<void> {
  await host.powerOff();
  await host.disk.restoreSnapshot('installed');
  await copyFolders(original, host, [...pairFolders, '/etc/postgresql', '/var/lib/postgresql']);
  const record = {
    task: 'patch',
    nodes: [original.name, host.name],
    plan: {},
    begun: 1,
    direction: 'perform',
    notes: {},
  };
  host.write('/var/lib/heartbeat/procedure.json', JSON.stringify(record), 0o600);
  await boot(host);
  assert.equal((await systemctl(host, 'is-active', 'heartbeat')).trim(), 'active');
}

/** Gives a running host the last part of its addresses. They last until its next boot. */
export const readdress = (host: Host, number: number): Promise<string> =>
  shell(
    host,
    `ip -4 address flush eth0; ip -4 address flush eth1
    ip address add 192.168.122.${100 + number}/24 dev eth0; ip address add 10.9.9.${number}/24 dev eth1`,
  );

/** Copies the files of a host to a third machine, whose daemon stays stopped. */
export async function keepOldHost(site: Site, host: Host): Promise<Host> {
  const old = await site.bootThirdHost('old');
  await site.install(site.packageFile, [old]);
  await shell(old, `hostname ${host.name}`);
  await copyFolders(host, old, ['/etc/ha.d', '/var/lib/heartbeat']);
  return old;
}
