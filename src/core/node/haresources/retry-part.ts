/** Retries the resources without which a group runs, because neither node could start them (groups/healthy-part.ts). */
import { pauseAfter } from '../../base/back-off.ts';
import { arm } from '../../base/timers.ts';
import { countTry, isPeerSick } from '../common-fault.ts';
import { endBackOff } from '../groups/back-off.ts';
import { clearLeftOut } from '../groups/change.ts';
import { stopGroup } from '../groups/group-driver.ts';
import { type GroupState, isListSettled } from '../groups/group-state.ts';
import { isHandingOver } from '../groups/handover-phase.ts';
import { failsWithItsData, keepsHealthyPart } from '../groups/healthy-part.ts';
import { hasFailedAtPeer, peerCanTake } from '../groups/monitor.ts';
import { failedGroupDelays } from '../groups/retry-delay.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { isPeerInStandby } from '../standby-state.ts';
import type { NodeState } from '../state.ts';

export function settlePartialGroup(state: NodeState, group: GroupState): void {
  const { partial, ownership } = group;
  if (partial === undefined && group.adoptedPart === undefined) return;
  const isOver = !isHeld(ownership) || (ownership === 'running' && isListSettled(group));
  if (isOver) group.adoptedPart = undefined;
  if (partial === undefined) return retryAdopted(state, group);
  if (isOver) {
    group.partial = undefined;
    endBackOff(state, group, 'start');
    return addRest(state, group);
  }
  if (ownership !== 'running' || group.leftOut.length === 0 || group.unmanaged !== undefined) return;
  if (partial.dueUs === undefined && isPeersTurn(state, group)) {
    countTry(state, group, group.startedUs);
    return stopGroup(state, group, 'failed');
  }
  const { dueUs = state.nowUs + pauseAfter(partial.failures, failedGroupDelays) } = partial;
  group.partial = { ...partial, dueUs };
  if (state.nowUs >= dueUs) addRest(state, group);
  else arm(state.timers, `failed group ${group.key}`, dueUs);
}

function retryAdopted(state: NodeState, group: GroupState): void {
  const dueUs = group.adoptedPart?.dueUs;
  if (dueUs === undefined || group.ownership !== 'running' || group.unmanaged !== undefined) return;
  if (state.nowUs < dueUs) return arm(state.timers, `failed group ${group.key}`, dueUs);
  group.adoptedPart = {};
  addRest(state, group);
}

/** The rules of a reload add the missing resources, in the next step at the latest. */
function addRest(state: NodeState, group: GroupState): void {
  clearLeftOut(state, group);
  arm(state.timers, `failed group ${group.key}`, state.nowUs + 1);
}

function isPeersTurn(state: NodeState, group: GroupState): boolean {
  if (isHandingOver(state) || isPeerInStandby(state) || isPeerSick(state) || failsWithItsData(state, group))
    return false;
  if (!hasFailedAtPeer(state, group)) return peerCanTake(state, group);
  return !keepsHealthyPart(state, group, group.configuration.resources.length);
}
