/** Faults after which a host and its daemon live on: hung and slow disks, and file systems that refuse writes. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { KernelHost } from '../../hosts/kernels/host.ts';
import { InitPage } from '../../recipes/init-page.ts';
import { type Fault, logOf } from './faults.ts';
import { drbdOn, logicalVolume, minorOn, type Roles, type VolumePair } from './pair.ts';
import { folder } from './services.ts';

const stallMs: number = 60_000;

const shell = (host: KernelHost, script: string): Promise<string> => host.must(['sh', '-ec', script]);
const hang = (host: KernelHost): Promise<string> =>
  host.must(['dmsetup', 'suspend', '--nolockfs', '--noflush', logicalVolume]);
const release = (host: KernelHost): Promise<string> => host.must(['dmsetup', 'resume', logicalVolume]);

/** Each request takes 3 s. Returns the function that ends this. */
async function slowDown(host: KernelHost): Promise<() => Promise<unknown>> {
  const table = (await host.must(['dmsetup', 'table', logicalVolume])).trim();
  const load = (text: string): Promise<string> =>
    shell(host, `modprobe dm-delay; dmsetup load ${logicalVolume} --table '${text}'; dmsetup resume ${logicalVolume}`);
  await load(`${table.replace('linear', 'delay')} 3000`);
  return () => load(table);
}

/** Checks that nothing is fenced, moved or disconnected during `work`, or while the hosts recover from it. */
async function changesNothing(pair: VolumePair, { primary, secondary }: Roles, work: () => Promise<unknown>) {
  const [mounts, lines] = [pair.mounts.history.length, primary.log.length];
  await work();
  await pair.recovers();
  assert.equal(pair.mounts.history.length, mounts, 'The volume was mounted again.');
  assert.doesNotMatch(logOf(primary, lines), /conn\( Connected ->|The host is off/, `${secondary.name} was given up.`);
}

const secondaryHangs: Fault = async (pair, { primary, secondary }) => {
  const mounts = pair.mounts.history.length;
  await hang(secondary);
  await pair.serves(primary);
  assert.equal(pair.mounts.history.length, mounts, 'The volume was mounted again.');
  assert.doesNotMatch(await drbdOn(secondary), /ds:UpToDate/, 'The stale copy counts as current.');
  assert.doesNotMatch(JSON.stringify(await primary.status()), /replace-disk|volume promote/);
  // A host that was too slow to outdate its copy has been fenced.
  await secondary.run(['dmsetup', 'resume', logicalVolume]);
};

/** As when all disks of the host hang. Only fencing lets the writes continue. */
const secondaryCannotOutdate: Fault = async (pair, { primary, secondary }) => {
  await secondary.write('/root/hangs', '#!/bin/sh\nexec sleep infinity\n', 0o755);
  await secondary.must(['mount', '--bind', '/root/hangs', '/usr/sbin/drbdsetup']);
  const lines = secondary.log.length;
  await hang(secondary);
  await pair.serves(primary);
  assert.match(logOf(secondary, lines), /The host (is off|reboots)/);
};

/** The hung disk has not stored that its copy is outdated. */
const secondaryHangsThenReturnsAlone: Fault = async (pair, { primary, secondary }) => {
  const mounts = pair.mounts.history.length;
  await hang(secondary);
  await pair.serves(primary);
  await pair.site.both((host) => host.powerOff());
  await secondary.powerOn();
  await pair.waitsForPeer(secondary, mounts);
};

const primaryGivesWay =
  (harm: (primary: KernelHost) => Promise<unknown>): Fault =>
  async (pair, { primary, secondary }) => {
    // The stories share one pair, whose third move would wait for ten minutes.
    await secondary.must(['pairbeat', 'cleanup']);
    // After a reset by its watchdog, a test host is back before its lease has ended, and has a working disk again.
    primary.once('down', () => void primary.powerOff());
    await harm(primary);
    await pair.serves(secondary);
    await pair.judge(secondary);
  };

/** The kernels of Debian 12 and 13 do not change the list of mount options, so the story covers that of this kernel. */
const fileSystemFails: Fault = async (pair, { primary }) => {
  const [mounts, device] = [pair.mounts.history.length, `drbd${await minorOn(primary)}`];
  await shell(primary, `cd /proc/fs/ext4/${device}; cat options >/run/options; mount --bind /run/options options`);
  // If the journal is aborted during a synchronous rename, ext4 reports a success and stores nothing, also on a plain disk.
  await pair.writers.betweenUploads(() => shell(primary, `echo test >/sys/fs/ext4/${device}/trigger_fs_error`));
  await pair.serves();
  assert.ok(pair.mounts.history.length > mounts, 'The file system has accepted writes after its error.');
};

const errorsOn = async (host: KernelHost): Promise<number> =>
  Number(await host.must(['cat', `/sys/fs/ext4/drbd${await minorOn(host)}/errors_count`]));

/** Without this check, the next error of ext4 would leave the volume without writes. */
const checkFileSystem: Fault = async (pair, roles) => {
  if ((await errorsOn(roles.primary)) === 0) await fileSystemFails(pair, roles);
  const { primary } = await pair.recovers();
  assert.notEqual(await errorsOn(primary), 0);
  const code = new InitPage('configure/volume.md', 'Check its file system').code('crm -w resource stop');
  // As at a prompt, the commands go on after e2fsck has reported its corrections with the exit code 1.
  await primary.must(['sh', '-c', code.replaceAll('/srv/uploads', folder).replace('e2fsck -f', '$& -y')]);
  // If that host has just been sick, the services start on its peer.
  await pair.serves();
  assert.equal(await errorsOn((await pair.recovers()).primary), 0);
};

const bothStall: Fault = (pair, roles) =>
  changesNothing(pair, roles, async () => {
    await pair.site.both(hang);
    await sleep(stallMs);
    const { verdict } = (await roles.primary.status())!.cluster!;
    await pair.site.both(release);
    assert.equal(verdict.state, 'down');
    assert.match(verdict.reasons[0]!.text, /the disk of \S+ does not answer/);
  });

const isSlow =
  (role: keyof Roles): Fault =>
  (pair, roles) =>
    changesNothing(pair, roles, async () => {
      const restore = await slowDown(roles[role]);
      await sleep(stallMs);
      await restore();
    });

export const sickFaults: Readonly<Record<string, Fault>> = {
  'hung-primary': primaryGivesWay(hang),
  'hung-secondary': secondaryHangs,
  'ext4-error': fileSystemFails,
  e2fsck: checkFileSystem,
  'both-stall': bothStall,
  'slow-secondary': isSlow('secondary'),
  'slow-primary': isSlow('primary'),
  frozen: primaryGivesWay((primary) => primary.must(['fsfreeze', '--freeze', folder])),
  'cannot-outdate': secondaryCannotOutdate,
  'hung-then-alone': secondaryHangsThenReturnsAlone,
};
