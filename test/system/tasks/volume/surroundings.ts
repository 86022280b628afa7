/** Stories about what else happens on a host with a volume: other users of DRBD, containers, reboots and a second volume. */
import assert from 'node:assert/strict';
import { type KernelHost, spareDisks } from '../../hosts/kernels/host.ts';
import { InitPage } from '../../recipes/init-page.ts';
import { type Fault, logOf, survivesLossOf } from './faults.ts';
import { drbdOn, until, type VolumePair } from './pair.ts';
import { folder, oldFolder } from './services.ts';

const secondFolder: string = '/srv/mail';

export async function withoutFencing(
  { site }: VolumePair,
  host: KernelHost,
  work: () => Promise<unknown>,
): Promise<void> {
  const [orders, lines] = [site.strip.orders.length, host.log.length];
  await work();
  assert.deepEqual(site.strip.orders.slice(orders), []);
  assert.doesNotMatch(logOf(host, lines), /softdog: Initiating/);
}

/** One container sees the whole host, as a monitoring agent does. The other has bound the folder itself. */
export const bystanders: Fault = async (pair, roles) => {
  const { primary, secondary } = roles;
  await pair.site.both((host) => host.write('/etc/drbd.d/other.res', 'resource other { device minor 5 }\n'));
  const container = (name: string, script: string): Promise<string> =>
    primary.must(['systemd-run', `--unit=${name}`, '--collect', 'unshare', '--mount', 'sh', '-ec', script]);
  await container('watcher', 'touch /run/watcher; exec sleep infinity');
  await container('user', `mount --bind ${folder} /media; touch /run/bound; exec sleep infinity`);
  await until('the containers run', async () => (await primary.run(['ls', '/run/watcher', '/run/bound'])).code === 0);
  await withoutFencing(pair, primary, () => pair.move(roles));
  assert.equal((await primary.run(['systemctl', 'is-active', 'watcher', 'user'])).stdout, 'active\ninactive\n');
  assert.match((await primary.run(['touch', `${folder}/new`])).stderr, /not permitted/);
  await pair.recovers();
  await survivesLossOf(pair, secondary);
  await pair.recovers();
  await pair.site.both((host) => host.must(['sh', '-c', 'rm /etc/drbd.d/other.res; sync']));
};

/** A user may enable DRBD's own service for another resource. */
export const drbdService: Fault = async (pair, { primary, secondary }) => {
  await secondary.must(['sh', '-ec', 'systemctl enable drbd; systemctl disable heartbeat; sync']);
  await survivesLossOf(pair, secondary);
  await secondary.powerOn().then(() => secondary.booted());
  await secondary.run(['systemctl', 'start', 'drbd']);
  assert.doesNotMatch(await drbdOn(secondary), /cs:/);
  await secondary.must(['sh', '-ec', 'systemctl disable drbd; systemctl enable --now heartbeat; sync']);
  await pair.serves(primary);
};

export const reboot: Fault = (pair, { primary, secondary }) =>
  withoutFencing(pair, primary, async () => {
    const lines = primary.log.length;
    await primary.run(['systemctl', 'reboot']);
    await pair.serves(secondary);
    await until('the host reboots', () => logOf(primary, lines).includes('The host reboots.'));
    assert.match(logOf(primary, lines), /role\( Primary -> Secondary \)/);
  });

/** The archive has only the old data, because the judge would miss the writes that followed a whole backup. */
const backUpAndRestore: Fault = async (pair, { primary, secondary }) => {
  const page = new InitPage('configure/volume.md', 'Back it up and restore it');
  const typed = (start: string): string[] => {
    const code = page.code(start).replace('-C /srv/uploads', `-C ${oldFolder}`).replace('/srv/uploads', folder);
    return ['sh', '-ec', code.replace('DATE', '*')];
  };
  await pair.site.both((host) => host.must(['mkdir', '-p', '/mnt/backup']));
  await secondary.run(['sh', '-c', page.code('mountpoint').replaceAll('/srv/uploads', folder)]);
  assert.equal(await secondary.must(['ls', '/mnt/backup']), '', 'The passive host has saved an empty folder.');
  await primary.must(typed('mountpoint'));
  await primary.must(['find', oldFolder, '-mindepth', '1', '-delete']);
  await primary.must(typed('crm -w resource stop'));
  await pair.move(await pair.recovers());
};

const growThenPowerCut: Fault = async (pair, { primary, secondary }) => {
  const blocksOn = async (host: KernelHost): Promise<number> => Number(await host.must(['stat', '-f', '-c%b', folder]));
  const before = await blocksOn(primary);
  await primary.must(['pairbeat', 'volume', 'grow', folder, '--size', '480M', '--yes']);
  await survivesLossOf(pair, primary);
  assert.ok((await blocksOn(secondary)) > before, 'The peer has the former size.');
};

/** The second volume is on a plain disk, whose name depends on its slot. */
const twoVolumesAndSwappedDisks: Fault = async (pair, roles) => {
  const { primary, secondary } = roles;
  await primary.write(`${secondFolder}/letter`, 'from before\n');
  await primary.must(['pairbeat', 'add', 'volume', secondFolder, '--device', spareDisks[1], '--yes']);
  assert.equal((await pair.recovers()).primary, primary, 'The command has ended on the other host.');
  await primary.write(`${secondFolder}/reply`, 'on the volume\n');
  const hasBoth = async (host: KernelHost): Promise<void> =>
    assert.equal(
      await host.must(['cat', `${secondFolder}/letter`, `${secondFolder}/reply`]),
      'from before\non the volume\n',
    );
  await survivesLossOf(pair, primary);
  await hasBoth(secondary);
  await pair.recovers();
  await pair.site.both((host) => host.swapSpareDisks());
  const swapped = await pair.recovers();
  await pair.move(swapped);
  await hasBoth(swapped.secondary);
};

/** The host of the command never returns. `systemd-escape` is the last program before the mount, and hangs until the cut. */
export const cutDuringRemoval: Fault = async (pair, { primary, secondary }) => {
  await primary.write('/var/tmp/hang', '#!/bin/sh\ntouch /run/reached\nexec sleep infinity\n');
  await primary.must(['sh', '-ec', 'chmod +x /var/tmp/hang; mount --bind /var/tmp/hang /usr/bin/systemd-escape']);
  await secondary.must(['sh', '-ec', 'systemctl disable heartbeat; sync']);
  await secondary.must(['systemd-run', 'pairbeat', 'remove', '--all', '--yes']);
  await until('the mount is next', async () => (await primary.run(['ls', '/run/reached'])).code === 0);
  await pair.site.both((host) => host.powerOff());
  await primary.powerOn();
  await until('MariaDB runs', async () => (await primary.run(['systemctl', 'is-active', 'mariadb'])).code === 0);
  await pair.judge(primary);
};

/** A pair can go through each of these only once. */
export const lastingChanges: Readonly<Record<string, Fault>> = {
  restore: backUpAndRestore,
  'grow-then-cut': growThenPowerCut,
  'two-volumes': twoVolumesAndSwappedDisks,
};
