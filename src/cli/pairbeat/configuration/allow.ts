/** `pairbeat allow`: lets a unit start although its data may be older, or although the peer may still run it. */

import { Argument, type Command } from 'commander';
import { unquoted } from '../../../admin/procedures/settings/pasted.ts';
import { ask } from '../../../client/connection.ts';
import type { VerbResults } from '../../../protocol/schemas.ts';
import { fail, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { examplesText } from '../actions.ts';
import { isConfirmed } from '../confirmation.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

const texts = {
  'old-data': ({ unit, left }: VerbResults['chooseForUnit']): string =>
    left === undefined
      ? `No other host has newer data of ${unit}, so nothing was changed.`
      : `${unit} now starts on this host's copy of ${left.folder}. The newer files on ${left.node} are not deleted, but clients no longer get that data.`,
  'running-twice': ({ unit }: VerbResults['chooseForUnit']): string =>
    `${unit} is now taken over without protection too. If only the links fail, it then runs on both hosts.`,
  'never-twice': ({ unit }: VerbResults['chooseForUnit']): string =>
    `${unit} is now taken over only with protection, or after "pairbeat confirm-off".`,
} as const;

export function addAllow(program: Command, session: Session): void {
  const command = program
    .command('allow')
    .addArgument(new Argument('<risk>', 'what the unit may do').choices(['old-data', 'running-twice']))
    .argument('<unit>', 'the unit or its resource')
    .option('--undo', 'with running-twice: wait for protection or "confirm-off", even for a server')
    .option('-y, --yes', 'with old-data: ask no question at a terminal')
    .description("let a unit start on this host's older data, or be taken over without protection")
    .addHelpText('after', examplesText(['allow old-data redis-server', 'allow running-twice backup.timer']));
  withCommonOptions(command).action(
    async (
      risk: 'old-data' | 'running-twice',
      unit: string,
      options: CommonOptions & { readonly undo?: boolean; readonly yes?: boolean },
    ) => {
      const invocation = invocationOf(session, 'allow', options);
      const reason = 'To return to the other copy, run "pairbeat allow old-data" on the other host.';
      if (options.undo && risk === 'old-data')
        return session.finish(fail(invocation, { code: 'usage', fields: { reason } }));
      const asks = risk === 'old-data' && process.stdin.isTTY && !options.yes && !invocation.json;
      const question = `Clients lose all that ${unit} has stored on the other host. Use this host's copy?`;
      if (asks && !(await isConfirmed(question, invocation.terminal.interrupted)))
        return session.finish(fail(invocation, { code: 'procedure-not-confirmed', fields: {} }));
      const choice = options.undo ? 'never-twice' : risk;
      const answer = await ask(directoriesOf(session, options).runDir, 'chooseForUnit', {
        unit: unquoted(unit),
        choice,
      });
      if (!answer.ok) return session.finish(fail(invocation, answer.problem));
      const text = wrap(texts[choice](answer.value), invocation.terminal.columns, '');
      session.finish(succeed(invocation, { ...answer.value }, () => text));
    },
  );
}
