/** Checks the file systems that the services use. The limits are absolute, because a large disk works well at 99 %. */

import { realpathSync, type StatsFs, statfsSync } from 'node:fs';
import { traitsOf } from '../../core/agent-kit/traits.ts';
import { mounted, mountPointOf, mountPointsIn } from '../../io/system/mount-points.ts';
import { type CheckedResource, findingCodes, type ReadinessFinding } from '../../protocol/readiness.ts';
import { accessError, root } from '../units/account.ts';
import { nearestExisting } from '../units/settings.ts';
import { statusOf, textOf } from '../units/unit-files.ts';

export interface WrittenPath {
  readonly path: string;
  readonly resource?: string;
}

const bytesMin = 32 << 20;
const inodesMin = 100;

/** Returns the mount points that the boot should have mounted. */
export function absentMounts(): string[] {
  const present = mounted();
  const declared = mountPointsIn(textOf('/etc/fstab').replace(/^.*\bnoauto\b.*/gm, ''));
  return declared.filter((path) => !present.includes(statusOf(path) ? realpathSync(path) : path));
}

/** A volume counts even if no unit names its folder, as with the uploads of a web site. */
export const mountedVolumes = (resources: readonly CheckedResource[]): WrittenPath[] =>
  resources.flatMap(({ agent, id, parameters: { directory: path = '' } }) =>
    traitsOf(agent).feature === 'volume' && mounted().includes(path) ? { path, resource: id } : [],
  );

type Trouble = readonly [state: string, remedy: string];

function troubleAt(path: string): Trouble | undefined {
  if (accessError(root, path, 'write') === 'EROFS')
    return ['is read-only', 'Check the kernel log, and mount it for writing.'];
  return spaceTrouble(statfsSync(path));
}

export function spaceTrouble({
  bavail,
  blocks,
  bsize,
  ffree,
  files,
}: Pick<StatsFs, 'bavail' | 'blocks' | 'bsize' | 'ffree' | 'files'>): Trouble | undefined {
  // The fractions exempt a file system that is merely small, or that reports no totals.
  if (bavail < Math.min(bytesMin / bsize, blocks / 20)) return ['is full or nearly full', 'Free some disk space.'];
  return ffree < Math.min(inodesMin, files / 20)
    ? ['has almost no free inodes', 'Delete files that you do not need.']
    : undefined;
}

/** Returns at most one finding for each file system, and none for those of the `reported` paths. */
export function fileSystemFindings(written: readonly WrittenPath[], reported: readonly string[]): ReadinessFinding[] {
  const devices = new Set(reported.map((path) => statusOf(path)?.dev));
  return written.flatMap(({ path, ...scope }) => {
    const real = realpathSync.native(nearestExisting(path));
    const device = statusOf(real)?.dev;
    const trouble = devices.has(device) ? undefined : troubleAt(real);
    if (trouble === undefined) return [];
    devices.add(device);
    const subject = mountPointOf(real);
    const text = `The file system ${subject} ${trouble[0]}, so a service that writes there might fail. ${trouble[1]}`;
    return { ...scope, code: findingCodes.disk, subject, level: 'warning', text };
  });
}
