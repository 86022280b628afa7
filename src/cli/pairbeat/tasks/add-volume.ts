/** `pairbeat add volume`: the command line. */
import type { VolumeFlags } from './run-add-volume.ts';
import type { TaskCommand } from './task-command.ts';

export const addVolume: TaskCommand<VolumeFlags> = {
  name: 'add volume',
  summary: 'replicate a folder with DRBD, and keep its content; run it on the active host',
  examples: [
    'add volume /var/www --device /dev/sdb',
    'add volume /var/lib/mysql --device /dev/sdb --peer-device /dev/nvme1n1',
    'add volume /srv/data --size 20G',
  ],
  declare: (command) =>
    command
      .argument('<path>', 'the folder with the data of a service')
      .option('--device <device>', 'a blank disk, partition or logical volume of each host')
      .option('--peer-device <device>', "the peer's device, if it has another name")
      .option('--size <size>', 'instead of a device, create a logical volume of this size, such as 20G')
      .option('--volume-group <name>', 'the LVM group for --size (default: the one with enough space)')
      .option('--name <name>', "the name of the resource (default: the folder's name)")
      .option('--no-sync', 'let writes return before the disks have them, because the writer calls fsync itself')
      .option('--encrypt', 'encrypt the replication on a private link too')
      .option('--no-encrypt', 'replicate in plain text on a link that others share')
      .option('--with <name>', "the group or service that uses the folder (default: the address's group)"),
  run: async (call) => (await import('./run-add-volume.ts')).runAddVolume(call),
};
