/**
 * A node that lives may have to be fenced: a stop has failed there, the configuration says `on-fail=fence`, or root has given it the
 * attribute `terminate`. Whoever coordinates strikes, or asks to be struck. The victim itself must say so, the failure in its report
 * (S6) or the attribute, and where the plan is against both the coordinator goes on (S5).
 */
import { fencingAttribute } from '../attributes/attributes-state.ts';
import { isDegradedResult } from '../crm-plan.ts';
import type { Report } from '../ownership/report-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { peerCrmReport } from './coordinator.ts';
import type { CrmState } from './crm-state.ts';

export function settleLivePeerFencing(state: NodeState, crm: CrmState): void {
  if (crm.fenceListGeneration !== state.peer.generation) resetForNewIncarnation(state, crm);
  // Whoever is lost is fenced for that. Once it is heard again a plan that knows that has to say why.
  if (state.peer.presence !== 'up') crm.fence = [];
  state.fencing.mustFencePeer = mustFenceLivePeer(state, crm);
}

/** What a plan wanted of an earlier life of the peer is not wanted of this one, not even where it says the same. */
function resetForNewIncarnation({ options, peer }: NodeState, crm: CrmState): void {
  crm.fenceListGeneration = peer.generation;
  crm.fence = crm.fence.filter((name) => name !== options.peer);
  crm.settledBasis = '';
}

function mustFenceLivePeer(state: NodeState, crm: CrmState): boolean {
  if (stageOf(state) !== 'member') return false;
  const { fencing, peer: peerState } = state;
  // It is off already, and counts as heard for another deadtime.
  const isFenced = (fencing.proof ?? fencing.unrecorded)?.peerGeneration === peerState.generation;
  if (fencing.mustFencePeer && isFenced && peerState.presence === 'up') return true;
  const peerReport = peerCrmReport(state);
  if (peerReport === undefined || state.options.crm?.requiresFencing !== true) return false;
  const { self, peer } = state.options;
  const isRequested =
    crm.coordinator === self
      ? crm.fence.includes(peer)
      : peerReport.coordinator === peer && peerReport.requestsFencing === true;
  if (isRequested && hasTerminateAttribute(state.attributes.peer)) return true;
  if (!reportsFailure(state.peer.report)) return false;
  return isRequested;
}

/** Root has ordered it by an attribute, and the node itself says that it has it. */
const hasTerminateAttribute = (attributes: ReadonlyMap<string, string>): boolean =>
  /^(?:true|yes|on|y|0*[1-9]\d*)$/i.test(attributes.get(fencingAttribute) ?? '');

/** Its own report names a stop that failed, or whatever else the configuration takes for a reason (`on-fail=fence`). */
export function reportsFailure(report: Report | undefined): boolean {
  if (report === undefined) return false;
  return (
    report.groups.some(({ ownership }) => ownership === 'stopFailed') ||
    report.crm?.failures.every(isDegradedResult) === false
  );
}

/** For the report: this node coordinates, and the other one is to fence it. */
export function requestsOwnFencing({ options, groups, attributes }: NodeState, crm: CrmState): boolean {
  const { self, peer } = options;
  if (crm.coordinator !== self || !crm.fence.includes(self) || crm.fence.includes(peer)) return false;
  return (
    crm.failures.length > 0 ||
    hasTerminateAttribute(attributes.own) ||
    groups.some(({ ownership }) => ownership === 'stopFailed')
  );
}
