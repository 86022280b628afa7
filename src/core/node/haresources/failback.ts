/**
 * ipfail and the way home: to which node auto_failback may give groups, and how long a better view must have lasted.
 */

import { setOf } from '../../base/derived.ts';
import { arm } from '../../base/timers.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { carrierStableUs, failbackDelayUs } from '../ping/delays.ts';
import { livePingNodes } from '../ping/ping-nodes.ts';
import { peerReach } from '../ping/reach.ts';
import { isHeartbeat3Peer, isOwnerOf, type NodeState } from '../state.ts';

/**
 * Groups do not go to a node that reaches fewer ping nodes (auto_failback would send them straight back); those that
 * came here for that reason wait until it has been as good as this node for a while, and reaches anything at all.
 */
export function mayFailBack(state: NodeState): boolean {
  const { reach, options } = state;
  if (!carrierAllowsFailback(state) || isStillStoppedThere(state)) return false;
  if (!options.reach.ipfail) return true;
  const theirs = peerReach(state);
  if (theirs === undefined) return true;
  if (theirs < livePingNodes(reach.nodes)) return false;
  if (!reach.fetched) return true;
  if (theirs === 0 || reach.peerEvenSinceUs === undefined) return false;
  const dueUs = reach.peerEvenSinceUs + failbackDelayUs(state);
  if (state.nowUs >= dueUs) return true;
  arm(state.timers, 'ipfail home', dueUs);
  return false;
}

/**
 * This node takes what the peer gives: is it because the peer reaches less, or nobody reaches the groups there? Then they
 * go home one day.
 */
export function noteFetched(state: NodeState, keys: readonly string[]): void {
  const theirs = peerReach(state);
  const isLess = state.options.reach.ipfail && theirs !== undefined && theirs < livePingNodes(state.reach.nodes);
  const given = state.groups.filter((group) => setOf(keys).has(group.key));
  const isOutOfReach = given.some((group) => peerStatementOf(state, group)?.served === false);
  if (isLess) state.reach.fetched = true;
  if (isOutOfReach) state.carrier.fetched = true;
  if (isLess || isOutOfReach) state.peer.failbackDue = true;
}

/** Not to a node where nobody could reach the groups, and after a lost carrier only once the cable has held for a while. */
function carrierAllowsFailback(state: NodeState): boolean {
  const { carrier } = state;
  const theirs = state.groups.filter((group) => group.ownership === 'running' && !isOwnerOf(state, group));
  if (theirs.some((group) => peerStatementOf(state, group)?.served === false)) return false;
  if (!carrier.fetched) return true;
  const reachable = theirs.filter((group) => peerStatementOf(state, group)?.served === true);
  const since = reachable.map((group) => carrier.servedThereSinceUs.get(group.configuration.key) ?? state.nowUs);
  const dueUs = Math.max(0, ...since) + carrierStableUs(state);
  if (state.nowUs >= dueUs) return true;
  arm(state.timers, 'carrier home', dueUs);
  return false;
}

/** What the boot has started there is stopped first: given away meanwhile, it would run nowhere for as long as that takes. */
function isStillStoppedThere(state: NodeState): boolean {
  if (isHeartbeat3Peer(state)) return false;
  return state.groups.some((group) => {
    const there = group.ownership === 'running' ? peerStatementOf(state, group)?.ownership : undefined;
    return there === 'unknown' || there === 'stopping';
  });
}
