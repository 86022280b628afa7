/**
 * The rules that apply to every group in both modes, which the node machine runs in each round of a step (step.ts). A
 * group that may run without permission is stopped, probes and migrations advance, and the flag of an unfenced takeover
 * is cleared once the peer agrees. The file also handles the peer's disappearance and return.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - The node machine is the daemon's pure state machine, which takes events and returns effects.
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - A manager holds the rules of one mode, haresources or crm.
 * - A report holds the group states that a node sends in every keepalive; the peer's is `fresh` if it was written for
 *   the current run of this daemon.
 * - A node holds a group that runs or may run there.
 * - `takenUnfenced` marks a group that a node took over from a silent peer without fencing it.
 * - A group with `isShared` is a clone instance, which may run on both nodes at once.
 * - The Promoted role of a clone instance is a group of its own, whose `roleOf` names the instance.
 * - `hostReady` means that the agent host, the separate process that runs resource agents, is connected.
 * - A handover (`isGivingAway`) is a negotiated move to the peer. A group that is stopped for a handover, or because
 *   this node leaves, ends as `offered`, which lets the peer start it.
 */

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
import { settleSecondCopy } from './second-copy.ts';
import { competingPeerStatement, peerHasAcknowledgedHold } from './split-brain.ts';
import { stopDependents, waitingToStop } from './stop-order.ts';

/** Applies the shared rules, and then the manager's rule, to each group. */
export function settleGroups(state: NodeState, manager: Manager): void {
  for (const group of state.groups) settleSecondCopy(state, group);
  stopDependents(state);
  // These groups have to wait until their dependents have stopped.
  const waiting = waitingToStop(state);
  // A probe can mark further groups for stopping, which `waiting` does not include.
  let hasSettledProbe = false;
  const mayStop = ({ key }: GroupState): boolean =>
    !waiting.has(key) && !(hasSettledProbe && waitingToStop(state).has(key));
  // Whether the peer's report shows a live migration, which this node may have to take part in.
  const isPeerSending = isPeerMigrating(state);
  for (const group of state.groups) {
    // An unmanaged resource that the peer has found running may have been moved there manually, so it is probed again.
    reprobeFoundByPeer(state, group);
    const { ownership } = group;
    // `unknown` means that the group may run. Unless a probe is deciding on it, it is stopped. `isBackingOff` delays
    // the repetition of a failed stop, and `stopRoleFirst` demotes before it stops.
    if (ownership === 'unknown' && group.probe !== undefined) {
      settleProbe(state, group, mayStop);
      hasSettledProbe = true;
    } else if (
      ownership === 'unknown' &&
      state.hostReady &&
      group.inFlight === undefined &&
      mayStop(group) &&
      !isBackingOff(state, group, 'stop')
    ) {
      stopRoleFirst(state, group, stageOf(state) === 'leaving' || isGivingAway(state, group) ? 'offered' : 'stopped');
    }
    if (group.takenUnfenced && ownership === 'running') settleTakenUnfenced(state, group);
    // Retries a failed demotion once the role's instance has stopped.
    settleRole(state, group);
    if (isPeerSending || isInMigration(group)) settleMigration(state, group);
    manager.settleGroup(state, group);
  }
}

/** Clears `takenUnfenced` once the peer has acknowledged that we hold the group, and does not hold it itself. */
function settleTakenUnfenced(state: NodeState, group: GroupState): void {
  const { peer } = state;
  // `notReceivingSinceUs` is set while the peer reports that it does not receive our packets.
  if (peer.presence !== 'up' || !peer.fresh || peer.notReceivingSinceUs !== undefined) return;
  if (!peerHasAcknowledgedHold(state, group)) return;
  // Until the peer's resource lists are known, it might hold the same resource under another name.
  if (!knowsPeerLists(state)) return;
  // The competing statement is what the peer reports about this group, a role that excludes it, or the same resource
  // under another name.
  if (group.isShared || !isHeld(competingPeerStatement(state, group)?.ownership ?? 'stopped'))
    group.takenUnfenced = false;
}

/**
 * Announces our addresses when the peer is received again. Groups taken over without fencing are skipped, because the
 * peer may be the one that keeps them.
 */
export function announceAfterReconnect(state: NodeState): void {
  announceAddresses(
    state,
    state.groups.filter((group) => !group.takenUnfenced),
  );
}

/**
 * Called when the peer has left or fallen silent. A node that failed to start a group tries once more, now that it is
 * the only one left: the event `cleanup` makes the group startable again. Any split brain in progress
 * (`disputedSinceUs`) is over too.
 */
export function handlePeerGone(state: NodeState): void {
  const withRole = new Set(state.groups.map(({ configuration }) => configuration.roleOf));
  for (const group of state.groups) {
    // The monitor of a promotable instance sets its promotion score, so it runs at once instead of at its next
    // interval. It is suspended until the manager has decided whether it would delay a takeover.
    if (withRole.has(group.configuration.key)) {
      checkResourceNow(state, group, 0);
      group.isMonitorSuspended = true;
    }
    group.disputedSinceUs = undefined;
    // The delay after failed starts ends too, so that the new attempt is made at once.
    endBackOff(state, group, 'start');
    if (group.ownership === 'startFailed') sendToGroup(state, group, { type: 'cleanup' });
  }
}
