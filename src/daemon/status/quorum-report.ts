/**
 * Builds the `quorum` section of the status, which `pairbeat quorum` prints. Each node has one vote, as does a witness, and `quorumOf`
 * decides whether this node has quorum. As in Corosync, `twoNode` lets one node alone have quorum, and `waitForAll`
 * withholds it from a node that has not yet seen its peer. `here` marks a node that is online.
 */

import { quorumOf, votes } from '../../core/node/quorum.ts';
import type { NodeState } from '../../core/node/state.ts';
import { describeLine } from '../../messages/catalogue.ts';
import type { QuorumReport } from '../../protocol/status.ts';
import type { WitnessReport } from '../../protocol/witness-status.ts';

export function quorumReport(node: NodeState, witness?: WitnessReport): QuorumReport {
  const pair = quorumOfPair(node);
  return witness === undefined || node.lease === undefined ? pair : { ...pair, ...withThirdVote(node, witness) };
}

/** While the nodes are together, the witness counts for both if it answers. */
function withThirdVote(node: NodeState, { reachable, voteHolder, cededBy }: WitnessReport): Partial<QuorumReport> {
  const { self, peer } = node.options;
  const { isQuorate, isPeerHere } = quorumOf(node);
  const here = isPeerHere ? reachable === true : voteHolder === self;
  const nodeVotes = isPeerHere || cededBy === peer ? 2 : Number(cededBy !== self);
  const code = here ? 'quorum-with-vote' : cededBy === peer ? 'quorum-with-cession' : 'quorum-by-operator';
  const isSettled = here || cededBy === peer || node.fencing.proof?.by === 'operator';
  return {
    votes: nodeVotes + Number(here),
    expected: votes.expected + 1,
    ...(isQuorate && !isPeerHere && isSettled ? { reason: describeLine({ code, fields: { self, peer } }) } : {}),
    witness: {
      votes: 1,
      here,
      ...(voteHolder === undefined ? {} : { holder: voteHolder }),
      ...(cededBy === undefined ? {} : { cededBy }),
    },
  };
}

function quorumOfPair(node: NodeState): QuorumReport {
  const { self, peer, crm } = node.options;
  // `code` identifies the message that explains why this node has quorum or lacks it.
  const { isQuorate, code, isPeerHere, isTwoNode, waitsForAll } = quorumOf(node);
  return {
    quorate: isQuorate,
    votes: isPeerHere ? 2 : 1,
    expected: votes.expected,
    reason: describeLine({ code, fields: { self, peer } }),
    nodes: [
      { name: self, votes: 1, here: true },
      { name: peer, votes: 1, here: isPeerHere },
    ],
    twoNode: isTwoNode,
    waitForAll: waitsForAll,
    // `crm` is set only in crm mode, where the policy is Pacemaker's cluster option `no-quorum-policy`.
    ...(crm?.noQuorumPolicy === undefined ? {} : { noQuorumPolicy: crm.noQuorumPolicy }),
  };
}
