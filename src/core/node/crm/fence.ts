/**
 * A node that lives may have to be fenced: a stop has failed there, the configuration says `on-fail=fence`, or root has given it the
 * attribute `terminate`. Whoever coordinates strikes, or asks to be struck. The victim itself must say so, the failure in its report
 * (S6) or the attribute, and where the plan is against both the coordinator goes on (S5).
 */
import { fencingAttribute } from '../attributes-state.ts';
import { isComplaint } from '../crm-plan.ts';
import type { Report } from '../holdings/report-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { peerWord } from './coordinator.ts';
import type { CrmState } from './crm-state.ts';

export function settleLivingPeer(state: NodeState, crm: CrmState): void {
  if (crm.judgedLife !== state.peer.generation) judgeAnew(state, crm);
  // Whoever is lost is fenced for that. Once it is heard again a plan that knows that has to say why.
  if (state.peer.presence !== 'up') crm.fence = [];
  state.fencing.isPeerToEnd = isPeerToEnd(state, crm);
}

/** What a plan wanted of an earlier life of the peer is not wanted of this one, not even where it says the same. */
function judgeAnew({ options, peer }: NodeState, crm: CrmState): void {
  crm.judgedLife = peer.generation;
  crm.fence = crm.fence.filter((name) => name !== options.peer);
  crm.settledBasis = '';
}

function isPeerToEnd(state: NodeState, crm: CrmState): boolean {
  if (stageOf(state) !== 'member') return false;
  const { fencing, peer: heard } = state;
  // It is off already, and counts as heard for another deadtime.
  const isOver = (fencing.proof ?? fencing.unrecorded)?.peerGeneration === heard.generation;
  if (fencing.isPeerToEnd && isOver && heard.presence === 'up') return true;
  const word = peerWord(state);
  if (word === undefined || state.options.crm?.requiresFencing !== true) return false;
  const { self, peer } = state.options;
  const isAsked =
    crm.coordinator === self ? crm.fence.includes(peer) : word.coordinator === peer && word.wantsToEnd === true;
  if (isAsked && isMarked(state.attributes.peer)) return true;
  if (!saysThatItFailed(state.peer.report)) return false;
  return isAsked;
}

/** Root has ordered it by an attribute, and the node itself says that it has it. */
const isMarked = (attributes: ReadonlyMap<string, string>): boolean =>
  /^(?:true|yes|on|y|0*[1-9]\d*)$/i.test(attributes.get(fencingAttribute) ?? '');

/** Its own report names a stop that failed, or whatever else the configuration takes for a reason (`on-fail=fence`). */
export function saysThatItFailed(report: Report | undefined): boolean {
  if (report === undefined) return false;
  return (
    report.groups.some(({ ownership }) => ownership === 'stopFailed') ||
    report.crm?.failures.every(isComplaint) === false
  );
}

/** For the report: this node coordinates, and the other one is to fence it. */
export function wantsToEnd({ options, groups, attributes }: NodeState, crm: CrmState): boolean {
  const { self, peer } = options;
  if (crm.coordinator !== self || !crm.fence.includes(self) || crm.fence.includes(peer)) return false;
  return (
    crm.failures.length > 0 || isMarked(attributes.own) || groups.some(({ ownership }) => ownership === 'stopFailed')
  );
}
