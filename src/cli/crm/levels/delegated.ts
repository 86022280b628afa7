/** Commands of the shell that are another program's: one place does the work, and both names lead there. */
import type { Command } from '../context/command.ts';

interface DelegatedCommand {
  readonly keyword: string;
  readonly aliases?: readonly string[];
  readonly usage?: string;
  readonly summary: string;
  readonly example?: string;
  readonly program?: string;
  readonly argv: readonly string[];
}

export function delegated({
  keyword,
  aliases,
  usage = '',
  summary,
  example,
  program = 'pairbeat',
  argv,
}: DelegatedCommand): Command {
  return {
    keyword,
    ...(aliases === undefined ? {} : { aliases }),
    usage,
    summary,
    examples: [example ?? keyword],
    run: ({ context, words }) =>
      context.system.runProgram(program, [
        ...argv,
        ...words,
        ...(context.options.json && program === 'pairbeat' ? ['--json'] : []),
      ]),
  };
}
