/** Formats the state of the witness and the resulting protection, for `pairbeat witness`. */
import { plainText } from '../../../messages/plain-text.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { WitnessNodeReport, WitnessReport } from '../../../protocol/witness-status.ts';
import { span, wrap } from '../../common/text.ts';

type Row = readonly [label: string, text: string];

export function witnessStatusText(status: StatusReport, witness: WitnessReport, columns: number): string {
  const { kind, addresses = [], name, nodes } = witness;
  const server =
    kind === undefined ? 'removed; the peer has not confirmed that yet' : `${kind} at ${addresses.join(', ')}`;
  const rows: Row[] = [
    ['witness', server],
    ...(name === undefined ? [] : [['name', name] as const, ['connection', connectionText(witness)] as const]),
    ['vote', voteText(witness)],
    ...nodes.map((node) => [node.name, nodeText(node)] as const),
  ];
  return rowsText([...rows, ...protectionRows(status)], columns);
}

export const protectionText = (status: StatusReport, columns: number): string =>
  rowsText(protectionRows(status), columns);

function connectionText({ problem, reachable, answerMs = 0 }: WitnessReport): string {
  if (problem !== undefined) return `failing for ${span(problem.forMs)}: ${problem.text}`;
  return reachable ? `answered in ${Math.ceil(answerMs)} ms` : 'no answer yet';
}

function voteText({ voteHolder, cededBy, fallback }: WitnessReport): string {
  if (fallback === 'active') return 'not used; the pair relies on its fence devices until both nodes reach the witness';
  if (cededBy !== undefined) return `${cededBy} has ceded its vote, so only the other node may continue alone`;
  return voteHolder === undefined ? 'not given; it is needed only when the nodes lose contact' : `${voteHolder} has it`;
}

const enforcementTexts = {
  watchdog: 'its watchdog enforces its lease',
  lifetime: 'the lifetime of its addresses enforces its lease',
  none: 'nothing enforces its lease',
} as const;

function nodeText({ bound, enforcement, reachesWitness }: WitnessNodeReport): string {
  const lease = bound ? enforcementTexts[enforcement ?? 'none'] : 'not bound to a lease';
  if (reachesWitness === undefined) return lease;
  return `${reachesWitness ? 'reaches' : 'does not reach'} the witness; ${lease}`;
}

function protectionRows({ protection: { state, reason, advice }, witness }: StatusReport): Row[] {
  const times = (witness?.nodes ?? []).flatMap(({ failoverMs }) => failoverMs ?? []);
  const rows: Row[] = [[state, reason]];
  if (state !== 'PROTECTED' && advice !== '') rows.push(['to improve', advice]);
  if (times.length === 0 || state === 'CANNOT FAIL OVER') return rows;
  const seconds = Math.ceil(Math.max(...times) / 100) / 10;
  const waitMs = witness?.fenceWaitMs;
  const later = waitMs === undefined ? '' : `, or up to ${waitMs / 1000} s later while a fence device is still working`;
  return [...rows, ['failover', `begins at most ${seconds} s after a node fails${later}`]];
}

function rowsText(rows: readonly Row[], columns: number): string {
  const width = Math.max(...rows.map(([label]) => label.length)) + 2;
  return rows.map(([label, text]) => wrap(plainText(text), columns, ' '.repeat(width), label.padEnd(width))).join('');
}
