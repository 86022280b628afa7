/**
 * `pairbeat quorum`: prints whether this node has quorum, the votes of both nodes and of the witness, and the settings that apply. Scripts
 * can use the exit code.
 */
import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { QuorumReport } from '../../../protocol/status.ts';
import { fail, succeed } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { type Cell, table, wrap } from '../../common/text.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

const exitCodesHelp = '\nExit codes: 0 quorum, 106 no quorum, 102 heartbeat is not running.';

export function addQuorum(program: Command, session: Session): void {
  const command = program
    .command('quorum')
    .description('show whether this node has quorum, and why')
    .addHelpText('after', exitCodesHelp);
  withCommonOptions(command).action(async (options: CommonOptions) => {
    const invocation = invocationOf(session, 'quorum', options);
    const answer = await ask(directoriesOf(session, options).runDir, 'status', {});
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    // A daemon of an earlier release does not report quorum.
    const { quorum } = answer.value;
    if (quorum === undefined) return session.finish(fail(invocation, { code: 'quorum-untold', fields: {} }));
    const code = quorum.quorate ? exitCodes.ok : exitCodes.quorum;
    session.finish(succeed(invocation, { quorum }, () => quorumText(session.terminal, quorum), code));
  });
}

/** `here` means that a node's vote is present. `twoNode` and `waitForAll` have the meanings of Corosync's options. */
export function quorumText(terminal: Terminal, quorum: QuorumReport): string {
  const { quorate, votes, expected, reason, nodes, twoNode, waitForAll, noQuorumPolicy, witness } = quorum;
  const label = quorate ? 'QUORATE' : 'NO QUORUM';
  const rows = nodes.map(({ name, votes: nodeVotes, here }): Cell[] => [
    { text: name },
    { text: `${nodeVotes} vote${nodeVotes === 1 ? '' : 's'}` },
    here ? { text: 'here', tone: 'good' } : { text: 'absent', tone: 'bad' },
    ...(witness?.cededBy === name ? [{ text: 'ceded to the other node' }] : []),
  ]);
  if (witness !== undefined) rows.push(witnessRow(witness));
  const twoNodeRules = [
    `two_node ${twoNode ? 'on: a single node keeps quorum' : 'off: a single node has no majority'}`,
    ...(waitForAll ? ['wait_for_all on: a node that starts alone waits for the peer'] : []),
  ];
  const rules = [
    ...(witness === undefined ? twoNodeRules : ['A single node needs the vote of the witness or of its peer.']),
    ...(noQuorumPolicy === undefined ? [] : [`no-quorum-policy ${noQuorumPolicy}`]),
  ];
  const head = wrap(`${label}: ${votes} of ${expected} votes. ${reason}`, terminal.columns, '');
  return `${head}${table(terminal, rows)}${rules.map((rule) => `${rule}\n`).join('')}`;
}

function witnessRow({ votes, here, holder }: NonNullable<QuorumReport['witness']>): Cell[] {
  return [
    { text: '(witness)' },
    { text: `${votes} vote` },
    here ? { text: 'here', tone: 'good' } : { text: 'absent', tone: 'bad' },
    ...(holder === undefined ? [] : [{ text: `given to ${holder}` }]),
  ];
}
