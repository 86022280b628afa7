/** Finds what else on this host could block the move or the failover of a volume, and what the agent cannot prevent. */
import { traitsOf } from '../../core/agent-kit/traits.ts';
import {
  drbdName,
  isRegistered,
  linkOf,
  markerPath,
  settingsOf,
  type VolumeSettings,
} from '../../core/volume/settings.ts';
import { namesIn, textAt } from '../../io/health/kernel-files.ts';
import { forbidsFenceHandler, selinuxObstacle } from '../../io/health/selinux.ts';
import { whyShared } from '../../io/volume/shared-link.ts';
import { findingCodes, type ReadinessFinding } from '../../protocol/readiness.ts';
import type { Check, CheckContext } from '../check.ts';
import { type ProgramEnd, runProgram } from '../program.ts';

export interface VolumeHost {
  readonly textAt: (path: string) => string;
  readonly namesIn: (folder: string) => string[];
  readonly run: (file: string, args: readonly string[]) => Promise<ProgramEnd>;
}

const realHost: VolumeHost = { textAt, namesIn, run: runProgram };

/** The kernel reaches the fence handler through this program, so the check calls it in the same way. */
async function handlerFault(host: VolumeHost, minor: number): Promise<ReadinessFinding | undefined> {
  const helper = host.textAt('/sys/module/drbd/parameters/usermode_helper').trim();
  const ended = await host.run(helper, ['--dry-run', 'fence-peer', drbdName(minor)]);
  const isPassing = ended.kind === 'timeout' || (ended.kind === 'failed' && !/ENOENT|EACCES/.test(ended.reason));
  if (isPassing || (ended.kind === 'exited' && ended.output.includes('volume-handler'))) return undefined;
  const error = ended.kind === 'failed' ? ended.reason : ended.errorOutput.trim().split('\n').at(-1);
  const textWith = (quote: string): string =>
    `DRBD cannot call its fence handler, because ${helper} does not find it${quote}. After the loss of a host, no write would succeed. Check drbdadm, its files in /etc/drbd.d, and the parameter usermode_helper of the module drbd.`;
  const quoted = error && { text: textWith(` (${error})`), output: error, summary: textWith('') };
  return { level: 'blocker', text: textWith(''), ...quoted };
}

/** The kernel itself keeps these files open, so no process could be ended. */
function kernelUsers(host: VolumeHost, { resources }: CheckContext, directory: string): string[] {
  const inFolder = (file: string): string[] =>
    (host.textAt(file).match(/^\/\S*/gm) ?? []).filter((path) => `${path}/`.startsWith(`${directory}/`));
  const loops = host
    .namesIn('/sys/block')
    .filter((name) => inFolder(`/sys/block/${name}/loop/backing_file`).length > 0);
  const isNfsManaged = resources.some(({ agent }) => /nfs|exportfs/i.test(agent));
  return [
    ...loops.map((name) => `the loop device /dev/${name}`),
    ...inFolder('/proc/swaps').map((path) => `the swap file ${path}`),
    ...(isNfsManaged ? [] : inFolder('/proc/fs/nfs/exports')).map((path) => `the NFS export ${path}`),
  ];
}

async function plainLink(host: VolumeHost, context: CheckContext, volume: VolumeSettings): Promise<ReadinessFinding[]> {
  async function ip(...args: string[]): Promise<string | undefined> {
    const end = await host.run('ip', args);
    // The previous result then stays, so that a busy host does not take a private link for a shared one.
    if (end.kind === 'timeout') throw new Error('ip takes too long');
    return end.kind === 'exited' ? end.output : undefined;
  }
  const why = !volume.encrypted && (await whyShared(linkOf(volume, context.self), context.clusterAddresses, ip));
  const text = `${volume.directory} is replicated in plain text, and others may read it, because ${why}. "pairbeat upgrade" encrypts it.`;
  return why ? [{ level: 'note', code: findingCodes.plainVolume, text }] : [];
}

async function findingsOf(
  host: VolumeHost,
  context: CheckContext,
  volume: VolumeSettings,
): Promise<ReadinessFinding[]> {
  const { minor, directory, disks } = volume;
  const [user] = kernelUsers(host, context, directory);
  // An instance that starts or stops has no disk, and may have no configuration.
  const isRunning = (): boolean => host.namesIn(`/sys/block/drbd${minor}/slaves`).length > 0;
  const fault = isRunning() ? await handlerFault(host, minor) : undefined;
  const found = host.textAt(markerPath(context.directories.runDir, minor, 'disk'));
  const errors = Number(host.textAt(`/sys/fs/ext4/drbd${minor}/errors_count`));
  const texts: [ReadinessFinding['level'], string | false | undefined][] = [
    [
      'warning',
      user &&
        `${directory} cannot be unmounted while ${user} uses it. A move would end in the fencing of this host. Remove that use, or let a resource of the group end it.`,
    ],
    [
      'note',
      isRunning() &&
        !isRegistered(minor, host.textAt) &&
        'The agent still runs the code of an earlier release, which misses ext4 errors and containers. Run "systemctl restart heartbeat" here. The resources then move to the peer.',
    ],
    [
      'note',
      found &&
        `The disk of ${directory} is ${found} now, and not ${disks[context.self]}. Before you grow or remove the volume, correct its parameter disks.`,
    ],
    [
      'note',
      errors > 0 &&
        `ext4 has recorded errors in ${directory}. Check the file system, as docs/configure/volume.md describes.`,
    ],
  ];
  const others = texts.flatMap(([level, text]) => (text ? { level, text } : []));
  return [...(fault && isRunning() ? [fault] : []), ...others, ...(await plainLink(host, context, volume))];
}

/** Only tests pass `host`. */
export const volumesCheck = (host: VolumeHost = realHost): Check => ({
  name: 'volumes',
  async run(context) {
    const volumes = context.resources.filter(({ agent }) => traitsOf(agent).feature === 'volume');
    const findings: ReadinessFinding[] = [];
    for (const { id, parameters } of volumes)
      for (const finding of await findingsOf(host, context, settingsOf(parameters)))
        findings.push({ resource: id, ...finding });
    if (volumes.length > 0 && forbidsFenceHandler(host.textAt))
      findings.push({ level: 'warning', text: `Set SELinux to permissive mode, because ${selinuxObstacle}.` });
    return { checked: volumes.map(({ id }) => ({ resource: id, what: "DRBD's fence handler" })), findings };
  },
});
