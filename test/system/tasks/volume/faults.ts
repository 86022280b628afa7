/** The faults of a volume. Each begins with a pair that can fail over, and `VolumePair.recovers` follows it. */
import assert from 'node:assert/strict';
import type { KernelHost } from '../../hosts/kernels/host.ts';
import { drbdOn, minorOn, type Roles, reports, until, type VolumePair } from './pair.ts';
import { folder } from './services.ts';

export type Fault = (pair: VolumePair, roles: Roles) => Promise<unknown>;

const ballast: string = `${folder}/.web/ballast`;
const unsynced: string = `${folder}/.web/unsynced`;

export const logOf = (host: KernelHost, since: number): string => host.log.slice(since).join('\n');

export async function survivesLossOf(pair: VolumePair, victim: KernelHost): Promise<void> {
  const survivor = pair.site.peerOf(victim);
  await victim.powerOff();
  await pair.serves(survivor);
  await pair.judge(survivor);
}

/** Every third cut hits the secondary, so that the hosts change places. */
export const cutsAndMoves =
  (count: number): Fault =>
  async (pair, first) => {
    let roles = first;
    for (let round = 0; round < count; round += 1) {
      const victim = round % 6 === 2 ? roles.secondary : roles.primary;
      const isMove = round % 2 === 1;
      await (isMove ? pair.move(roles) : survivesLossOf(pair, victim));
      roles = await pair.recovers();
      console.log(
        `  ${round + 1} of ${count}: ${isMove ? 'move to' : `power cut of ${victim.name}, now on`} ${roles.primary.name}`,
      );
    }
  };

async function writeAloneAndDie(pair: VolumePair, { primary }: Roles): Promise<void> {
  await pair.site.network.block([await pair.replicationLink(primary)]);
  await until('the primary has lost its peer', async () => !(await drbdOn(primary)).includes('cs:Connected'));
  await pair.serves(primary);
  await primary.powerOff();
}

const linkThenPrimary: Fault = async (pair, roles) => {
  const mountsBefore = pair.mounts.history.length;
  await writeAloneAndDie(pair, roles);
  await pair.waitsForPeer(roles.secondary, mountsBefore);
  await pair.site.network.unblock();
};

const split: Fault = async (pair, { primary }) => {
  await pair.site.network.block();
  await until('the primary has lost its peer', async () => !(await drbdOn(primary)).includes('cs:Connected'));
  await pair.serves();
  await pair.site.network.unblock();
};

/** Either copy is right here. The one that returns first may wait, but must not lose a write. */
const bothLosePower =
  (first: keyof Roles): Fault =>
  async (pair, roles) => {
    await pair.site.both((host) => host.powerOff());
    await roles[first].powerOn();
    await pair.hasGivenUpPeer(roles[first]);
  };

const staleCopyReturnsFirst: Fault = async (pair, { primary, secondary }) => {
  const mountsBefore = pair.mounts.history.length;
  await survivesLossOf(pair, secondary);
  await primary.powerOff();
  await secondary.powerOn();
  await pair.waitsForPeer(secondary, mountsBefore);
};

/** Boots the target, and cuts the power of `victim` when the resynchronization has begun. */
async function cutDuringResync(target: KernelHost, victim: KernelHost): Promise<void> {
  const start = target.log.length;
  let cut: Promise<void> | undefined;
  const onLine = (line: string): void => {
    if (line.includes('Began resync as SyncTarget')) cut ??= victim.powerOff();
  };
  await target.on('line', onLine).powerOn();
  await until('the resynchronization begins', () => cut !== undefined).finally(() => target.off('line', onLine));
  await cut;
  assert.doesNotMatch(logOf(target, start), /Resync done/, 'The cut came too late.');
}

const resyncIsCut: Fault = async (pair, { primary, secondary }) => {
  const mountsBefore = pair.mounts.history.length;
  const checksumOn = (host: KernelHost): Promise<string> => host.must(['cksum', ballast]);
  await survivesLossOf(pair, secondary);
  await primary.must(['dd', 'if=/dev/urandom', `of=${ballast}`, 'bs=1M', 'count=100', 'conv=fsync']);
  const checksum = await checksumOn(primary);
  await cutDuringResync(secondary, secondary);
  await pair.hasGivenUpPeer(primary);
  await pair.serves(primary);
  await cutDuringResync(secondary, primary);
  await pair.waitsForPeer(secondary, mountsBefore);
  const roles = await pair.recovers();
  if (roles.primary === primary) await pair.move(roles);
  assert.equal(await checksumOn(secondary), checksum);
  await secondary.must(['rm', ballast]);
};

/** DRBD's own fault injection fails every read and write of the disk, until the next boot. */
const diskFails =
  (role: keyof Roles): Fault =>
  async (pair, roles) => {
    const [victim, other] = [roles[role], pair.site.peerOf(roles[role])];
    await victim.must(['sh', '-ec', 'cd /sys/module/drbd/parameters; echo 127 >enable_faults; echo 100 >fault_rate']);
    await until(`${victim.name} reports its failed disk`, () => reports(victim, 'failed'));
    await pair.serves(other);
    await pair.judge(other);
    await survivesLossOf(pair, victim);
  };

/** No command syncs. Each kind of change would take the earlier ones to the disk, so the last one differs in each round. */
const unsyncedChanges: Fault = async (pair, first) => {
  const changes = ['echo new >part; mv part whole; echo more >>log', 'mkdir made; rm log'];
  const listOn = (host: KernelHost, script: string): Promise<string> =>
    host.must(['sh', '-ec', `mkdir -p ${unsynced}; cd ${unsynced}; ${script}; ls; grep -r '' . | sort`]);
  let roles = first;
  for (const change of changes) {
    const expected = await listOn(roles.primary, change);
    await survivesLossOf(pair, roles.primary);
    assert.equal(await listOn(roles.secondary, ':'), expected);
    roles = await pair.recovers();
  }
  await roles.primary.must(['rm', '-r', unsynced]);
};

export const faults: Readonly<Record<string, Fault>> = {
  unsynced: unsyncedChanges,
  'link-then-primary': linkThenPrimary,
  split,
  'both-off-primary-first': bothLosePower('primary'),
  'both-off-secondary-first': bothLosePower('secondary'),
  'stale-copy-first': staleCopyReturnsFirst,
  'resync-cut': resyncIsCut,
  'secondary-disk': diskFails('secondary'),
  'primary-disk': diskFails('primary'),
};

/** Shows that the judge sees lost writes. The copies have diverged afterwards. */
export const withoutHandler: Fault = async (pair, roles) => {
  await pair.site.both(async (host) =>
    host.must(['drbdsetup', 'disk-options', await minorOn(host), '--fencing=dont-care']),
  );
  await writeAloneAndDie(pair, roles);
  await pair.serves(roles.secondary);
  await assert.rejects(pair.judge(roles.secondary), /lacks [1-9]\d* acknowledged files and [1-9]\d* rows/);
};
