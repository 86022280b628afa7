/** Collects the facts that the ownership gate needs about a group's relations to other groups and to the network. */

import { factsFor } from '../ownership/facts.ts';
import type { KeepFacts, StartFacts } from '../ownership/gate.ts';
import { isCutOff, wasRecentlyCutOff } from '../ping/carrier-view.ts';
import { isHeartbeat3Peer, type NodeState } from '../state.ts';
import { isBackingOff } from './back-off.ts';
import { exclusiveRolesOf } from './exclusive-roles.ts';
import { type GroupState, isListSettled } from './group-state.ts';
import { isGivingAway } from './handover-phase.ts';
import { breaksLeaseTerms } from './lease-terms.ts';
import { isAgentNameInUse } from './renaming/identity.ts';
import { createListContext, reservationsOf } from './reservations.ts';
import { hasItsInstance } from './roles.ts';
import { awaitsPeerRecords, startableResources } from './withheld.ts';

export function keepFactsFor(state: NodeState, group: GroupState): KeepFacts {
  return {
    group: factsFor(state, group, isPromised(state, group)),
    heldAtVersion: group.heldAtVersion,
    isCutOff: isPeerProvenOff(state) ? isCutOff(state) : wasRecentlyCutOff(state),
    breaksLeaseTerms: breaksLeaseTerms(state, group),
    exclusiveRoles: exclusiveRolesOf(state, group).map((role) => factsFor(state, role)),
  };
}

/** The wait after the carrier's return only gives a live peer the time to be heard, so a proof ends it. */
const isPeerProvenOff = ({ fencing: { proof } }: NodeState): boolean => proof !== undefined && proof.action !== 'none';

export function startFactsFor(state: NodeState, group: GroupState): StartFacts {
  return {
    awaitsResources: awaitsResources(state, group),
    lacksInstance: !hasItsInstance(state, group),
    isBackingOff: isBackingOff(state, group, 'start'),
    isWithheld: awaitsPeerRecords(state, group) || startableResources(state, group).length === 0,
    ...keepFactsFor(state, group),
  };
}

/** A group that is being handed to a Heartbeat 3 peer must not restart here, because our `done` permits its start there. */
export const isPromised = (state: NodeState, group: GroupState): boolean =>
  isHeartbeat3Peer(state) && isGivingAway(state, group);

/** A removed group counts too, because its resources may now belong to another one. */
function awaitsResources(state: NodeState, group: GroupState): boolean {
  if (group.wanted === undefined || group.isPending || isAgentNameInUse(state, group)) return true;
  return !isListSettled(group) && reservationsOf(createListContext(state), group).length > 0;
}
