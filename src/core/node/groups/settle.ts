/** What becomes of each group, whoever manages it: what may run unasked for is stopped, what was taken on silence is agreed about. */

import { isHeld } from '../holdings/letters.ts';
import type { Manager } from '../manager.ts';
import { type NodeState, stageOf } from '../state.ts';
import { announce } from './addresses.ts';
import { endBackOff, isBackingOff } from './back-off.ts';
import { knowsOtherNames } from './claims.ts';
import { settleFound } from './found.ts';
import type { GroupState } from './group-state.ts';
import { sendToGroup } from './groups.ts';
import { isGiving } from './handover-phase.ts';
import { isMoving, isPeerMoving, settleMigration } from './migration.ts';
import { lookAgain } from './monitor.ts';
import { reprobeFoundByPeer } from './reprobe.ts';
import { settleRole, stopRoleFirst } from './roles.ts';
import { claimAtPeer, hasReadClaim } from './split.ts';
import { endWhatRestsOnIt, waitingToStop } from './stop-turns.ts';

/** Called in every round of the rules. */
export function settleGroups(state: NodeState, manager: Manager): void {
  endWhatRestsOnIt(state);
  const waiting = waitingToStop(state);
  const isPeerSending = isPeerMoving(state);
  for (const group of state.groups) {
    reprobeFoundByPeer(state, group);
    const { ownership } = group;
    const mayStop = !waiting.has(group.key);
    if (ownership === 'unknown' && group.found !== undefined) settleFound(state, group, mayStop);
    else if (
      ownership === 'unknown' &&
      state.hostReady &&
      group.inFlight === undefined &&
      mayStop &&
      !isBackingOff(state, group, 'stop')
    ) {
      stopRoleFirst(state, group, stageOf(state) === 'leaving' || isGiving(state, group) ? 'offered' : 'stopped');
    }
    if (group.marked && ownership === 'running') settleMark(state, group);
    settleRole(state, group);
    if (isPeerSending || isMoving(group)) settleMigration(state, group);
    manager.settleGroup(state, group);
  }
}

/** Both nodes agree again that only we hold it, and the peer has read that we do: it is ours like any other from now on. */
function settleMark(state: NodeState, group: GroupState): void {
  const { peer } = state;
  if (peer.presence !== 'up' || !peer.fresh || peer.deafSinceUs !== undefined) return;
  if (!hasReadClaim(state, group)) return;
  if (!knowsOtherNames(state)) return;
  if (group.isShared || !isHeld(claimAtPeer(state, group)?.ownership ?? 'stopped')) group.marked = false;
}

/** The peer is heard again. What was taken on silence is not announced: the other side may be its rightful keeper. */
export function announceAnew(state: NodeState): void {
  announce(
    state,
    state.groups.filter((group) => !group.marked),
  );
}

/** It has left or fallen silent. A node that failed to start a group tries once more when it is the only one left. */
export function peerGone(state: NodeState): void {
  const withRole = new Set(state.groups.map(({ configuration }) => configuration.roleOf));
  for (const group of state.groups) {
    // The monitor of a database says whether it may take the place of the lost one: nobody waits for its next turn.
    if (withRole.has(group.configuration.key)) lookAgain(state, group, 0);
    group.disputedSinceUs = undefined;
    endBackOff(state, group, 'start');
    if (group.ownership === 'startFailed') sendToGroup(state, group, { type: 'cleanup' });
  }
}
