/**
 * ipfail, built in: a node that reaches fewer ping nodes than its peer gives its resources to it. Decided from levels in
 * every step, so nothing is lost with a message, and dampened twice: a ping node counts as dead only after deadping, and
 * the difference must last for two keepalives. Way home: only after the peer's view has been as good as ours for
 * deadping and two keepalives more, so that a ping node that answers once in a while moves nothing to and fro.
 */

import { arm, disarm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import { isHandingOver } from '../groups/handover-phase.ts';
import { delayUs } from '../ping/delays.ts';
import { livePingNodes } from '../ping/ping-nodes.ts';
import { peerReach } from '../ping/reach.ts';
import { type NodeState, stageOf } from '../state.ts';
import { askStandby } from './handover.ts';

/** A peer that refused, or could not, is not asked again at once. */
const askAgainUs = 10 * usPerSecond;

/** Called after every event. */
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
  const holds = state.groups.some((group) => group.ownership === 'running');
  if (!holds || isHandingOver(state)) return;
  reach.askAgainUs = state.nowUs + askAgainUs;
  const fields = { ours: livePingNodes(reach.nodes), theirs: peerReach(state) ?? 0, peer: options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'ipfail-gives', fields } });
  askStandby(state, 'all', 'ipfail', undefined);
}

function compare(state: NodeState): void {
  const { reach } = state;
  const theirs = stageOf(state) === 'member' ? peerReach(state) : undefined;
  const ours = livePingNodes(reach.nodes);
  // A node that has just begun to ask does not know yet what it reaches.
  const known = reach.nodes.every((node) => !node.options.listed || node.status !== 'init');
  const less = theirs !== undefined && known && ours < theirs;
  const even = theirs !== undefined && theirs >= ours;
  reach.lessSinceUs = less ? (reach.lessSinceUs ?? state.nowUs) : undefined;
  reach.peerEvenSinceUs = even ? (reach.peerEvenSinceUs ?? state.nowUs) : undefined;
}
