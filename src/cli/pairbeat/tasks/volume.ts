/** `pairbeat volume`: the command line. */
import { Argument } from 'commander';
import { subcommandOf, type TaskCommand } from './task-command.ts';

const actions = `
Actions:
  (none)        list each volume with its folder, disks, size and state
  grow          enlarge the volume while the service runs
  replace-disk  give this host a new copy after its disk has failed
  promote       use this host's copy although it may lack writes
  discard       replace this host's diverged copy by the peer's`;

const volume: TaskCommand<{ readonly size?: string; readonly device?: string }> = {
  name: 'volume',
  summary: 'show, grow or repair the folders of "pairbeat add volume"',
  examples: ['volume', 'volume grow /srv/uploads --size 40G', 'volume replace-disk --device /dev/vdc'],
  declare: (command) =>
    command
      .addArgument(new Argument('[action]').choices(['grow', 'replace-disk', 'promote', 'discard']))
      .argument('[name]', 'the ID or the folder of a volume, if there are several')
      .option('--size <size>', 'with grow: the new size of both logical volumes, such as 40G')
      .option('--device <device>', 'with replace-disk: the new disk, if it has another name than the old one')
      .addHelpText('after', actions),
  run: async (call) => (await import('./run-volume-action.ts')).runVolumeAction(call),
};

export const addVolumeActions: ReturnType<typeof subcommandOf> = subcommandOf(volume);
