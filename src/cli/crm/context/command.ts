/** What a level of the shell consists of, and what a command is given when it runs. */
import type { Problem } from '../../../core/base/result.ts';
import type { CommandHelp } from '../configure/statements.ts';
import type { ShellContext } from './shell-context.ts';

export interface Command extends CommandHelp {
  /** @returns the exit code. */
  readonly run: (call: Call) => number | Promise<number>;
  /** It works with words of its own, and completes them itself. */
  readonly isOpen?: true;
}

export interface Level {
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly summary: string;
  readonly commands: readonly Command[];
}

export interface Call {
  readonly context: ShellContext;
  readonly words: readonly string[];
  /** The line as it was written, for commands that quote it. */
  readonly line: string;
  /** `crm resource move`, for the envelope of JSON. */
  readonly request: string;
  /** Did what was asked. `code` other than 0 is an answer, not a failure. */
  answer(data: object, text: string, code?: number): number;
  /** Did not. */
  refuse(problem: Problem, code?: number): number;
  /** A word is missing, or one too many. */
  misuse(reason: string): number;
}
