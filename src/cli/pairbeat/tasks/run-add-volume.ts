/** Reads the arguments of `pairbeat add volume`, and runs its task. */
import { resolve } from 'node:path';
import { addVolume } from '../../../admin/procedures/add-volume/add.ts';
import type { DiskRequest, VolumeRequest } from '../../../admin/procedures/add-volume/plan.ts';
import { unquoted } from '../../../admin/procedures/settings/pasted.ts';
import { readSize } from '../../../admin/procedures/volume/disks.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { isPlainPath } from '../../../core/volume/settings.ts';
import { performTask } from './perform-task.ts';
import type { TaskCall } from './task-command.ts';

export interface VolumeFlags {
  readonly device?: string;
  readonly peerDevice?: string;
  readonly size?: string;
  readonly volumeGroup?: string;
  readonly with?: string;
  readonly name?: string;
  readonly sync?: boolean;
  readonly encrypt?: boolean;
}

const usage = (reason: string): Result<never> => failure('usage', { reason });
const optional = (word: string | undefined): string | undefined => (word === undefined ? undefined : unquoted(word));

function readDisk({ device, peerDevice, size, volumeGroup }: VolumeFlags): Result<DiskRequest> {
  if (size !== undefined) {
    if (device !== undefined || peerDevice !== undefined) return usage('--size excludes --device and --peer-device.');
    const bytes = readSize(unquoted(size));
    if (bytes === undefined) return usage(`"${size}" is not a size with a unit, such as 500M or 20G.`);
    return success({ bytes, volumeGroup: optional(volumeGroup) });
  }
  if (device === undefined) return usage('Name a blank disk with --device, or give --size for a new logical volume.');
  if (volumeGroup !== undefined) return usage('--volume-group needs --size.');
  const devices = [unquoted(device), unquoted(peerDevice ?? device)] as const;
  const wrong = devices.find((path) => !isPlainPath(path));
  return wrong === undefined
    ? success({ devices })
    : usage(`"${wrong}" is not the path of a device, such as /dev/sdb.`);
}

export function readVolumeRequest(typed: string | undefined, flags: VolumeFlags): Result<VolumeRequest> {
  const path = unquoted(typed ?? '');
  if (path === '' || !isPlainPath(resolve(path)))
    return usage(`"${path}" cannot be a volume. Name a folder whose path has only letters, digits and _.:@+=- in it.`);
  const name = optional(flags.name);
  if (name !== undefined && !/^[a-z][\w-]{0,39}$/i.test(name))
    return usage('--name takes up to 40 letters, digits, "_" and "-", and begins with a letter.');
  const disk = readDisk(flags);
  const choices = {
    with: optional(flags.with),
    name,
    encrypt: flags.encrypt,
    ...(flags.sync === false && { sync: false }),
  };
  return disk.ok ? success({ directory: resolve(path), disk: disk.value, ...choices }) : disk;
}

export const runAddVolume = (call: TaskCall<VolumeFlags>): Promise<number> =>
  performTask(call, addVolume, () => readVolumeRequest(call.operands[0], call.flags));
