/**
 * Lets the node with the witness's vote take over from a peer whose packets still arrive, but with which it cannot
 * agree on anything. The end of a lease does not depend on silence, so such a peer then counts as lost. A device fences
 * it only if nothing enforces its lease (fencing/unenforced-peer.ts), because it returns behind the same fault.
 */
import { usPerMs } from '../../base/types.ts';
import type { NodeEvent } from '../events.ts';
import { fencePhaseOf } from '../fencing/fencing-state.ts';
import { isFencingSuspended } from '../fencing/maintenance.ts';
import { acceptsUnenforced } from '../fencing/witness.ts';
import { isStalePeerAlive } from '../ownership/facts.ts';
import { type NodeState, stageOf, waitsUntilUs } from '../state.ts';
import { isLinkOneWay, reportsUnexpectedGroup } from './one-way-link.ts';

/** Returns whether the peer does not receive our packets, or has a new generation that this node cannot store. */
export function isPeerUnresponsive(state: NodeState): boolean {
  const { peer, options, nowUs } = state;
  if (peer.presence !== 'up') return false;
  if (nowUs - peer.lastHeardUs > Math.max(peer.deadtimeMs, options.deadtimeMs) * usPerMs) return true;
  return isLinkOneWay(state) && !reportsUnexpectedGroup(state);
}

/** `initdead` is for a peer that may still be booting. It does not help with one that is up and receives nothing. */
export function hasWaitedForPeer(state: NodeState): boolean {
  const { nowUs, waitingSinceUs, options, alarms } = state;
  if (nowUs >= waitsUntilUs(state) || isPeerUnresponsive(state)) return true;
  // During the first deadtime, keepalives for this node's earlier incarnation are normal. Each one renews the alarm.
  return (alarms.get('peer-does-not-hear-us')?.sinceUs ?? 0) >= waitingSinceUs + options.deadtimeMs * usPerMs;
}

/**
 * Returns the event that declares such a peer lost. The proof must follow at once, because only its publication makes
 * the peer return as a new incarnation.
 */
export function lossOfUnresponsivePeer(state: NodeState): Extract<NodeEvent, { type: 'peerSilent' }> | undefined {
  const { lease, peer, fencing, options, nowUs } = state;
  if (lease?.isValid !== true || lease.peerEndedBy === undefined || !isPeerUnresponsive(state)) return undefined;
  if (lease.peerEndedBy === 'none' && !acceptsUnenforced(state)) return undefined;
  if (stageOf(state) !== 'member' && stageOf(state) !== 'joining') return undefined;
  if (fencePhaseOf(fencing) !== 'idle' || fencing.ordered !== undefined) return undefined;
  if (isFencingSuspended(state) || isStalePeerAlive(state)) return undefined;
  const { lastHeardUs, deadtimeMs, linkViewVersion } = peer;
  return { type: 'peerSilent', nowUs, node: options.peer, lastHeardUs, deadtimeMs, linkViewVersion };
}
