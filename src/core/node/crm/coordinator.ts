/**
 * Chooses the coordinator (Pacemaker's DC): the node whose planner decides what runs where. Safety does not depend on
 * the choice, so there is no election: both nodes derive the same answer from the two reports. A node that can
 * coordinate wins over one that cannot, and a joining node accepts the peer's choice. If the two name different
 * coordinators, the lower node name wins.
 *
 * The coordinator is made the owner of every group. Only the owner may start a group unasked; the other node needs an
 * offer.
 *
 * Terms:
 * - The planner is the process that stores the CIB and runs the scheduler.
 * - A report holds the group states that a node sends in every keepalive.
 * - An offer is a reported state that lets the peer start the group.
 * - In crm mode, a group is one resource or Promoted role.
 * - A question is the cluster state that the daemon sends to its planner, which answers with a plan.
 */

import { compareText, type NodeName } from '../../base/types.ts';
import { actionableSymptom } from '../../health/report.ts';
import { changeOwner } from '../groups/group-state.ts';
import type { CrmReport } from '../ownership/report-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import type { CrmState } from './crm-state.ts';
import { forgetCalls } from './notifications.ts';

/**
 * After this many unanswered questions in a row, a node leaves the role to its peer. A single crash of the planner is
 * tolerated.
 */
const unansweredMax = 3;

export function canCoordinate(state: NodeState): boolean {
  // The planner of a sick host may hang.
  const isSick = actionableSymptom(state.attributes.hidden, state.attributes.peerHidden) !== undefined;
  if (isSick && peerCrmReport(state)?.canCoordinate === true) return false;
  const hasPlanner = state.crm !== undefined && state.crm.unanswered < unansweredMax;
  return state.options.crm !== undefined && hasPlanner && stageOf(state) === 'member';
}

/** Returns the peer's crm report, if the peer is up and the report was written for the current run of this daemon. */
export function peerCrmReport({ peer }: NodeState): CrmReport | undefined {
  return peer.presence === 'up' && peer.fresh ? peer.report?.crm : undefined;
}

/**
 * Chooses the coordinator and makes it the owner of every group. If the choice has changed, all planning state is
 * dropped. After each event the daemon applies its rules, including this one, in rounds until nothing changes.
 */
export function settleCoordinator(state: NodeState, crm: CrmState): void {
  // The peer cannot coordinate any more either, so this node's planner gets another chance.
  if (crm.coordinator === state.options.peer && peerCrmReport(state)?.canCoordinate === false) crm.unanswered = 0;
  const coordinator = chooseCoordinator(state, crm);
  // This is repeated in every round, because a new configuration resets the owners.
  for (const group of state.groups) changeOwner(group, coordinator);
  if (coordinator === crm.coordinator) return;
  // The plans of the former coordinator are void, and so are their fencing demands, suspended monitors and
  // notifications. `settledBasis` is the last answered question, and emptying it makes the new coordinator ask again.
  crm.coordinator = coordinator;
  crm.plan = undefined;
  crm.pendingQuestion = undefined;
  crm.settledBasis = '';
  crm.fence = [];
  crm.suspendedMonitors = [];
  crm.abortedPlan = undefined;
  crm.plansToNotify = undefined;
  // A call is one `notify` action on a clone instance. This drops their IDs, which belong to the old plan; calls that
  // are still running stay tracked.
  forgetCalls(crm);
}

function chooseCoordinator(state: NodeState, crm: CrmState): NodeName {
  const { self, peer } = state.options;
  const peerReport = peerCrmReport(state);
  // A peer that is up but has no current report may be coordinating, so nothing changes yet. A node alone coordinates.
  if (peerReport === undefined) return state.peer.presence === 'up' ? (crm.coordinator ?? peer) : self;
  const canCoordinateHere = canCoordinate(state);
  if (canCoordinateHere !== peerReport.canCoordinate) return canCoordinateHere ? self : peer;
  if (crm.coordinator === undefined || crm.coordinator === peerReport.coordinator) return peerReport.coordinator;
  return compareText(self, peer) < 0 ? self : peer;
}
