/** Builds the answer to the verb `membership`: the fields of the status that `crm_node` prints. */
import { ownStatus, peerStatus } from '../../core/node/cluster-events.ts';
import { quorumOf } from '../../core/node/quorum.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { MembershipReport } from '../../protocol/status.ts';

export const membershipReport = (node: NodeState): MembershipReport => ({
  node: node.options.self,
  nodes: [
    { name: node.options.self, status: ownStatus(node) },
    { name: node.options.peer, status: peerStatus(node) },
  ],
  quorum: { quorate: quorumOf(node).isQuorate },
});
