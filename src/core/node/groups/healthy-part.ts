/** Decides whether a line of haresources stays on this node although one of its resources fails (common-fault.ts). */

import { usPerSecond } from '../../base/types.ts';
import { isPeerSick, isServiceAgent, nextTryUs } from '../common-fault.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeartbeat3Peer, type NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';
import { isAddress } from './is-address.ts';
import { failedGroupDelays } from './retry-delay.ts';
import { isWithheldAtPeer } from './withheld.ts';

/** If the group has run well here for this long, the peer's failure had another cause and may have been repaired. */
const healthyRunUs = 120 * usPerSecond;

/** Returns whether the resources before `index` serve clients. */
function hasHealthyPart({ configuration: { resources } }: GroupState, index: number): boolean {
  const hasService = resources.slice(0, index).some((one) => !isAddress(one) && isServiceAgent(one.type));
  return hasService && !resources.slice(index).some(isAddress);
}

/** The peer could not run the failed resource either. */
export function failsWithItsData(state: NodeState, group: GroupState, index?: number): boolean {
  const failed = group.configuration.resources[index ?? -1]?.written ?? group.partial?.resource;
  return group.wanted?.resources.some((one) => one.written === failed && isWithheldAtPeer(state, group, one)) === true;
}

/** Returns whether there is such a part, and the peer would do no better. */
export function keepsHealthyPart(state: NodeState, group: GroupState, index: number): boolean {
  if (!hasHealthyPart(group, index) || isHeartbeat3Peer(state)) return false;
  if (isPeerSick(state) || failsWithItsData(state, group, index)) return true;
  // The first failure stops the group, so that a node with a witness gives its vote to a peer that is only cut off.
  if (state.peer.presence !== 'up') return group.retry !== undefined || group.partial !== undefined;
  if (peerStatementOf(state, group)?.ownership !== 'startFailed') return false;
  if (group.snapshot.value === 'starting') return true;
  const hasRunWell =
    group.partial === undefined && (group.monitor.failingSinceUs ?? 0) > group.startedUs + healthyRunUs;
  return !hasRunWell && state.nowUs < nextTryUs(state, group, group.startedUs);
}

/**
 * Handles a failed start of the end of a line that was missing when the daemon started. Beside a peer that has not
 * failed, a reload may have added that end, so it is only retried in place: an upgrade must move nothing.
 */
export function resumeRetries(state: NodeState, group: GroupState, index: number, resource: string): void {
  const { value, context } = group.snapshot;
  if (group.adoptedPart === undefined || value !== 'filling' || !hasHealthyPart(group, index)) return;
  if (context.optional.filter((at) => at >= index).length < context.size - index) return;
  if (state.peer.presence !== 'up' || peerStatementOf(state, group)?.ownership === 'startFailed')
    group.partial ??= { resource, failures: 0 };
  else group.adoptedPart = { dueUs: state.nowUs + failedGroupDelays.longestUs };
}
