/**
 * Decides which node fences first when both lose contact. If both fenced at once, both could be powered off: S5 (one
 * node survives). So the node that held fewer groups delays its first attempt; on a tie, the node whose name sorts last
 * does. Both nodes know the same two reports and reach the same result, unless a report changed just before the
 * silence. workflow.ts applies the delay.
 *
 * With `priority-fencing-delay` in crm mode, each report also has the total priority of the sender's resources. The
 * higher total goes first, and the rule above decides only between equal totals.
 *
 * A group is a line of haresources, or one resource or Promoted role in crm mode. A report holds the group states that
 * a node sends in every keepalive.
 */

import { compareText } from '../../base/types.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { CrmReport } from '../ownership/report-state.ts';
import { isHeartbeat3Peer, isOwnerOf, type NodeState } from '../state.ts';

/**
 * Returns 0 if this node goes first, and otherwise `delayMs`. A delay that is configured for this node (`fixedDelayMs`)
 * replaces the comparison of groups, but not that of priorities.
 */
export function delayBeforeFirstAttemptMs(state: NodeState): number {
  const fixedMs = state.options.fencing?.fixedDelayMs;
  const delayMs = state.options.fencing?.delayMs ?? 0;
  // `inherited`: this daemon has restarted and knows the peer only from the previous daemon, so it cannot tell who held
  // more. It waits one `delayMs` longer than the peer would, so that a live peer wins.
  if (state.fencing.inherited !== undefined) return Math.max(fixedMs ?? 0, delayMs) + delayMs;
  const lead = priorityLead(state);
  if (lead !== 0) return lead > 0 ? 0 : delayMs;
  if (fixedMs !== undefined) return fixedMs;
  const ours = state.groups.filter(countsAsHeld).length;
  const theirs = countHeldThere(state);
  const first = ours === theirs ? compareText(state.options.self, state.options.peer) < 0 : ours > theirs;
  return first ? 0 : delayMs;
}

/** The end of a maintenance probes every stopped resource, which a peer that is already lost cannot know. */
function countsAsHeld({ ownership, probe }: NodeState['groups'][number]): boolean {
  const isOnlyProbed = ownership === 'unknown' && probe?.wasUnmanaged === true && probe.running.length === 0;
  return isHeld(ownership) && !isOnlyProbed;
}

/** Returns the field of this node's report that has the total priority of its resources, if priorities count. */
export function ownFencePriority({ options, groups }: NodeState): Pick<CrmReport, 'fencePriority'> {
  const priorities = options.crm?.fencePriorities;
  if (priorities === undefined) return {};
  const held = groups.filter((group) => countsAsHeld(group) && Object.hasOwn(priorities, group.key));
  return { fencePriority: held.reduce((sum, { key }) => sum + priorities[key]!, 0) };
}

/**
 * Returns by how much this node's priority exceeds the peer's, or 0 unless both report one. A peer of an earlier
 * release reports none and counts groups, and both nodes could go first if they used different rules.
 */
function priorityLead(state: NodeState): number {
  const ours = ownFencePriority(state).fencePriority;
  const theirs = state.peer.report?.crm?.fencePriority;
  return ours === undefined || theirs === undefined ? 0 : ours - theirs;
}

/**
 * Counts the groups that run or may run on the peer. It uses the peer's own list, because a configuration change may
 * have reached only one node, and both must get the same number.
 */
function countHeldThere(state: NodeState): number {
  const { heartbeat3: heartbeat3Peer, report } = state.peer;
  // Heartbeat 3 says only whether it holds all groups that haresources assigns to this node (`ours`), and all of its
  // own (`theirs`). `isOwnerOf` tells whether haresources assigns the group to this node.
  if (isHeartbeat3Peer(state))
    return state.groups.filter((group) => heartbeat3Peer.held[isOwnerOf(state, group) ? 'ours' : 'theirs']).length;
  return (report?.groups ?? []).filter(({ ownership }) => isHeld(ownership)).length;
}
