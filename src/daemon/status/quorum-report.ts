/**
 * Builds the `quorum` section of the status, which `pairbeat quorum` prints. Each node has one vote, and `quorumOf`
 * decides whether this node has quorum. As in Corosync, `twoNode` lets one node alone have quorum, and `waitForAll`
 * withholds it from a node that has not yet seen its peer. `here` marks a node that is online.
 */
import { quorumOf, votes } from '../../core/node/quorum.ts';
import type { NodeState } from '../../core/node/state.ts';
import { describeLine } from '../../messages/catalogue.ts';
import type { QuorumReport } from '../../protocol/status.ts';

export function quorumReport(node: NodeState): QuorumReport {
  const { self, peer, crm } = node.options;
  // `code` identifies the message that explains why this node has quorum or lacks it.
  const { isQuorate, code, isPeerHere, isTwoNode, waitsForAll } = quorumOf(node);
  return {
    quorate: isQuorate,
    votes: isPeerHere ? 2 : 1,
    // This is always 2, the votes of the whole pair.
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
