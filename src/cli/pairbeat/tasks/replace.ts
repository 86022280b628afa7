/** `pairbeat replace`: the command line. */
import type { TaskCommand } from './task-command.ts';

export const replace: TaskCommand<{ readonly ignoreOldAddresses?: boolean }> = {
  name: 'replace',
  summary: 'make a newly installed or cloned host the peer, in place of one that is off',
  examples: ['replace node2', 'replace admin@192.168.1.12 --dry-run'],
  declare: (command) =>
    command
      .argument('<host>', "the new host as [USER@]HOST for ssh; it needs Pairbeat and the old host's name")
      .option('--ignore-old-addresses', 'accept that another machine now answers at an address of the old host'),
  run: async (call) => (await import('./run-replace.ts')).runReplace(call),
};
