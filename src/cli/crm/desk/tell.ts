/** How the shell says what is wrong, and what is to be said besides: for a person on standard error, for a program as JSON. */
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { paint, type Tone, wrap } from '../../common/text.ts';
import type { Remark } from '../configure/cursor.ts';
import type { Fault } from '../configure/session.ts';
import { joinedLines } from '../configure/words.ts';
import type { Desk } from './desk.ts';
import { faultData, faultText, type Place } from './fault-text.ts';

export const placeOf = (line: string): Place => ({ line: joinedLines(line)[0] ?? { text: line, parts: [] } });

export function fail(desk: Desk, fault: Fault, place: Place): number {
  if (desk.options.json) desk.around.terminal.out(`${JSON.stringify(envelopeOf(fault, place))}\n`);
  else sayError(desk, faultText(fault, place));
  return exitCodes.error;
}

export function tell(desk: Desk, remarks: readonly Remark[], errors: readonly string[]): void {
  for (const { level, text } of remarks) sayError(desk, `${level}: ${text}\n`);
  for (const error of errors) sayError(desk, `ERROR: ${error}\n`);
}

const tones: Readonly<Record<string, Tone>> = { ERROR: 'bad', WARNING: 'doubtful' };

/** Text that begins with `ERROR:` or `WARNING:`, which stands out at a terminal. */
export function sayError({ around: { terminal }, options }: Desk, text: string): void {
  const [word = ''] = /^[A-Z]+(?=:)/.exec(text) ?? [];
  const isPlain = options.preferences.output === 'plain';
  terminal.error(isPlain ? text : paint(terminal, tones[word], word) + text.slice(word.length));
}

/** A commit that holds, and what is to be known of it. */
export function sayNotice(desk: Desk, notice: string | undefined): void {
  if (notice === undefined || desk.options.json) return;
  sayError(desk, wrap(`WARNING: ${notice}`, desk.around.terminal.columns, '  ', ''));
}

/** What is longer than the terminal goes through the pager that somebody has chosen. */
export async function sayLong({ around, options, question }: Desk, text: string): Promise<void> {
  const [program, ...argv] = options.preferences.pager.split(/\s+/).filter((word) => word !== '');
  const { rows = Number.POSITIVE_INFINITY } = around.output as { readonly rows?: number };
  if (question === undefined || program === undefined || text.split('\n').length <= rows) around.terminal.out(text);
  else await around.runProgram(program, argv, text);
}

const envelopeOf = (fault: Fault, place: Place): object => ({
  apiVersion: '1',
  request: 'crm configure',
  error: faultData(fault, place),
  status: { code: exitCodes.error, message: fault.message },
});
