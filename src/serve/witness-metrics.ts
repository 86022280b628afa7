/** Renders the `witness` section of the status as metrics. A value that is not known has no series. */
import type { WitnessNodeReport, WitnessReport } from '../protocol/witness-status.ts';
import type { Family, Row } from './metric-family.ts';

export function witnessFamilies(witness: WitnessReport): Family[] {
  const { nodes, voteHolder, cededBy, answerMs, leaseLeftMs, certificateExpires } = witness;
  const byNode = (read: (node: WitnessNodeReport) => number | boolean | undefined): Row[] =>
    nodes.flatMap((node): Row[] => (read(node) === undefined ? [] : [[{ node: node.name }, Number(read(node))]]));
  const seconds = (ms: number | undefined): Row[] => (ms === undefined ? [] : [[{}, ms / 1000]]);
  return [
    {
      name: 'pairbeat_witness_reachable',
      help: 'Whether the node reaches the witness.',
      rows: byNode(({ reachesWitness }) => reachesWitness),
    },
    {
      name: 'pairbeat_witness_vote',
      help: "Whether the node has the witness's vote; 0 for both while they hear each other.",
      rows: byNode(({ name }) => name === voteHolder),
    },
    {
      name: 'pairbeat_witness_ceded',
      help: 'Whether the node has ceded its own vote to its peer.',
      rows: byNode(({ name }) => name === cededBy),
    },
    {
      name: 'pairbeat_witness_answer_seconds',
      help: "Duration of the witness's last answer.",
      rows: seconds(answerMs),
    },
    {
      name: 'pairbeat_witness_certificate_expiry_timestamp_seconds',
      help: "When this node's certificate for the witness expires.",
      rows: seconds(certificateExpires === undefined ? undefined : Date.parse(certificateExpires)),
    },
    {
      name: 'pairbeat_lease_remaining_seconds',
      help: "Time until this node's lease ends.",
      rows: seconds(leaseLeftMs),
    },
    {
      name: 'pairbeat_lease_enforced',
      help: "Whether a watchdog or the kernel enforces the end of the node's lease.",
      rows: byNode(({ enforcement = 'none' }) => enforcement !== 'none'),
    },
    {
      name: 'pairbeat_lease_takeover_seconds',
      help: 'Longest time from the failure of the node until its peer begins to take over, without fence_wait.',
      rows: byNode(({ failoverMs }) => failoverMs && failoverMs / 1000),
    },
  ];
}
