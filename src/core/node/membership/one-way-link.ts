/**
 * Distinguishes a one-way link from a link that has just recovered. In both cases the peer reports that it does not
 * receive this node's packets. membership.ts passes in each keepalive, and the split-brain rules call `isLinkOneWay`.
 *
 * Only time in which both daemons were running is evidence of a one-way link. A daemon that resumes after a stall sends
 * a keepalive before it reads its sockets, and the peer receives nothing while this node stalls. Both cases appear here
 * as a gap between two keepalives.
 *
 * A stall is a time in which a daemon does not run. After a stall that exceeds the deadtime, the daemon rejoins the
 * cluster from the beginning, so only shorter stalls matter here.
 */

import { type Microseconds, usPerMs } from '../../base/types.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { unmanagedAtPeer } from '../ownership/unmanaged-at-peer.ts';
import type { NodeState } from '../state.ts';

/**
 * Called with the `pbsees` field of every status of the peer, which says how the peer sees this node. `dead` and `init`
 * (never heard) mean that it receives nothing. `notReceivingSinceUs` and `notReceivingReportedUs` are the first and the
 * latest such status. `notReceivingForUs` adds up the intervals between them, leaving out the gaps.
 */
export function readPeerVisibility(state: NodeState, sees: string | undefined): void {
  const { peer, nowUs } = state;
  if (sees !== 'dead' && sees !== 'init' && !awaitsRejoin(state)) {
    peer.notReceivingSinceUs = undefined;
    return;
  }
  const isFirst = peer.notReceivingSinceUs === undefined;
  const gapUs = nowUs - peer.notReceivingReportedUs;
  // An interval longer than half the grace period, which is normally one and a half keepalives, counts as a gap.
  if (isFirst) peer.notReceivingForUs = 0;
  else if (gapUs <= graceUs(state) / 2) peer.notReceivingForUs += gapUs;
  peer.notReceivingSinceUs ??= nowUs;
  peer.notReceivingReportedUs = nowUs;
}

/**
 * A paused peer ignores this node until it has stored a new generation, which a failed or hung disk prevents. Its report
 * then never becomes current for a later incarnation of this node.
 */
export function awaitsRejoin(state: NodeState): boolean {
  const { latestReport } = state.peer;
  return (
    latestReport?.stage === 'paused' &&
    latestReport.ackGeneration !== state.generation &&
    !reportsUnexpectedGroup(state)
  );
}

export function reportsUnexpectedGroup(state: NodeState): boolean {
  const expected = new Set(unmanagedAtPeer(state));
  return state.peer.latestReport?.groups.some(({ key, ownership }) => isHeld(ownership) && !expected.has(key)) === true;
}

/**
 * Returns whether the link works in one direction only: the peer has said so for a grace period, not counting gaps.
 * If many packets are lost, or the peer's keepalive interval is longer than ours, every interval is a gap. So it is
 * also enough that the peer has said so for a deadtime plus the grace period, which no single short stall can explain.
 */
export function isLinkOneWay(state: NodeState): boolean {
  const { notReceivingSinceUs, notReceivingReportedUs, notReceivingForUs } = state.peer;
  if (notReceivingSinceUs === undefined) return false;
  const longestStallUs = state.options.deadtimeMs * usPerMs;
  return (
    notReceivingForUs >= graceUs(state) ||
    notReceivingReportedUs - notReceivingSinceUs >= longestStallUs + graceUs(state)
  );
}

/** The grace period gives a link that has just recovered time to deliver our keepalive and the peer's next one. */
const graceUs = ({ options }: NodeState): Microseconds => Math.max(3 * options.keepaliveMs, 300) * usPerMs;
