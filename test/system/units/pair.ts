/** A pair from `pairbeat init` with one unit of each kind that systemd can start by itself. */
import assert from 'node:assert/strict';
import type { AnyHost } from '../hosts/any-host.ts';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';

const sleeper = '[Service]\nExecStart=/bin/sleep infinity\n';
const atBoot = '[Install]\nWantedBy=multi-user.target\n';
const noteStop = (seconds: number): string => `ExecStop=/bin/sh -c 'sleep ${seconds}; echo %N >>/mnt/shared/stops'\n`;
const mount = 'srv-data.mount';

const unitFiles = {
  [mount]: '[Mount]\nWhat=tmpfs\nType=tmpfs\nWhere=/srv/data\n',
  // A condition with `|` of the unit's own must not permit a start.
  'queue.service': `[Unit]\nConditionPathExists=|/etc\n${sleeper}Restart=always\n${noteStop(0)}${atBoot}`,
  'shop.socket': '[Socket]\nListenStream=8002\n',
  'shop.service': sleeper + atBoot,
  // The service accepts no connection, so a waiting client triggers it again after each stop.
  'api.socket': '[Socket]\nListenStream=8004\n',
  'api.service': `[Unit]\nRequires=api.socket\n${sleeper}`,
  'echo.socket': '[Socket]\nListenStream=8003\nAccept=yes\n',
  'echo@.service': sleeper,
  'job.timer': '[Timer]\nOnActiveSec=1ms\nAccuracySec=1ms\n',
  'job.service': `${sleeper}Type=oneshot\n`,
  'workers.target': '[Unit]\nWants=worker@a\\x2db.service\n',
  'worker@.service': `[Unit]\nPartOf=workers.target\n${sleeper}`,
  'front.service': sleeper + noteStop(1),
  'backup.service':
    '[Unit]\nRequires=nginx.service\nAfter=nginx.service\n[Service]\nType=oneshot\nExecStart=/bin/true\n',
};

const generator = `#!/bin/sh
mkdir -p "$1/multi-user.target.wants"
ln -s /etc/systemd/system/front.service "$1/multi-user.target.wants/"
`;

export const managed = [
  mount,
  'nginx',
  'queue',
  'shop.socket',
  'api.socket',
  'api',
  'echo.socket',
  'job.timer',
  'workers.target',
  'front',
];
export const subunits = ['shop.service', 'job.service', 'worker@a\\x2db.service'];

export const until = (what: string, holds: () => boolean | Promise<boolean>): Promise<unknown> =>
  waitUntil(what, 180_000, holds, 500);
export const systemctl = (host: AnyHost, ...words: string[]): Promise<string> => host.must(['systemctl', ...words]);
export const pairbeat = (host: AnyHost, ...words: string[]): Promise<string> => host.must(['pairbeat', ...words]);
export const statusOn = async (host: AnyHost): Promise<string> =>
  (await host.run(['pairbeat', 'status'])).stdout.replace(/\s+/g, ' ');

export async function runningOn(host: Host, units = [...managed, ...subunits, 'echo@*']): Promise<string[]> {
  const names = units.map((unit) => (unit.includes('.') ? unit : `${unit}.service`));
  const states = '--state=active,activating,deactivating,reloading';
  return (await systemctl(host, 'list-units', '--plain', '--no-legend', states, ...names)).match(/^\S+/gm) ?? [];
}

export const canFailOver = (host: Host): Promise<unknown> =>
  until('the pair can fail over', async () => (await host.run(['pairbeat', 'drill', '--dry-run'])).code === 0);

export async function serves(host: Host, units = managed): Promise<void> {
  await until(`${host.name} runs the units`, async () => (await runningOn(host, units)).length === units.length);
  await canFailOver(host);
}

/** Asserts that the start succeeds as a command, and returns whether the unit runs. */
export async function starts(host: Host, unit: string): Promise<boolean> {
  await systemctl(host, 'start', unit);
  return (await runningOn(host, [unit])).length === 1;
}

export async function prepare(site: Site): Promise<void> {
  const [node1, node2] = site.hosts;
  await site.both(async (host) => {
    for (const [name, text] of Object.entries(unitFiles)) host.write(`/etc/systemd/system/${name}`, text);
    host.write('/etc/systemd/system-generators/front', generator, 0o755);
    await systemctl(host, 'enable', '--now', 'ssh');
  });
  await node1.must(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/root/.ssh/id_ed25519']);
  node1.write('/root/.ssh/known_hosts', `* ${node2.read('/etc/ssh/ssh_host_ed25519_key.pub')}`);
  node2.write('/root/.ssh/authorized_keys', node1.read('/root/.ssh/id_ed25519.pub'));
  await site.both((host) => host.disk.sync());
}

export async function init({ hosts: [node1, node2] }: Site, mode: string, units = managed): Promise<void> {
  const options = ['--address', '192.168.122.120', '--mode', mode, '--deadtime', '10', '--no-drill', '--yes'];
  await pairbeat(node1, 'init', 'node2', ...options, ...units.flatMap((unit) => ['--service', unit]));
  await serves(node1, units);
  assert.deepEqual(await runningOn(node2), []);
}

/** These are the commands of the manual of release 1.1. */
export async function removePair(site: Site): Promise<void> {
  await site.both((host) => systemctl(host, 'disable', '--now', 'heartbeat'));
  const files = ['ha.cf', 'haresources', 'pairbeat.conf', 'authkeys'].map((name) => `/etc/ha.d/${name}`);
  await site.both((host) => host.must(['rm', '-f', ...files]));
  await site.both((host) => host.must(['find', '/var/lib/heartbeat', '-mindepth', '1', '-delete']));
}
