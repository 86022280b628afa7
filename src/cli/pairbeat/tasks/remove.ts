/** `pairbeat remove`: the command line. A kind of `pairbeat add` that is not a resource has a command of its own. */
import type { Command } from 'commander';
import type { Session } from '../session.ts';
import { declareKind, typedKind } from './add.ts';
import { removeFiles } from './add-files.ts';
import { removeAlert } from './alert-commands.ts';
import { removeFencing } from './fencing.ts';
import { declareTask, type TaskCommand } from './task-command.ts';
import { removeWeb } from './web-commands.ts';

const kinds: Readonly<Record<string, TaskCommand>> = {
  // The key is the word after `remove`.
  files: removeFiles,
  alert: removeAlert,
  web: removeWeb,
  fencing: removeFencing,
};

export const removedKinds: readonly string[] = Object.keys(kinds);

const removeResource: TaskCommand<{ readonly all?: boolean }> = {
  name: 'remove',
  summary: 'give a service or database back to systemd on one host, remove an address or group, or dissolve the pair',
  examples: [
    'remove shop',
    'remove 192.168.1.101',
    'remove postgresql',
    'remove --all',
    ...Object.values(kinds).flatMap(({ examples }) => examples.slice(0, 1)),
  ],
  declare: (command) =>
    command
      .argument(
        '[name...]',
        'a resource, group, unit or IP address, optionally after "service", "address" or "resource"',
      )
      .option('--all', 'remove everything, and stop Pairbeat on both hosts; no data is deleted'),
  run: async (call) => (await import('./run-resources.ts')).runRemove(call),
};

export function addRemove(program: Command, session: Session, argv: readonly string[] = []): void {
  const name = typedKind(argv, kinds) ?? '';
  const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined;
  const command = program.command('remove');
  if (kind !== undefined) declareKind(command.argument('<kind>'), session, name, kind);
  else declareTask(command, session, removeResource);
}
