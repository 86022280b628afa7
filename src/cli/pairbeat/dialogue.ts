/** The progress lines, warnings and questions of a procedure on the terminal. */
import type { Dialogue } from '../../admin/procedures/runner/run-procedure.ts';
import type { Problem } from '../../core/base/result.ts';
import { describeWithAdvice } from '../../messages/catalogue.ts';
import { type Invocation, warn } from '../common/report.ts';
import { wrap } from '../common/text.ts';
import { isConfirmed } from './confirmation.ts';

export interface TerminalDialogue extends Dialogue {
  /** Prints nothing with `--json`. */
  print(text: string): void;
  warn(problem: Problem): void;
}

export function dialogueOf(
  invocation: Invocation,
  flags: { readonly dryRun?: boolean; readonly yes?: boolean },
): TerminalDialogue {
  const { terminal, json } = invocation;
  const { columns, interrupted } = terminal;
  const print = (text: string): void => (json ? undefined : terminal.out(text));
  return {
    interrupted,
    isDryRun: flags.dryRun === true,
    print,
    progress: (line) => print(wrap(line.trim(), columns, '      ', line.startsWith(' ') ? '      ' : '')),
    warn: (problem) => warn(invocation, describeWithAdvice(problem)),
    confirm: async (question) => flags.yes === true || (!json && (await isConfirmed(question, interrupted))),
  };
}
