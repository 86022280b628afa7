/** What becomes of each group, whoever manages it: what may run unasked for is stopped, what was taken on silence is agreed about. */

import type { Manager } from '../manager.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { announceAddresses } from './addresses.ts';
import { endBackOff, isBackingOff } from './back-off.ts';
import { sendToGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isGivingAway } from './handover-phase.ts';
import { isInMigration, isPeerMigrating, settleMigration } from './migration.ts';
import { checkResourceNow } from './monitor.ts';
import { settleProbe } from './probe.ts';
import { reprobeFoundByPeer } from './reprobe.ts';
import { knowsPeerLists } from './reservations.ts';
import { settleRole, stopRoleFirst } from './roles.ts';
import { competingPeerStatement, peerHasAcknowledgedHold } from './split-brain.ts';
import { stopDependents, waitingToStop } from './stop-order.ts';

/** Called in every round of the rules. */
export function settleGroups(state: NodeState, manager: Manager): void {
  stopDependents(state);
  const waiting = waitingToStop(state);
  const isPeerSending = isPeerMigrating(state);
  for (const group of state.groups) {
    reprobeFoundByPeer(state, group);
    const { ownership } = group;
    const mayStop = !waiting.has(group.key);
    if (ownership === 'unknown' && group.probe !== undefined) settleProbe(state, group, mayStop);
    else if (
      ownership === 'unknown' &&
      state.hostReady &&
      group.inFlight === undefined &&
      mayStop &&
      !isBackingOff(state, group, 'stop')
    ) {
      stopRoleFirst(state, group, stageOf(state) === 'leaving' || isGivingAway(state, group) ? 'offered' : 'stopped');
    }
    if (group.takenUnfenced && ownership === 'running') settleTakenUnfenced(state, group);
    settleRole(state, group);
    if (isPeerSending || isInMigration(group)) settleMigration(state, group);
    manager.settleGroup(state, group);
  }
}

/** Both nodes agree again that only we hold it, and the peer has read that we do: it is ours like any other from now on. */
function settleTakenUnfenced(state: NodeState, group: GroupState): void {
  const { peer } = state;
  if (peer.presence !== 'up' || !peer.fresh || peer.notReceivingSinceUs !== undefined) return;
  if (!peerHasAcknowledgedHold(state, group)) return;
  if (!knowsPeerLists(state)) return;
  if (group.isShared || !isHeld(competingPeerStatement(state, group)?.ownership ?? 'stopped'))
    group.takenUnfenced = false;
}

/** The peer is heard again. What was taken on silence is not announced: the other side may be its rightful keeper. */
export function announceAfterReconnect(state: NodeState): void {
  announceAddresses(
    state,
    state.groups.filter((group) => !group.takenUnfenced),
  );
}

/** It has left or fallen silent. A node that failed to start a group tries once more when it is the only one left. */
export function handlePeerGone(state: NodeState): void {
  const withRole = new Set(state.groups.map(({ configuration }) => configuration.roleOf));
  for (const group of state.groups) {
    // The monitor of a database says whether it may take the place of the lost one: nobody waits for its next turn.
    if (withRole.has(group.configuration.key)) checkResourceNow(state, group, 0);
    group.disputedSinceUs = undefined;
    endBackOff(state, group, 'start');
    if (group.ownership === 'startFailed') sendToGroup(state, group, { type: 'cleanup' });
  }
}
