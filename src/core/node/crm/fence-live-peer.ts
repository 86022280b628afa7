/**
 * Decides whether a peer that is still in contact has to be fenced in crm mode: because a stop failed there, an
 * operation has `on-fail=fence`, or root has set its node attribute `terminate`. The coordinator either fences the
 * peer, or asks the peer to fence it. This file only sets `state.fencing.mustFencePeer`, on which the fencing workflow
 * acts. `crm.fence` lists the nodes that the last plan wants fenced.
 *
 * By S6 (no needless fencing), the target itself must report the failure or the attribute. By S5 (one survivor), the
 * coordinator survives if a plan names both nodes.
 *
 * The coordinator is the node that runs the scheduler's plan (Pacemaker's DC). A report holds the group states that a
 * node sends in every keepalive. An incarnation is one run of a daemon, and its generation is the increasing number of
 * that run.
 */
import { fencingAttribute } from '../attributes/attributes-state.ts';
import { isDegradedResult } from '../crm-plan.ts';
import type { Report } from '../ownership/report-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { peerCrmReport } from './coordinator.ts';
import type { CrmState } from './crm-state.ts';
import { isSetCount } from './set-failures.ts';

/** Recomputes `mustFencePeer`. The crm manager calls this on both nodes whenever it applies its rules. */
export function settleLivePeerFencing(state: NodeState, crm: CrmState): void {
  if (crm.fenceListGeneration !== state.peer.generation) resetForNewIncarnation(state, crm);
  // A lost peer is fenced because it is lost. If it returns, only a new plan can demand its fencing.
  if (state.peer.presence !== 'up') crm.fence = [];
  state.fencing.mustFencePeer = mustFenceLivePeer(state, crm);
}

/**
 * A plan's demand to fence an earlier incarnation of the peer does not apply to a new one, even if that reports the
 * same.
 */
function resetForNewIncarnation({ options, peer }: NodeState, crm: CrmState): void {
  crm.fenceListGeneration = peer.generation;
  crm.fence = crm.fence.filter((name) => name !== options.peer);
  // Forgetting the last answered question makes the coordinator ask for a new plan.
  crm.settledBasis = '';
}

function mustFenceLivePeer(state: NodeState, crm: CrmState): boolean {
  // A node that is still joining, or is already leaving, does not fence a live peer.
  if (stageOf(state) !== 'member') return false;
  const { fencing, peer: peerState } = state;
  // This incarnation is confirmed to be off (`proof`, or `unrecorded` until that is on disk), but it counts as up until
  // it is declared silent. The demand stays in force meanwhile.
  const isFenced = (fencing.proof ?? fencing.unrecorded)?.peerGeneration === peerState.generation;
  if (fencing.mustFencePeer && isFenced && peerState.presence === 'up') return true;
  // This is `undefined` unless the peer is up and wrote its report for the current incarnation of this node.
  const peerReport = peerCrmReport(state);
  // `requiresFencing` is false with `stonith-enabled=false`.
  if (peerReport === undefined || state.options.crm?.requiresFencing !== true) return false;
  const { self, peer } = state.options;
  // The demand comes from our own plan, or else from a coordinating peer that asks to be fenced.
  const isRequested =
    crm.coordinator === self
      ? crm.fence.includes(peer)
      : peerReport.coordinator === peer && peerReport.requestsFencing === true;
  if (isRequested && hasTerminateAttribute(state.attributes.peer)) return true;
  if (!reportsFailure(state.peer.report)) return false;
  return isRequested;
}

/** Returns whether these node attributes, which the node itself reports, contain root's order to fence it. */
const hasTerminateAttribute = (attributes: ReadonlyMap<string, string>): boolean =>
  /^(?:true|yes|on|y|0*[1-9]\d*)$/i.test(attributes.get(fencingAttribute) ?? '');

/**
 * Returns whether a report shows a failed stop, or any other failure that `on-fail=fence` could apply to. A resource
 * that is only degraded does not count, nor does a fail count that somebody has set.
 */
export function reportsFailure(report: Report | undefined): boolean {
  if (report === undefined) return false;
  return (
    report.groups.some(({ ownership }) => ownership === 'stopFailed') ||
    report.crm?.failures.some((failure) => !isDegradedResult(failure) && !isSetCount(failure)) === true
  );
}

/** Returns whether this node coordinates and asks the peer, in its report, to fence it. */
export function requestsOwnFencing({ options, groups, attributes }: NodeState, crm: CrmState): boolean {
  const { self, peer } = options;
  if (crm.coordinator !== self || !crm.fence.includes(self) || crm.fence.includes(peer)) return false;
  return (
    crm.failures.some((failure) => !isSetCount(failure)) ||
    hasTerminateAttribute(attributes.own) ||
    groups.some(({ ownership }) => ownership === 'stopFailed')
  );
}
