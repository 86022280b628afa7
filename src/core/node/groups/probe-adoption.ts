/**
 * Adopts the resources that a probe (probe.ts) has found running well. Their agents get no `start` and no `promote`:
 * some agents, such as pgsql with replication, fail a start of a running service, and the recovery would then stop it.
 */

import { crmResource } from '../../config/crm-configuration.ts';
import { clusterAddressType } from '../../config/resources/cluster-address.ts';
import type { Operation } from '../agents.ts';
import { isMissing } from '../ping/carrier-view.ts';
import type { NodeState } from '../state.ts';
import { operationFor, sendToGroup } from './group-driver.ts';
import type { GroupState, Probe } from './group-state.ts';
import { isAddress } from './is-address.ts';
import { confirmedIndexes, isProbedAsUnmanaged } from './probe-state.ts';

/**
 * Called once the gate has permitted keeping the group, and before the probe ends. Returns the event for `startGroup`:
 * `adopt` if the whole group runs, and `start` if the rest of it has to be started.
 */
export function adoptRunning(state: NodeState, group: GroupState, probe: Probe): 'adopt' | 'start' {
  const isTakenAsFound = isProbedAsUnmanaged(state, group);
  const indexes = isTakenAsFound ? probe.running : healthyIndexes(state, group, probe);
  const operations = indexes.map(
    (at): Operation => ({
      ...operationFor(state, group, at, 'start'),
      isAdopted: true,
      ...(confirmedIndexes(probe).includes(at) ? { isConfirmed: true } : {}),
    }),
  );
  // The guardian and the lease cover what is in the agent host's inventory.
  if (operations.length > 0) state.effects.push({ type: 'keep', operations });
  const isWatchedAddress = crmResource(state.options.crm, group.key)?.watchedAddress !== undefined;
  for (const { index, resource } of operations) {
    const watch = group.monitor.watches[index];
    if (watch !== undefined) watch.proven = true;
    // The neighbours may have learned the hardware address of a second copy.
    if (isAddress(resource) || isWatchedAddress)
      state.effects.push({ type: 'operation', operation: operationFor(state, group, index, 'announce') });
  }
  if (isTakenAsFound || indexes.length === group.configuration.resources.length) {
    group.startedUs = state.nowUs;
    return 'adopt';
  }
  sendToGroup(state, group, { type: 'adoptPart', indexes });
  return 'start';
}

function healthyIndexes(state: NodeState, group: GroupState, probe: Probe): readonly number[] {
  return confirmedIndexes(probe).filter(
    (index) =>
      // The probe of a cluster address sees the address, but not the filter rules that divide its clients.
      group.configuration.resources[index]?.type.endsWith(clusterAddressType) !== true &&
      // An address may have reached the end of its lifetime while the decision was open.
      !isMissing(state, group, index),
  );
}
