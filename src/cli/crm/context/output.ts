/**
 * Prints the crm shell's errors, warnings and long texts. Errors and warnings go to standard error with crmsh's
 * `ERROR:` and `WARNING:` prefixes. With `--json`, an error in a `configure` line is printed as a JSON document
 * instead.
 */

import { escapeControls } from '../../../core/base/control-characters.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { paint, type Tone, wrap } from '../../common/text.ts';
import type { Remark } from '../configure/cursor.ts';
import type { LineError } from '../configure/session.ts';
import { logicalLines, splitCommand } from '../configure/tokenize.ts';
import { type LineSource, lineErrorData, lineErrorText, shownMessage } from './line-error-text.ts';
import type { ShellContext } from './shell-context.ts';

export const sourceOfLine = (line: string): LineSource => ({
  line: logicalLines(line)[0] ?? { text: line, parts: [] },
});

export function reportLineError(context: ShellContext, error: LineError, source: LineSource): number {
  if (context.options.json) context.system.terminal.out(`${JSON.stringify(envelopeOf(error, source))}\n`);
  else printError(context, lineErrorText(error, source));
  return exitCodes.error;
}

export function printRemarks(context: ShellContext, remarks: readonly Remark[], errors: readonly string[]): void {
  for (const { level, text } of remarks) printError(context, `${level}: ${text}\n`);
  for (const error of errors) printError(context, `ERROR: ${error}\n`);
}

const tones: Readonly<Record<string, Tone>> = { ERROR: 'bad', WARNING: 'doubtful' };

/** Prints to standard error. At a terminal, a leading `ERROR` or `WARNING` is coloured. */
export function printError({ system: { terminal }, options }: ShellContext, text: string): void {
  const [word = ''] = /^[A-Z]+(?=:)/.exec(text) ?? [];
  const isPlain = options.preferences.output === 'plain';
  terminal.error(isPlain ? text : paint(terminal, tones[word], word) + text.slice(word.length));
}

/** Prints a warning, if there is one. It prints nothing with `--json`. */
export function printWarning(context: ShellContext, notice: string | undefined): void {
  if (notice === undefined || context.options.json) return;
  printError(context, wrap(`WARNING: ${notice}`, context.system.terminal.columns, '  ', ''));
}

/**
 * Prints a text. In an interactive shell, a text that is longer than the terminal goes through the user's pager, if one
 * is set.
 */
export async function printPaged({ system, options, prompt }: ShellContext, text: string): Promise<void> {
  const [program, ...argv] = splitCommand(options.preferences.pager);
  const { rows = Number.POSITIVE_INFINITY } = system.output as { readonly rows?: number };
  if (prompt === undefined || program === undefined || text.split('\n').length <= rows) system.terminal.out(text);
  else await system.runProgram(program, argv, escapeControls(text));
}

const envelopeOf = (error: LineError, source: LineSource): object => ({
  apiVersion: '1',
  request: 'crm configure',
  error: lineErrorData(error, source),
  status: { code: exitCodes.error, message: shownMessage(error.message, source.line) },
});

/**
 * Wraps each line of a report to the width of the terminal, and indents its continuation. Output for a script is left
 * alone, so that a sentence stays on one line, unless COLUMNS asks for a width.
 */
export function fitToTerminal({ system: { terminal } }: ShellContext, text: string): string {
  if (!terminal.interactive && terminal.environment['COLUMNS'] === undefined) return text;
  return text.replace(/^( *)(.+)\n/gm, (_, indent: string, line: string) =>
    wrap(line, terminal.columns, `${indent}   `, indent),
  );
}
