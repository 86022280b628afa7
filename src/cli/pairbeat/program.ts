/**
 * Runs a `pairbeat` command line through commander. It sends commander's help to the `Terminal`, and turns its errors
 * into the problem `usage`, so that they have the same format, exit code and JSON envelope as every other failure.
 */

import { Command, CommanderError } from 'commander';
import { exitCodes } from '../../protocol/exit-codes.ts';
import { fail, warn } from '../common/report.ts';
import type { Terminal } from '../common/terminal.ts';
import { unknownCommand } from './overview.ts';

/** Registers subcommands. The one that runs passes its exit code to `finish`. */
export type AddCommands = (program: Command, finish: (code: number) => void) => void;

export async function runProgram(argv: readonly string[], terminal: Terminal, add: AddCommands): Promise<number> {
  let code: number = exitCodes.ok;
  const program = programFor(terminal, add, (result) => {
    code = result;
  });
  if (argv.length === 0) {
    program.outputHelp();
    return exitCodes.ok;
  }
  try {
    await program.parseAsync([...argv], { from: 'user' });
    return code;
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return exitCodes.ok;
    const reason =
      error.code === 'commander.help' ? unknownCommand(argv[1] ?? '') : error.message.replace(/^error: /, '');
    const request = `pairbeat ${argv.find((word) => !word.startsWith('-')) ?? ''}`.trim();
    return fail(
      { request, json: argv.includes('--json'), terminal },
      { code: 'usage', fields: { reason: sentence(reason) } },
    );
  }
}

function programFor(terminal: Terminal, add: AddCommands, finish: (code: number) => void): Command {
  const program = new Command('pairbeat').showSuggestionAfterError(true);
  add(program, finish);
  for (const command of program.commands) warnOfRepeatedOptions(command, terminal);
  for (const command of [program, ...program.commands]) {
    command.exitOverride().configureOutput({
      writeOut: (text) => terminal.out(text),
      // `fail` prints errors, with the text from the message catalogue.
      writeErr: () => {},
      getOutHelpWidth: () => terminal.columns,
      getErrHelpWidth: () => terminal.columns,
    });
  }
  return program;
}

function sentence(text: string): string {
  const flat = text.replace(/\s+/g, ' ').trim();
  const capital = `${flat.charAt(0).toUpperCase()}${flat.slice(1)}`;
  return /[.?!)]$/.test(capital) ? capital : `${capital}.`;
}

/** commander keeps only the last value of a repeated option, unless the option collects its values in a list. */
function warnOfRepeatedOptions(command: Command, terminal: Terminal): void {
  for (const option of command.options.filter(
    ({ required, defaultValue }) => required && !Array.isArray(defaultValue),
  )) {
    const values = new Set<string>();
    command.on(`option:${option.name()}`, (value: string) => {
      if (values.add(value).size === 2 && !Array.isArray(command.getOptionValue(option.attributeName())))
        warn(
          { terminal, request: `pairbeat ${command.name()}` },
          `${option.long} is given more than once; only the last value is used`,
        );
    });
  }
}
