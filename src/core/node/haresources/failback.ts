/**
 * Decides whether auto_failback may return groups to the peer now. handover.ts asks before it starts a failback. Groups
 * that moved here because the peer lost its ping nodes or its carrier return only after the peer's connectivity has
 * been good for a while, so that they do not move back and forth.
 *
 * The carrier is the link signal of a network device. `served` says whether clients could reach a group's address on
 * the peer. `fetched` is set while groups are here because of the peer's connectivity.
 */

import { setOf } from '../../base/derived.ts';
import { arm } from '../../base/timers.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { carrierStableUs, failbackDelayUs } from '../ping/delays.ts';
import { livePingNodes } from '../ping/ping-nodes.ts';
import { peerReach } from '../ping/reach.ts';
import { lacksReply } from '../ping/service-network.ts';
import { isPeerInStandby } from '../standby-state.ts';
import { isHeartbeat3Peer, isOwnerOf, type NodeState } from '../state.ts';
import { isPeerAwaitingUnfencing } from '../storage-access.ts';

/**
 * Returns false if the peer reaches fewer ping nodes, since ipfail would send the groups straight back. Groups that
 * came here for that reason wait until the peer has reached at least as many, and more than none, for a while.
 */
export function mayFailBack(state: NodeState): boolean {
  const { reach, options } = state;
  if (isPeerInStandby(state)) return false;
  if (!carrierAllowsFailback(state) || isStillStoppedThere(state) || isPeerAwaitingUnfencing(state)) return false;
  if (!options.reach.ipfail) return true;
  const theirs = peerReach(state);
  // The peer's count of ping nodes is not known at present, so it is no reason to wait.
  if (theirs === undefined) return true;
  if (theirs < livePingNodes(reach.nodes)) return false;
  if (!reach.fetched) return true;
  // `peerEvenSinceUs` is the time since which the peer has reached at least as many ping nodes as this node.
  if (theirs === 0 || reach.peerEvenSinceUs === undefined) return false;
  const dueUs = reach.peerEvenSinceUs + failbackDelayUs(state);
  if (state.nowUs >= dueUs) return true;
  // This timer and `carrier home` only wake the daemon, so that the failback is considered again when it is due.
  arm(state.timers, 'ipfail home', dueUs);
  return false;
}

/** Called when this node accepts a handover. If the cause is the peer's connectivity, it schedules a later failback. */
export function noteFetched(state: NodeState, keys: readonly string[]): void {
  const theirs = peerReach(state);
  const isLess = state.options.reach.ipfail && theirs !== undefined && theirs < livePingNodes(state.reach.nodes);
  const given = state.groups.filter((group) => setOf(keys).has(group.key));
  const isOutOfReach = given.some((group) => peerStatementOf(state, group)?.served === false);
  if (isLess) state.reach.fetched = true;
  if (isOutOfReach) state.carrier.fetched = true;
  // `failbackDue` lets auto_failback return the groups. Normally only a (re)joining peer sets it, but this peer never
  // left.
  if (isLess || isOutOfReach) state.peer.failbackDue = true;
}

/** Returns false while the groups would be unreachable on the peer, or until its restored carrier has been stable. */
function carrierAllowsFailback(state: NodeState): boolean {
  const { carrier } = state;
  // The groups that would go back: those that run here, although haresources assigns them to the peer.
  const theirs = state.groups.filter((group) => group.ownership === 'running' && !isOwnerOf(state, group));
  if (theirs.some((group) => peerStatementOf(state, group)?.served === false)) return false;
  if (theirs.some(({ key }) => lacksReply(state, key, 'peer'))) return false;
  if (!carrier.fetched) return true;
  const reachable = theirs.filter((group) => peerStatementOf(state, group)?.served === true);
  const since = reachable.map((group) => carrier.servedThereSinceUs.get(group.configuration.key) ?? state.nowUs);
  const dueUs = Math.max(0, ...since) + carrierStableUs(state);
  if (state.nowUs >= dueUs) return true;
  arm(state.timers, 'carrier home', dueUs);
  return false;
}

/**
 * Returns whether the peer is still probing (`unknown`) or stopping a copy of a group that runs here, as after its init
 * system started one at boot. A group handed over now would be down until that has finished.
 */
function isStillStoppedThere(state: NodeState): boolean {
  // Heartbeat 3 does not report the states of single groups, so there is nothing to judge by.
  if (isHeartbeat3Peer(state)) return false;
  return state.groups.some((group) => {
    const there = group.ownership === 'running' ? peerStatementOf(state, group)?.ownership : undefined;
    return there === 'unknown' || there === 'stopping';
  });
}
