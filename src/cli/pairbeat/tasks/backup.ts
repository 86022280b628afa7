/** `pairbeat backup` and `pairbeat restore`: the command lines. */
import type { Command } from 'commander';
import { examplesText } from '../actions.ts';
import { type CommonOptions, type Session, withCommonOptions } from '../session.ts';
import type { TaskCommand } from './task-command.ts';

export function addBackup(program: Command, session: Session): void {
  const command = program
    .command('backup')
    .description("save the pair's configuration, keys and settings in one file, without the data of its services")
    .argument('<file>', 'the file to write or replace; only root can read it');
  withCommonOptions(command)
    .addHelpText('after', examplesText(['backup /var/backups/pairbeat.backup']))
    .action(async (file: string, options: CommonOptions) =>
      session.finish(await (await import('./run-backup.ts')).runBackup(session, file, options)),
    );
}

export const restore: TaskCommand<{ readonly peer?: string }> = {
  name: 'restore',
  summary: 'make this host and its peer, both newly installed, the pair of a backup',
  worksInBothModes: true,
  examples: ['restore pairbeat.backup', 'restore pairbeat.backup --peer admin@192.168.1.12 --dry-run'],
  declare: (command) =>
    command
      .argument('<file>', 'a file of "pairbeat backup"')
      .option('--peer <host>', 'the other host as [USER@]HOST for ssh (default: its name)'),
  run: async (call) => (await import('./run-backup.ts')).runRestore(call),
};
