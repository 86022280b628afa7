/** `pairbeat files`: the command line. */
import { Argument } from 'commander';
import { subcommandOf, type TaskCommand } from './task-command.ts';

const actions = `
Actions:
  (none)               show each path, its differences, and the previous versions
  keep NODE [PATH...]  end a conflict: copy the files of NODE over the peer's
  revert [VERSION]     bring back, on both hosts, what the last copy has replaced
  sync                 copy the changes now, and not within a minute`;

const files: TaskCommand = {
  name: 'files',
  summary: 'show the paths of "pairbeat add files", choose in a conflict, or revert a copy',
  examples: ['files', 'files keep node1', 'files keep node2 /etc/nginx --dry-run', 'files revert'],
  declare: (command) =>
    command
      .addArgument(new Argument('[action]').choices(['keep', 'revert', 'sync']))
      .argument('[words...]')
      .usage('[keep NODE [PATH...] | revert [VERSION] | sync] [options]')
      .addHelpText('after', actions),
  run: async (call) => (await import('./run-files.ts')).runFiles(call),
};

export const addFilesCommand: ReturnType<typeof subcommandOf> = subcommandOf(files);
