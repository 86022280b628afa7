/**
 * `pairbeat cleanup` and `pairbeat acknowledge-split`. With them, an operator tells the daemon that a failed start or
 * stop, or a split brain, has been dealt with.
 */
import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import { fail, succeed } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

export function addCleanup(program: Command, session: Session): void {
  const command = program
    .command('cleanup')
    .argument('[group]', 'a group, or in crm mode a resource, as "pairbeat status" shows it (default: all)')
    .description('clear failed starts and stops; after a failed stop, this confirms that the resource has stopped');
  withCommonOptions(command).action(async (group: string | undefined, options: CommonOptions) => {
    const invocation = invocationOf(session, 'cleanup', options);
    const { runDir } = directoriesOf(session, options);
    const answer = await ask(runDir, 'cleanup', group === undefined ? {} : { group });
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    const text = () => `Cleared the failures of ${group ?? 'all resources'}.\n`;
    session.finish(succeed(invocation, { group: group ?? 'all' }, text));
  });
}

export function addAcknowledgeSplit(program: Command, session: Session): void {
  const command = program
    .command('acknowledge-split')
    .description('clear the record of a split brain, after you have compared the data of both nodes');
  withCommonOptions(command).action(async (options: CommonOptions) => {
    const invocation = invocationOf(session, 'acknowledge-split', options);
    const { runDir } = directoriesOf(session, options);
    const status = await ask(runDir, 'status', {});
    if (!status.ok) return session.finish(fail(invocation, status.problem));
    const { split } = status.value;
    const lostCommits = status.value.alarms.filter(({ code }) => code === 'commit-lost').length;
    if (split === undefined && lostCommits === 0)
      return session.finish(fail(invocation, { code: 'no-split', fields: {} }));
    const answer = await ask(runDir, 'acknowledgeSplit', {});
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    const splitText =
      split === undefined
        ? ''
        : `Acknowledged the split brain in which ${split.groups.join(', ')} ran on both nodes.\n`;
    const commitsText = lostCommits === 0 ? '' : `Acknowledged the loss of ${lostCommits} commit(s) on this node.\n`;
    const acknowledged = { ...(split === undefined ? {} : { split }), ...(lostCommits === 0 ? {} : { lostCommits }) };
    session.finish(succeed(invocation, acknowledged, () => splitText + commitsText));
  });
}
