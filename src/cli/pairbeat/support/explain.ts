/**
 * `pairbeat explain`: looks up a message code, a log line or search words in the message catalogue, and prints what the
 * message means and what to do. It needs no daemon.
 */
import type { Command } from 'commander';
import { type Explanation, explain } from '../../../protocol/explain.ts';
import { fail, succeed } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { paint, wrap } from '../../common/text.ts';
import { type CommonOptions, invocationOf, type Session, withCommonOptions } from '../session.ts';

export function addExplain(program: Command, session: Session): void {
  const command = program
    .command('explain')
    .argument('<words...>', 'a message code, a log line in quotes, or words to search for')
    .description('explain a message code or a log line');
  withCommonOptions(command).action((words: readonly string[], options: CommonOptions) => {
    const invocation = invocationOf(session, 'explain', options);
    const explanations = explain(words.join(' '));
    if (explanations.length === 0)
      return session.finish(fail(invocation, { code: 'explain-nothing', fields: { words: words.join(' ') } }));
    session.finish(succeed(invocation, { explanations }, () => explanationText(session.terminal, explanations)));
  });
}

/** Formats a single match in full, and several matches as one line each. */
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
