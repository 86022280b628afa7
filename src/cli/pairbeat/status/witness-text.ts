/** Formats the witness's part of `pairbeat status`. `pairbeat witness status` has the details. */
import { plainText } from '../../../messages/plain-text.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { witnessSummary } from '../../../protocol/witness-status.ts';
import type { Terminal } from '../../common/terminal.ts';
import { wrap } from '../../common/text.ts';

export function witnessText({ columns }: Terminal, { witness, node, fencing }: StatusReport): string {
  if (witness === undefined) return '';
  const { kind, addresses = [], problem, nodes, voteHolder, cededBy } = witness;
  const server = kind === undefined ? '(being removed)' : `${kind} ${addresses.join(', ')}`;
  const dependsOnIt =
    kind === 'qnetd' && voteHolder === node && cededBy === undefined && fencing?.confirmedBy !== 'operator';
  const notes = [
    ...(problem === undefined ? [] : [problem.text]),
    ...nodes.flatMap(({ name, enforcement, whyUnenforced = `"pairbeat status" on ${name} shows why.` }) =>
      enforcement === 'none' ? [`Nothing enforces the lease of ${name}. ${whyUnenforced}`] : [],
    ),
    ...(dependsOnIt ? [`Unless its peer is confirmed off, ${node} stops its resources if it loses qnetd too.`] : []),
  ];
  const head = wrap(plainText(`Witness ${server}: ${witnessSummary(witness)}.`), columns, '  ', '');
  return head + notes.map((note) => wrap(plainText(note), columns, '  ')).join('');
}
