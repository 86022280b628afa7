/**
 * The resource manager of haresources mode, which step.ts calls through the `Manager` interface. Each line of
 * haresources is a group with a preferred owner. A node starts a stopped group whenever the ownership gate has evidence
 * for it, and running groups move only by a handover (handover.ts). There is no scheduler.
 *
 * Terms:
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - A report holds the group states that a node sends in every keepalive.
 * - An offer is a reported state that lets the peer start the group.
 * - `settle` and `settleGroup` run in rounds after each event, until nothing changes. The empty members matter only in
 *   crm mode.
 */

import { settleAddedServices } from '../groups/added-services.ts';
import { sendToGroup, startGroup, stopGroup } from '../groups/group-driver.ts';
import { type GroupState, isListSettled } from '../groups/group-state.ts';
import { isHandingOver, isInHandover } from '../groups/handover-phase.ts';
import { probeIfNew } from '../groups/probe.ts';
import { settleRefusedAddress } from '../groups/refused-address.ts';
import { isPromised, startFactsFor } from '../groups/start-facts.ts';
import type { Manager } from '../manager.ts';
import { factsFor, peerStatementOf } from '../ownership/facts.ts';
import { evidenceFor, permitStart } from '../ownership/gate.ts';
import { isOffered } from '../ownership/ownership-state.ts';
import { isStepFull } from '../pace.ts';
import { isInStandby, isPeerInStandby } from '../standby-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import { settleCarrier } from './carrier.ts';
import { holdAfterBoot, settleChecks } from './checks.ts';
import { noteFetched } from './failback.ts';
import { recordFailback } from './failback-due.ts';
import { askStandby, settleFailback, settleHandover } from './handover.ts';
import { settleFailedClass } from './heartbeat3/failure.ts';
import { settleLegacyFailback } from './heartbeat3/legacy-failback.ts';
import { settleOrphanedClass } from './heartbeat3/orphaned-class.ts';
import { settleIpfail } from './ipfail.ts';
import { settleFailedGroup } from './retry-failed.ts';
import { settlePartialGroup } from './retry-part.ts';
import { endStandbyForAbandonedGroup, needsStandingOffer, settleInStandby } from './standby.ts';
import { askTakeover, settleTakeoverRequest } from './takeover.ts';
import { haresourcesTraits } from './traits.ts';

export const haresources: Manager = {
  // The flags and small functions by which shared code follows the differences between the two modes.
  ...haresourcesTraits,
  settle(state) {
    settleHandover(state);
    // The end of the peer's standby counts as its return.
    if (isPeerInStandby(state)) state.peer.failbackDue = true;
    settleFailback(state);
    // For a Heartbeat 3 peer: hands over the groups of one owner after a failed start.
    settleFailedClass(state);
    // For a Heartbeat 3 peer with `auto_failback legacy`: requests and releases single groups with `ip-request`.
    settleLegacyFailback(state);
    settleIpfail(state);
    // Hands over a group whose network device has lost its link signal.
    settleCarrier(state);
    settleChecks(state);
    // For a Heartbeat 3 peer: asks for its groups if they run nowhere.
    settleOrphanedClass(state);
    // Repeats or answers a pending `hb_takeover`.
    settleTakeoverRequest(state);
  },
  settleGroup(state, group) {
    settlePartialGroup(state, group);
    settleFailedGroup(state, group);
    if (group.ownership === 'offered' && !needsStandingOffer(state, group)) settleOffer(state, group);
    if (group.isNew === true && isReadyToProbe(state, group)) probeIfNew(state, group);
    settleAddedServices(state, group);
    settleRefusedAddress(state, group);
    endStandbyForAbandonedGroup(state);
    if (isInStandby(state)) return settleInStandby(state, group);
    if (group.ownership !== 'stopped') return;
    const permit = permitStart(startFactsFor(state, group));
    if ((permit.ok || permit.problem.code === 'start-refused-withheld') && needsStandingOffer(state, group))
      return sendToGroup(state, group, { type: 'offer' });
    if (!permit.ok || holdAfterBoot(state, group) === 'wait') return;
    // The peer may have given the group up without a handshake (`rescue`).
    if (isHandingOver(state) && !isInHandover(state, group.key)) noteFetched(state, [group.key]);
    // A step, the handling of one event, does a bounded amount of work. Further starts follow in the next.
    if (mustStartNow(state, group) || !isStepFull(state)) startGroup(state, group, 'start', permit.value);
  },
  decisionSummary: (state) => String(isHandingOver(state)),
  operationFinished: () => {},
  message: () => {},
  plannerEvent: () => {},
  reconfigured: () => {},
  persist: recordFailback,
  probed: () => undefined,
  // With false, the shared rules restart a failed resource in place (groups/monitor.ts).
  handleMonitorFailure: () => false,
  seenRunning: () => {},
  // A status check that times out proves nothing, and causes no restart.
  isTimeoutFailure: false,
  /** Offers each group to the peer as soon as it has stopped, so that its outage is only its own stop and start. */
  leave(state) {
    for (const group of state.groups) {
      const { ownership } = group;
      if ((ownership === 'running' || ownership === 'starting') && !isStepFull(state))
        stopGroup(state, group, 'offered');
      // A group that is already stopped is offered too, so that the peer may start it although it is not the owner.
      if (ownership === 'stopped') sendToGroup(state, group, { type: 'offer' });
    }
  },
  move(state, { verb, scope, groups }, requestId) {
    if (verb === 'standby') askStandby(state, scope, 'standby', requestId, groups);
    else askTakeover(state, scope, requestId, groups);
  },
  clearFailures: () => {},
  crmReport: () => undefined,
};

/** An added line is probed once the peer has it too. Before that, a service that is found running could not be kept. */
function isReadyToProbe(state: NodeState, group: GroupState): boolean {
  if (!isListSettled(group) || stageOf(state) !== 'member' || !state.hostReady) return false;
  if (state.peer.presence !== 'up') return evidenceFor(factsFor(state, group)).ok;
  return state.peer.fresh && peerStatementOf(state, group) !== undefined;
}

/**
 * Returns whether the start cannot wait for the next step, because its permission may be gone by then. The peer
 * withdraws an offer once this node has acknowledged it. An administrator's confirmation that the group has stopped
 * there (`confirmedStoppedBy`) ends with the peer's next report. For Heartbeat 3, all groups of one owner must start
 * together.
 */
function mustStartNow(state: NodeState, group: GroupState): boolean {
  if (isHeartbeat3Peer(state) || group.confirmedStoppedBy !== undefined) return true;
  return state.peer.presence === 'up' && isOffered(peerStatementOf(state, group)?.ownership ?? 'stopped');
}

/**
 * Withdraws an offer once the peer has acknowledged it. By then the peer has either started the group or declined it.
 */
function settleOffer(state: NodeState, group: GroupState): void {
  if (stageOf(state) === 'leaving' || isPromised(state, group)) return;
  const { peer } = state;
  // `ack` is the newest version of our report that the peer has read, and `offeredAtVersion` the first that had the
  // offer. `fresh` means that the peer's report is current.
  const read = peer.presence !== 'up' || (peer.fresh && (peer.report?.ack ?? 0) >= group.offeredAtVersion);
  if (read) sendToGroup(state, group, { type: 'withdraw' });
}
