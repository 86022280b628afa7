/** `pairbeat add`. Only the options of the kind that was typed are accepted, and they may stand before or after it. */
import { Argument, Command } from 'commander';
import { examplesText } from '../actions.ts';
import type { Session } from '../session.ts';
import { addFiles } from './add-files.ts';
import { addPostgresql } from './add-postgresql.ts';
import { addAddress, addService } from './add-resources.ts';
import { addVolume } from './add-volume.ts';
import { addWitness } from './add-witness.ts';
import { addAlert } from './alert-commands.ts';
import { addFencing } from './fencing.ts';
import { declareTask, type TaskCommand, withTaskOptions } from './task-command.ts';
import { addWeb } from './web-commands.ts';

const kinds: Readonly<Record<string, TaskCommand>> = {
  service: addService,
  address: addAddress,
  postgresql: addPostgresql,
  volume: addVolume,
  files: addFiles,
  alert: addAlert,
  web: addWeb,
  fencing: addFencing,
  witness: addWitness,
};

export const addedKinds: readonly string[] = Object.keys(kinds);

/** Release 1.1.0 lists these in `pairbeat add --help`. */
function postgresqlOptions(): string {
  const command = withAllOptions(new Command(), { postgresql: addPostgresql });
  return command
    .helpInformation()
    .replace(/^[\s\S]*?Options:/, 'Options of "add postgresql", of which all kinds have the last six:');
}

const overview = (): string => `Usage: pairbeat add KIND [options]

Add something to both hosts of a running pair (crm mode only, apart from the witness).

${Object.entries(kinds)
  .map(([name, { summary }]) => `  ${name.padEnd(11)} ${summary}\n`)
  .join('')}${examplesText(Object.values(kinds).flatMap(({ examples }) => examples.slice(0, 1)))}

Each kind has its own help, as in "pairbeat add service --help".

${postgresqlOptions()}`;

/** Returns a command with the options of all kinds, to find the kind among them and for completion. */
function withAllOptions(command: Command, among = kinds): Command {
  for (const kind of Object.values(among)) {
    const own = new Command();
    kind.declare(own);
    for (const option of own.options)
      if (!command.options.some(({ long }) => long === option.long)) command.option(option.flags, option.description);
  }
  return withTaskOptions(command);
}

export function typedKind(argv: readonly string[], among: typeof kinds = kinds): string | undefined {
  const withValue = withAllOptions(new Command(), among).options.flatMap(({ required, long }) =>
    required ? [long] : [],
  );
  return argv.filter((word, at) => !word.startsWith('-') && !withValue.includes(argv[at - 1] ?? ''))[1];
}

export function addAdd(program: Command, session: Session, argv: readonly string[] = []): void {
  const name = typedKind(argv) ?? '';
  const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined;
  const command = program.command('add').addArgument(new Argument('<kind>').choices(Object.keys(kinds)));
  if (kind === undefined) {
    withAllOptions(command)
      .description('add something to both hosts (crm mode only, except a witness)')
      .allowExcessArguments();
    command.configureHelp({ formatHelp: overview });
    return;
  }
  declareKind(command, session, name, kind);
}

export function declareKind(command: Command, session: Session, name: string, kind: TaskCommand): void {
  declareTask(command, session, kind);
  command.usage(`${name} ${command.usage().replace(' <kind>', '')}`);
  command.configureHelp({ visibleArguments: () => command.registeredArguments.slice(1) });
}
