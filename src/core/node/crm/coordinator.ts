/**
 * Who decides what runs where. It is no question of safety, so there is no election: both nodes come to the same answer from what
 * both say. Whoever joins goes by whom the other names; where both are fit and each names another, the lower name has it.
 */

import { compareText, type NodeName } from '../../base/types.ts';
import { changeOwner } from '../groups/group-state.ts';
import type { CrmReport } from '../ownership/report-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import type { CrmState } from './crm-state.ts';
import { forgetCalls } from './notifications.ts';

/** A planner dies now and then. One that always does leaves the decisions to the other node's. */
const unansweredMax = 3;

export function canCoordinate(state: NodeState): boolean {
  const hasPlanner = state.crm !== undefined && state.crm.unanswered < unansweredMax;
  return state.options.crm !== undefined && hasPlanner && stageOf(state) === 'member';
}

/** What the peer says of crm mode, if it is there and says it to this incarnation. */
export function peerCrmReport({ peer }: NodeState): CrmReport | undefined {
  return peer.presence === 'up' && peer.fresh ? peer.report?.crm : undefined;
}

export function settleCoordinator(state: NodeState, crm: CrmState): void {
  // The other one cannot decide any more either: this node's planner may work again, and nobody else would find out.
  if (crm.coordinator === state.options.peer && peerCrmReport(state)?.canCoordinate === false) crm.unanswered = 0;
  const coordinator = chooseCoordinator(state, crm);
  // A reload has made each node the owner again.
  for (const group of state.groups) changeOwner(group, coordinator);
  if (coordinator === crm.coordinator) return;
  crm.coordinator = coordinator;
  crm.plan = undefined;
  crm.pendingQuestion = undefined;
  crm.settledBasis = '';
  crm.fence = [];
  crm.suspendedMonitors = [];
  crm.abortedPlan = undefined;
  crm.plansToNotify = undefined;
  forgetCalls(crm);
}

function chooseCoordinator(state: NodeState, crm: CrmState): NodeName {
  const { self, peer } = state.options;
  const peerReport = peerCrmReport(state);
  if (peerReport === undefined) return state.peer.presence === 'up' ? (crm.coordinator ?? peer) : self;
  const canCoordinateHere = canCoordinate(state);
  if (canCoordinateHere !== peerReport.canCoordinate) return canCoordinateHere ? self : peer;
  if (crm.coordinator === undefined || crm.coordinator === peerReport.coordinator) return peerReport.coordinator;
  return compareText(self, peer) < 0 ? self : peer;
}
