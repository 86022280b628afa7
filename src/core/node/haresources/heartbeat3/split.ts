/**
 * Two owners, one of them a real Heartbeat. It never yields; what it does is this: when it hears a node again that it
 * had declared dead, in the same generation, it stops everything and restarts itself two seconds later. So:
 *
 * - both had declared death: it goes, we keep everything. If it has not begun to within the time that it needs, it does
 *   not hear us, and we yield.
 * - only it did (it cannot hear us): we yield at once and come back as a new incarnation, which it takes for a restart.
 * - only we did (we could not hear it): it says nothing of our death, and we yield what we took.
 */

import { arm } from '../../../base/timers.ts';
import { usPerMs } from '../../../base/types.ts';
import { declarationGraceMs } from '../../heartbeat3-state.ts';
import { declaredDead } from '../../host-events.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../../state.ts';

/** It restarts two seconds after it has heard us again; the rest is for a slow machine and lost packets. */
const restartBeginsMs = 4000;

/** The part that concerns this node as a whole. True: nothing is left to be settled group by group. */
export function settleHeartbeat3Split(state: NodeState): boolean {
  if (!isHeartbeat3Peer(state)) return false;
  const { peer, nowUs } = state;
  const { declaredUsDeadUs, leaving } = peer.heartbeat3;
  if (peer.presence !== 'up' || declaredUsDeadUs === undefined || leaving) return false;
  if (!['member', 'joining'].includes(stageOf(state))) return false;
  if (peer.returnedUs !== undefined && declaredUsDeadUs - peer.returnedUs <= declarationGraceMs * usPerMs) {
    const untilUs = peer.returnedUs + restartBeginsMs * usPerMs;
    if (nowUs < untilUs) {
      arm(state.timers, 'classic restart', untilUs);
      return true;
    }
  }
  peer.heartbeat3.declaredUsDeadUs = undefined;
  declaredDead(state);
  return true;
}
