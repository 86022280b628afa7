/** `pairbeat remove`: the command line. A kind of `pairbeat add` that is not a resource has a command of its own. */
import type { Command } from 'commander';
import type { Session } from '../session.ts';
import { declareKind, typedKind } from './add.ts';
import { removeFiles } from './add-files.ts';
import type { TaskCommand } from './task-command.ts';

const kinds: Readonly<Record<string, TaskCommand>> = {
  // The key is the word after `remove`.
  files: removeFiles,
};

export function addRemove(program: Command, session: Session, argv: readonly string[] = []): void {
  const name = typedKind(argv, kinds) ?? '';
  const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined;
  const command = program.command('remove');
  if (kind !== undefined) declareKind(command.argument('<kind>'), session, name, kind);
}
