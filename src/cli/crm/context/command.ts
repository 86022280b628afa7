/**
 * The types from which the crm shell's command table is built. A level, such as `resource`, is a list of commands. When
 * a line names a command, the shell checks the arguments against the command's syntax (`syntax.ts`), and then calls its
 * `run` function with a `Call`.
 */
import type { Problem } from '../../../core/base/result.ts';
import type { CommandHelp } from '../configure/statements.ts';
import type { ShellContext } from './shell-context.ts';
import type { Syntax } from './syntax.ts';

export interface Command extends CommandHelp {
  /** The arguments that the command accepts. Without this, `usage` is the syntax. */
  readonly syntax?: Syntax;
  /**
   * The command has an effect other than a commit, and cannot preview it. With `--dry-run` the shell does not run it.
   */
  readonly hasNoDryRun?: true;
  /** Returns the exit code. */
  readonly run: (call: Call) => number | Promise<number>;
}

export interface Level {
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly summary: string;
  readonly commands: readonly Command[];
}

/** One invocation of a command. The three methods print text or JSON, and return the exit code. */
export interface Call {
  /** The state of the shell: its options, the CIB to work on, and access to the system. */
  readonly context: ShellContext;
  /** The arguments without the options. They match one of the command's forms, and keywords are in lower case. */
  readonly words: readonly string[];
  /** The values of each option that was given, under the option's first name. A flag has an empty value. */
  readonly options: ReadonlyMap<string, readonly string[]>;
  /** The line as it was typed, for error messages that quote it. */
  readonly line: string;
  /** The command's full name, such as `crm resource move`. It is the `request` field of the JSON output. */
  readonly request: string;
  /** Reports a result. A `code` other than 0 is a negative answer, such as "the files differ", and not a failure. */
  answer(data: object, text: string, code?: number): number;
  /** Answers with a value alone, which a script must get exactly. */
  answerValue(value: string): number;
  /** Reports that the command has failed. */
  refuse(problem: Problem, code?: number): number;
  /** Reports a wrong argument, followed by the command's usage. */
  misuse(reason: string): number;
}
