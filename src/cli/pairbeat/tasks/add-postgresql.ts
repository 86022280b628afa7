/** `pairbeat add postgresql`: the command line. */
import type { AddFlags } from '../postgresql/run-add.ts';
import type { TaskCommand } from './task-command.ts';

const collect = (value: string, earlier: readonly string[] = []): string[] => [...earlier, ...value.split(',')];

export const addPostgresql: TaskCommand<AddFlags> = {
  name: 'add postgresql',
  summary: "give this node's PostgreSQL a synchronous replica on the peer",
  examples: [
    'add postgresql --address 192.168.1.100',
    'add postgresql --address fd00:1::100 --cluster 17/reports --dry-run',
  ],
  declare: (command) =>
    command
      .option('--address <ip>', "the clients' address, as IP or IP/PREFIX: unused, or already a resource")
      .option('--cluster <name>', 'one of several clusters: [VERSION/]NAME, or a data directory')
      .option('--name <id>', 'the ID of the resource (default: postgresql)')
      .option('--allow <network>', 'admit clients with a password from IP/PREFIX; may be repeated', collect)
      .option('--strict', 'let writes wait while there is no replica')
      .option('--discard-unlogged', 'accept that unlogged tables are emptied'),
  run: async ({ invocation, directories, flags }) =>
    (await import('../postgresql/run-add.ts')).runAdd(invocation, directories, flags),
};
