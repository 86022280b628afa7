/**
 * Finds a second copy of a service that a reload has added to a line of haresources while the peer runs that line.
 * Installing a package often starts its service on both nodes.
 *
 * A probe makes the group count as held, which would fail a start that the peer is making. So each service is first
 * asked for its status, and only one that may run causes a probe (probe.ts), which then stops it.
 */

import type { GroupConfiguration } from '../../config/configuration.ts';
import type { OperationResult } from '../agents.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { operationFor } from './group-driver.ts';
import { type GroupState, isListSettled } from './group-state.ts';
import { isAddress } from './is-address.ts';
import { startProbe } from './probe.ts';
import { resourceId } from './resource-lists.ts';

/** Notes the services that are new since `former`. The status of one that two lines share could report on the other. */
export function noteAddedServices(state: NodeState, former: readonly GroupConfiguration[]): void {
  const known = new Set(former.flatMap(({ resources }) => resources.map(resourceId)));
  const configured = state.options.groups.flatMap(({ resources }) => resources.map(resourceId));
  const isInOneLine = (id: string): boolean => configured.indexOf(id) === configured.lastIndexOf(id);
  for (const group of state.groups) {
    const services = (group.wanted?.resources ?? []).filter((resource) => !isAddress(resource)).map(resourceId);
    const ids = services
      .filter((id) => !known.has(id) || group.addedServices?.ids.includes(id) === true)
      .filter(isInOneLine);
    group.addedServices = ids.length === 0 ? undefined : { phase: 'due', ids };
  }
}

export function settleAddedServices(state: NodeState, group: GroupState): void {
  const added = group.addedServices;
  if (added === undefined || !isListSettled(group)) return;
  const index = group.configuration.resources.findIndex((resource) => added.ids.includes(resourceId(resource)));
  // The start or the probe of a held group deals with all of its resources.
  if (index < 0 || isHeld(group.ownership)) {
    group.addedServices = undefined;
    return;
  }
  if (added.phase === 'asked' || !isQuietStandby(state, group)) return;
  if (added.phase === 'found') {
    group.addedServices = undefined;
    return startProbe(state, group, []);
  }
  const operation = operationFor(state, group, index, 'status');
  group.addedServices = { phase: 'asked', ids: added.ids, operation: operation.id };
  state.effects.push({ type: 'operation', operation });
}

/** Returns whether the peer runs the group, and neither node is in the middle of a change. */
function isQuietStandby(state: NodeState, group: GroupState): boolean {
  if (group.ownership !== 'stopped' || stageOf(state) !== 'member' || !state.hostReady) return false;
  const atPeer = state.peer.presence === 'up' ? peerStatementOf(state, group) : undefined;
  if (atPeer?.ownership !== 'running' || atPeer.resources?.some(({ reserved }) => reserved) === true) return false;
  // A line that is still changing here may run the same service with other arguments.
  return state.groups.every((other) => !isHeld(other.ownership) || isListSettled(other));
}

/** Applies the status of an added service. Returns false if the operation was something else. */
export function handleAddedServiceResult(state: NodeState, { id, outcome }: OperationResult): boolean {
  for (const group of state.groups) {
    const added = group.addedServices;
    if (added?.phase !== 'asked' || added.operation !== id) continue;
    const { ids } = added;
    // The result is lost if the agent host dies. The probe then asks the next one.
    const mayRun = outcome === 'running' || outcome === 'unknown';
    group.addedServices = mayRun ? { phase: 'found', ids } : { phase: 'due', ids: ids.slice(1) };
    return true;
  }
  return false;
}
