/** What the command lines of all tasks share: the options, and the signals that interrupt them. */
import type { Command } from 'commander';
import type { Directories } from '../../../protocol/directories.ts';
import type { Invocation } from '../../common/report.ts';
import { examplesText } from '../actions.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

export interface TaskFlags extends CommonOptions {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

export interface TaskCall<Flags = unknown> {
  readonly session: Session;
  readonly invocation: Invocation;
  readonly directories: Directories;
  readonly operands: readonly string[];
  readonly flags: Flags & TaskFlags;
}

export interface TaskCommand<Flags = unknown> {
  /** The words after `pairbeat`. */
  readonly name: string;
  readonly summary: string;
  readonly worksInBothModes?: true;
  readonly examples: readonly string[];
  /** Adds the command's own arguments and options. */
  declare(command: Command): void;
  /** Imports the work, so that the help stays fast, and returns the exit code. */
  run(call: TaskCall<Flags>): Promise<number>;
}

export const collect = (value: string, earlier: readonly string[] = []): string[] => [...earlier, value];

const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;

export const withTaskOptions = (command: Command): Command =>
  withCommonOptions(
    command
      .option('--dry-run', 'check both nodes and show the plan, but change nothing')
      .option('-y, --yes', 'ask no questions'),
  );

export function declareTask(command: Command, session: Session, task: TaskCommand): void {
  task.declare(command.description(task.worksInBothModes ? task.summary : `${task.summary} (crm mode only)`));
  withTaskOptions(command).addHelpText('after', examplesText(task.examples));
  command.action(async () => {
    const flags = command.opts<TaskFlags>();
    const signalled = new AbortController();
    const interrupted = AbortSignal.any([session.terminal.interrupted, signalled.signal]);
    const invocation = { ...invocationOf(session, task.name, flags), terminal: { ...session.terminal, interrupted } };
    const operands = command.args.slice(task.name.split(' ').length - 1);
    const onSignal = (): void => signalled.abort();
    for (const signal of endingSignals) process.on(signal, onSignal);
    try {
      session.finish(
        await task.run({ session, invocation, directories: directoriesOf(session, flags), operands, flags }),
      );
    } finally {
      for (const signal of endingSignals) process.off(signal, onSignal);
    }
  });
}

/** Returns the function that registers a task as a subcommand of its own. */
export const subcommandOf =
  (task: TaskCommand) =>
  (program: Command, session: Session): void =>
    declareTask(program.command(task.name), session, task);
