/**
 * `corosync-quorumtool`: prints the daemon's votes and members in the layout of Corosync's tool, for `pcs quorum status`,
 * `pcs status corosync` and scripts. It changes nothing. Only the Debian package `pairbeat-crm` installs it, because
 * anywhere else it could hide the tool of a real Corosync.
 */
import { ask } from '../../../client/connection.ts';
import { directoriesFrom } from '../../../protocol/directories.ts';
import type { QuorumReport } from '../../../protocol/status.ts';
import type { Terminal } from '../../common/terminal.ts';
import { numberedNodes } from './corosync-conf.ts';

/** The exit codes of Corosync's tool. */
const exit = { ok: 0, error: 1, notQuorate: 2 } as const;

const help = `usage: corosync-quorumtool [-s | -l] [-p]

  -s  print the state of the quorum (default); the exit code is 2 without quorum
  -l  list the nodes that are online
  -p  accepted for compatibility; no effect

Provided by Pairbeat. "pairbeat quorum" says more, and "pairbeat witness" manages a third vote.
`;

export async function runQuorumtool(argv: readonly string[], terminal: Terminal): Promise<number> {
  if (argv.includes('-h') || argv.includes('--help')) {
    terminal.out(help);
    return exit.ok;
  }
  const unsupported = argv.find((word) => !/^-[slp]+$/.test(word));
  if (unsupported !== undefined) {
    terminal.error(`corosync-quorumtool: Pairbeat does not support ${unsupported}.\n${help}`);
    return exit.error;
  }
  const status = await ask(directoriesFrom({}, terminal.environment).runDir, 'status', {});
  if (!status.ok || status.value.quorum === undefined) {
    // pcs recognizes a stopped node by exactly this text.
    terminal.error('Cannot initialize CMAP service\n');
    return exit.error;
  }
  const { quorum, node } = status.value;
  if (argv.some((word) => word.includes('l'))) {
    terminal.out(`\n${membershipText(quorum, node)}`);
    return exit.ok;
  }
  terminal.out(quorumText(quorum, node));
  return quorum.quorate ? exit.ok : exit.notQuorate;
}

export function quorumText(quorum: QuorumReport, localNode: string): string {
  const { quorate, expected, votes, twoNode, waitForAll, witness } = quorum;
  const flags = Object.entries({ '2Node': twoNode, Quorate: quorate, WaitForAll: waitForAll, Qdevice: witness });
  const members = membersOf(quorum);
  const summary = fields({
    'Quorum provider': 'corosync_votequorum',
    Nodes: members.length,
    'Node ID': members.find(({ name }) => name === localNode)?.id ?? 0,
    Quorate: quorate ? 'Yes' : 'No',
  });
  const voting = fields({
    'Expected votes': expected,
    'Highest expected': expected,
    'Total votes': votes,
    Quorum: twoNode ? 1 : Math.floor(expected / 2) + 1,
    Flags: flags.flatMap(([flag, isSet]) => (isSet ? [flag] : [])).join(' '),
  });
  return [
    section('Quorum information', summary),
    section('Votequorum information', voting),
    membershipText(quorum, localNode),
  ].join('\n');
}

function membershipText(quorum: QuorumReport, localNode: string): string {
  const row = (id: number | string, votes: number | string, name: string): string =>
    `${String(id).padStart(10)} ${String(votes).padStart(10)} ${name}`;
  const rows = membersOf(quorum).map(({ id, name, votes }) =>
    row(id, votes, name === localNode ? `${name} (local)` : name),
  );
  // Corosync lists a third vote as the node 0.
  const { witness } = quorum;
  if (witness !== undefined) rows.push(row(0, witness.here ? witness.votes : 0, 'Qdevice'));
  return section('Membership information', [row('Nodeid', 'Votes', 'Name'), ...rows]);
}

function membersOf({ nodes }: QuorumReport): { id: number; name: string; votes: number }[] {
  return numberedNodes(nodes.map(({ name }) => name)).flatMap(({ id, name }) => {
    const node = nodes.find((candidate) => candidate.name === name);
    return node?.here ? [{ id, name, votes: node.votes }] : [];
  });
}

function fields(values: Readonly<Record<string, string | number>>): string[] {
  return Object.entries(values).map(([name, value]) => `${`${name}:`.padEnd(18)}${value}`);
}

function section(title: string, lines: readonly string[]): string {
  return `${[title, '-'.repeat(title.length), ...lines].join('\n')}\n`;
}
