/** `pairbeat quorum`: may this node decide what runs, and why? The exit code says it to scripts. */
import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { QuorumReport } from '../../../protocol/status.ts';
import { fail, succeed } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { type Cell, table, wrap } from '../../common/text.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

const exitCodesHelp = `
Exit codes: 0 this node has quorum; 106 it has not; 102 heartbeat does not run here.`;

export function addQuorum(program: Command, session: Session): void {
  const command = program
    .command('quorum')
    .description('whether this node may decide what runs, by whose votes, and what follows without')
    .addHelpText('after', exitCodesHelp);
  withCommonOptions(command).action(async (options: CommonOptions) => {
    const invocation = invocationOf(session, 'quorum', options);
    const answer = await ask(directoriesOf(session, options).runDir, 'status', {});
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    const { quorum } = answer.value;
    if (quorum === undefined) return session.finish(fail(invocation, { code: 'quorum-untold', fields: {} }));
    const code = quorum.quorate ? exitCodes.ok : exitCodes.quorum;
    session.finish(succeed(invocation, { quorum }, () => quorumText(session.terminal, quorum), code));
  });
}

export function quorumText(terminal: Terminal, quorum: QuorumReport): string {
  const { quorate, votes, expected, reason, nodes, twoNode, waitForAll, noQuorumPolicy } = quorum;
  const label = quorate ? 'QUORATE' : 'NO QUORUM';
  const rows = nodes.map(({ name, votes: nodeVotes, here }): Cell[] => [
    { text: name },
    { text: `${nodeVotes} vote${nodeVotes === 1 ? '' : 's'}` },
    here ? { text: 'here', tone: 'good' } : { text: 'not here', tone: 'bad' },
  ]);
  const rules = [
    `two_node ${twoNode ? 'on: one node alone goes on' : 'off: one node alone has no majority'}`,
    ...(waitForAll ? ['wait_for_all on: a node that starts alone waits for the other one'] : []),
    ...(noQuorumPolicy === undefined ? [] : [`no-quorum-policy ${noQuorumPolicy}`]),
  ];
  const head = wrap(`${label}: ${votes} of ${expected} votes. ${reason}`, terminal.columns, '');
  return `${head}${table(terminal, rows)}${rules.map((rule) => `${rule}\n`).join('')}`;
}
