/** `pairbeat explain`: what a code, or a line of the log, means and what to do. Needs no daemon. */
import type { Command } from 'commander';
import { type Explanation, explain } from '../../../protocol/explain.ts';
import { fail, succeed } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { paint, wrap } from '../../common/text.ts';
import { type CommonOptions, invocationOf, type Session, withCommonOptions } from '../session.ts';

export function addExplain(program: Command, session: Session): void {
  const command = program
    .command('explain')
    .argument('<words...>', 'a code, a line of the log in quotes, or words to look for')
    .description('what a code or a line of the log means, and what to do');
  withCommonOptions(command).action((words: readonly string[], options: CommonOptions) => {
    const invocation = invocationOf(session, 'explain', options);
    const explanations = explain(words.join(' '));
    if (explanations.length === 0)
      return session.finish(fail(invocation, { code: 'explain-nothing', fields: { words: words.join(' ') } }));
    session.finish(succeed(invocation, { explanations }, () => explanationText(session.terminal, explanations)));
  });
}

/** All of one; of several what tells them apart. */
function explanationText(terminal: Terminal, explanations: readonly Explanation[]): string {
  const { columns } = terminal;
  const [only] = explanations;
  if (explanations.length > 1 || only === undefined)
    return explanations.map(({ code, what }) => wrap(`${code}: ${what}`, columns, '  ', '')).join('');
  const { code, what, meaning, advice } = only;
  const texts = [
    wrap(what, columns, '  '),
    wrap(meaning, columns, '  '),
    wrap(advice && `-> ${advice}`, columns, '     ', '  '),
  ];
  return `${paint(terminal, 'strong', code)}\n${texts.join('')}`;
}
