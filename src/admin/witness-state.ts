/** Reads from a node's status what `pairbeat witness` needs to know about the peer and the witness. */
import type { NodeReport, StatusReport } from '../protocol/status.ts';

export const peerOf = ({ nodes }: StatusReport): NodeReport | undefined => nodes.find(({ self }) => !self);

/** Returns whether both nodes are bound to a lease, and either would get the vote if the other failed now. */
export function isWitnessInEffect({ witness }: StatusReport): boolean {
  if (witness === undefined || witness.cededBy !== undefined || witness.voteHolder !== undefined) return false;
  // A node that is giving up its lease is still bound, but no longer names an enforcement.
  return witness.nodes.every(({ enforcement, reachesWitness }) => enforcement !== undefined && reachesWitness === true);
}
