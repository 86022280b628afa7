/** Commands of the shell that are another program's: one place does the work, and both names lead there. */
import type { Command } from '../desk/command.ts';

interface Borrowed {
  readonly keyword: string;
  readonly aliases?: readonly string[];
  readonly usage?: string;
  readonly summary: string;
  readonly example?: string;
  readonly program?: string;
  readonly argv: readonly string[];
}

export function borrowed({
  keyword,
  aliases,
  usage = '',
  summary,
  example,
  program = 'pairbeat',
  argv,
}: Borrowed): Command {
  return {
    keyword,
    ...(aliases === undefined ? {} : { aliases }),
    usage,
    summary,
    examples: [example ?? keyword],
    run: ({ desk, words }) =>
      desk.around.runProgram(program, [
        ...argv,
        ...words,
        ...(desk.options.json && program === 'pairbeat' ? ['--json'] : []),
      ]),
  };
}
