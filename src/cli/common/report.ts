/**
 * Prints the result of a command and returns its exit code. With `--json`, both success and failure go to standard
 * output in the envelope `{apiVersion, request, ..., status}`. Otherwise a problem goes to standard error as three
 * parts: what happened, what it means, and what to do. Every `pairbeat` subcommand ends here, so that all of them fail
 * in the same way.
 */

import type { Problem } from '../../core/base/result.ts';
import { maskData } from '../../core/base/secret.ts';
import { describe } from '../../messages/catalogue.ts';
import { exitCodeOf, exitCodes } from '../../protocol/exit-codes.ts';
import type { Terminal } from './terminal.ts';
import { paint, wrap } from './text.ts';

export interface Invocation {
  /** The command's name, such as `pairbeat status`. It appears in the envelope and before error messages. */
  readonly request: string;
  readonly json: boolean;
  readonly terminal: Terminal;
}

/**
 * Prints the result of a command that has done its work: `data` as JSON, or else `text()`. A non-zero `code` is part of
 * the answer, such as "no quorum".
 */
export function succeed(invocation: Invocation, data: object, text: () => string, code: number = exitCodes.ok): number {
  if (invocation.json) printEnvelope(invocation, data, code, code === 0 ? 'OK' : nameOfExit(code));
  else invocation.terminal.out(text());
  return code;
}

/** `explanation` supplies more exact texts for a problem whose code must stay. */
export function fail(
  invocation: Invocation,
  cause: Problem,
  code: number = exitCodeOf(cause),
  explanation: Problem = cause,
): number {
  const problem = masked(cause);
  const description = describe(masked(explanation));
  if (invocation.json) {
    printEnvelope(
      invocation,
      { problem: { code: problem.code, fields: problem.fields, ...description } },
      code,
      description.what,
    );
  } else {
    printProblem(invocation.terminal, invocation.request, explanation);
  }
  return code;
}

/** Prints a warning on standard error, also with `--json`. It does not affect the exit code. */
export function warn({ terminal, request }: Pick<Invocation, 'terminal' | 'request'>, text: string): void {
  terminal.error(wrap(`${request}: warning: ${text}`, terminal.columns, '  ', ''));
}

export function printProblem(terminal: Terminal, command: string, problem: Problem): void {
  const { what, meaning, advice, commands = [] } = describe(masked(problem));
  terminal.error(wrap(`${command}: ${what}`, terminal.columns, '  ', ''));
  if (meaning !== '') terminal.error(wrap(meaning, terminal.columns, '  '));
  if (advice !== '') terminal.error(wrap(`${adviceArrow}${advice}`, terminal.columns, '     ', '  '));
  for (const line of commands) terminal.error(`       ${line}\n`);
}

/** A problem may quote a line of a file. A usage error only describes the syntax, such as `password=VALUE`. */
const masked = (problem: Problem): Problem => (problem.code === 'usage' ? problem : maskData(problem));

const adviceArrow = '-> ';

export function heading(terminal: Terminal, text: string): string {
  return `${paint(terminal, 'strong', text)}\n`;
}

function printEnvelope(invocation: Invocation, data: object, code: number, message: string): void {
  const envelope = { apiVersion: '1', request: invocation.request, ...data, status: { code, message } };
  invocation.terminal.out(`${JSON.stringify(envelope, null, 2)}\n`);
}

function nameOfExit(code: number): string {
  return Object.entries(exitCodes).find(([, value]) => value === code)?.[0] ?? 'error';
}
