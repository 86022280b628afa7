/** Reads the words of `pairbeat volume`, and performs its action. */
import { unquoted } from '../../../admin/procedures/settings/pasted.ts';
import { listVolumes } from '../../../admin/procedures/volume/copies.ts';
import { readSize } from '../../../admin/procedures/volume/disks.ts';
import { growVolume } from '../../../admin/procedures/volume/grow.ts';
import { promoteVolume } from '../../../admin/procedures/volume/promote.ts';
import { discardVolume, replaceDisk } from '../../../admin/procedures/volume/repair.ts';
import { success } from '../../../core/base/result.ts';
import { isPlainPath } from '../../../core/volume/settings.ts';
import { fail } from '../../common/report.ts';
import { performTask, showSummary } from './perform-task.ts';
import type { TaskCall } from './task-command.ts';

export async function runVolumeAction(
  call: TaskCall<{ readonly size?: string; readonly device?: string }>,
): Promise<number> {
  const { operands, flags } = call;
  const [action, name, size, device] = [operands[0], operands[1], flags.size, flags.device].map(
    (word) => word && unquoted(word),
  );
  const misuse = (reason: string): number => fail(call.invocation, { code: 'usage', fields: { reason } });
  const bytes = size === undefined ? undefined : readSize(size);
  if (size !== undefined && action !== 'grow') return misuse('Only "pairbeat volume grow" takes --size.');
  if (size !== undefined && bytes === undefined) return misuse(`"${size}" is not a size, such as 500M or 40G.`);
  if (device !== undefined && action !== 'replace-disk')
    return misuse('Only "pairbeat volume replace-disk" takes --device.');
  if (device !== undefined && !isPlainPath(device)) return misuse(`"${device}" is not a device, such as /dev/vdc.`);
  if (action === 'grow') return performTask(call, growVolume, () => success({ name, bytes }));
  if (action === 'replace-disk') return performTask(call, replaceDisk, () => success({ name, device }));
  if (action === 'promote') return performTask(call, promoteVolume, () => success({ name }));
  if (action === 'discard') return performTask(call, discardVolume, () => success({ name }));
  return showSummary(call, listVolumes);
}
