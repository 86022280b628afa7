/**
 * The built-in replacement of Heartbeat's ipfail, for haresources mode. A node that reaches fewer ping nodes than its
 * peer hands all its groups to the peer. A ping node counts as dead only after deadping (the ha.cf setting for how long
 * it may be silent), and the difference must then last for two keepalives, so that a lost reply moves nothing.
 * failback.ts decides when the groups return.
 *
 * The daemon settles after each event: it applies its rules in rounds until nothing changes.
 */

import { arm, disarm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import { isHandingOver } from '../groups/handover-phase.ts';
import { delayUs } from '../ping/delays.ts';
import { livePingNodes } from '../ping/ping-nodes.ts';
import { peerReach } from '../ping/reach.ts';
import { isPeerInStandby } from '../standby-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import { rescue } from './handover.ts';

/** The pause before another handover request, in case the last one failed. */
const askAgainUs = 10 * usPerSecond;

/** Called by the haresources manager in every settle round. */
export function settleIpfail(state: NodeState): void {
  const { reach, options } = state;
  if (!options.reach.ipfail) return;
  compare(state);
  if (reach.lessSinceUs === undefined) {
    disarm(state.timers, 'ipfail');
    return;
  }
  const dueUs = Math.max(reach.lessSinceUs + delayUs(state), reach.askAgainUs);
  if (state.nowUs < dueUs) {
    arm(state.timers, 'ipfail', dueUs);
    return;
  }
  const running = state.groups.filter((group) => group.ownership === 'running');
  if (running.length === 0 || isPeerInStandby(state)) return;
  // Heartbeat 3 takes only all groups together.
  const keys = (isHeartbeat3Peer(state) ? state.groups : running).map(({ key }) => key);
  const wasIdle = !isHandingOver(state);
  if (!wasIdle && !rescue(state, 'ipfail', keys)) return;
  reach.askAgainUs = state.nowUs + askAgainUs;
  const fields = { ours: livePingNodes(reach.nodes), theirs: peerReach(state) ?? 0, peer: options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'ipfail-gives', fields } });
  if (wasIdle) rescue(state, 'ipfail', keys);
}

/** Compares the two nodes' counts of live ping nodes, and records since when each result has held. */
function compare(state: NodeState): void {
  const { reach } = state;
  // `theirs` is `undefined` while this node is not a member or has no current count of the peer. Neither result holds
  // then.
  const theirs = stageOf(state) === 'member' ? peerReach(state) : undefined;
  const ours = livePingNodes(reach.nodes);
  // A node that has just begun to ping does not know its count yet. `init` is a ping node without a result so far, and
  // `listed` are those of ha.cf, the only ones that count.
  const known = reach.nodes.every((node) => !node.options.listed || node.status !== 'init');
  // `less`: this node reaches fewer than the peer. `even`: the peer reaches at least as many, which failback.ts waits
  // for.
  const less = theirs !== undefined && known && ours < theirs;
  const even = theirs !== undefined && theirs >= ours;
  reach.lessSinceUs = less ? (reach.lessSinceUs ?? state.nowUs) : undefined;
  reach.peerEvenSinceUs = even ? (reach.peerEvenSinceUs ?? state.nowUs) : undefined;
}
