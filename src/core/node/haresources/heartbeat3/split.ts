/**
 * Resolves a split brain with a Heartbeat 3 peer, in every settle round. Heartbeat never yields single groups. When it
 * hears a node again that it had declared dead, in the same generation, it stops everything and restarts two seconds
 * later. So there are three cases:
 *
 *  - Both declared the other dead: the peer restarts and we keep everything. If it does not begin in time, it does
 *    not receive our packets, and we yield.
 *  - Only the peer did: we yield at once and rejoin as a new incarnation, which it treats as a restart.
 *  - Only we did: we yield the groups that we took. The per-group rules do that, not this file.
 *
 * The daemon settles after each event: it applies its rules in rounds until nothing changes. An incarnation is one run
 * of a daemon, and its generation is the increasing number of that run.
 */

import { arm } from '../../../base/timers.ts';
import { usPerMs } from '../../../base/types.ts';
import { declarationGraceMs } from '../../heartbeat3-state.ts';
import { declaredDead } from '../../host-events.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../../state.ts';

/** Heartbeat restarts two seconds after it hears us again. The rest allows for a slow machine and lost packets. */
const restartBeginsMs = 4000;

/** Handles the cases that affect the whole node. Returns true if the per-group rules must not run. */
export function settleHeartbeat3Split(state: NodeState): boolean {
  if (!isHeartbeat3Peer(state)) return false;
  const { peer, nowUs } = state;
  const { declaredUsDeadUs, leaving } = peer.heartbeat3;
  // `declaredUsDeadUs` is when the peer's message that we are dead arrived. A peer that is `leaving` is already
  // stopping everything.
  if (peer.presence !== 'up' || declaredUsDeadUs === undefined || leaving) return false;
  if (!['member', 'joining'].includes(stageOf(state))) return false;
  // The first case: `returnedUs` is set because we had declared the peer dead too, and its declaration came soon after
  // it was heard again.
  if (peer.returnedUs !== undefined && declaredUsDeadUs - peer.returnedUs <= declarationGraceMs * usPerMs) {
    const untilUs = peer.returnedUs + restartBeginsMs * usPerMs;
    if (nowUs < untilUs) {
      // The timer only wakes the daemon, so that this rule runs again. `classic` in its name stands for Heartbeat 3.
      arm(state.timers, 'classic restart', untilUs);
      return true;
    }
  }
  peer.heartbeat3.declaredUsDeadUs = undefined;
  // This is the second case, or the first if the peer has not begun to restart in time. `declaredDead` releases all
  // groups here and rejoins.
  declaredDead(state);
  return true;
}
