/**
 * Tells trouble of the network from a failure of a resource, in both modes. An address or route that has vanished is
 * marked as lost, and restore.ts adds it again. No failure is counted, neither for it nor for what depends on it.
 */
import { derived } from '../../base/derived.ts';
import { type Microseconds, usPerSecond } from '../../base/types.ts';
import { heldStoppingBefore } from '../../config/resources/stop-order.ts';
import { type NetworkResource, networkResourceOf } from '../../network/network-resource.ts';
import type { DeviceReadiness, ResourceCondition } from '../../network/reachability.ts';
import { isAddressResource } from '../../network/view.ts';
import { knownStopOrder } from '../known-stop-order.ts';
import { isMissing, reachabilityFor } from '../ping/carrier-view.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';
import type { Watch } from './monitor-state.ts';

/** The delay before a check is repeated that told nothing about an absent resource. */
const unclearAgainUs: Microseconds = usPerSecond;

const byResource = derived(
  (conditions: readonly ResourceCondition[]) => new Map(conditions.map((one) => [`${one.key} ${one.resource}`, one])),
);

function conditionOf(state: NodeState, group: GroupState, index: number): ResourceCondition | undefined {
  const conditions = state.carrier.reachability?.resources;
  return conditions && byResource(conditions).get(`${group.key} ${group.configuration.resources[index]?.written}`);
}

export function networkKindOf(state: NodeState, group: GroupState, index: number): NetworkResource['kind'] | undefined {
  const resource = group.configuration.resources[index];
  return resource && networkResourceOf(resource, state.options.crm)?.kind;
}

/** Returns whether the kernel's last report lacks the address or route. */
export function isAbsent(state: NodeState, group: GroupState, index: number): boolean {
  const resource = group.configuration.resources[index];
  if (resource !== undefined && isAddressResource(resource)) return isMissing(state, group, index);
  return conditionOf(state, group, index)?.isAbsent === true;
}

export function readinessOf(state: NodeState, group: GroupState, index: number): DeviceReadiness {
  const kind = networkKindOf(state, group, index);
  if (kind === undefined) return 'ready';
  if (kind !== 'opaque' && state.carrier.reachability?.resources !== undefined)
    return conditionOf(state, group, index)?.readiness ?? 'ready';
  return reachabilityFor(state, group.key)?.cable === 'lost' ? 'unusable' : 'ready';
}

/** Returns whether an address that the resource depends on has vanished, and has not been restored yet. */
export function lacksAddress(state: NodeState, group: GroupState, index: number): boolean {
  const hasLostAddress = (other: GroupState, before: number): boolean =>
    other.monitor.watches.some(
      ({ loss }, at) => at < before && loss?.isFailure === false && networkKindOf(state, other, at) === 'address',
    );
  if (hasLostAddress(group, index)) return true;
  const dependent = new Set<string>([group.key]);
  return state.groups.some(
    (other) => hasLostAddress(other, 1) && heldStoppingBefore(other.key, dependent, knownStopOrder(state)).length > 0,
  );
}

/** Takes a result other than "running". Returns whether the network explains it, so that it is not a failure. */
export function isExplainedByNetwork(state: NodeState, group: GroupState, index: number, watch: Watch): boolean {
  if (isUnmanaged(state, group) || watch.loss?.isFailure === true) return false;
  if (watch.lastResult === 'unknown') {
    if (isAbsent(state, group, index)) watch.verifyUs = state.nowUs + unclearAgainUs;
    return false;
  }
  if (networkKindOf(state, group, index) === undefined) return lacksAddress(state, group, index);
  // The agent may notice the loss before the kernel's report arrives.
  const isWatched = state.carrier.reachability?.resources !== undefined;
  const isGone = watch.lastResult === 'stopped' && ((isWatched && watch.proven) || isAbsent(state, group, index));
  const isBlocked = readinessOf(state, group, index) === 'unusable' || lacksAddress(state, group, index);
  if (!isGone && !(watch.lastResult === 'failed' && isBlocked)) return false;
  markLost(state, group, index);
  return true;
}

/** Marks the resource, and every other address of the group that has vanished with it. */
function markLost(state: NodeState, group: GroupState, index: number): void {
  const { monitor } = group;
  // Until `verifyUs`, the kernel's report may be older than the address's last start.
  const isLost = ({ verifyUs = 0 }: Watch, at: number): boolean =>
    at === index ||
    (verifyUs <= state.nowUs && networkKindOf(state, group, at) === 'address' && isAbsent(state, group, at));
  const lost = monitor.watches.filter((watch, at) => watch.loss === undefined && isLost(watch, at));
  for (const watch of lost) watch.loss = { sinceUs: state.nowUs, isFailure: false };
  // A service to the right has failed a moment ago, probably for the same reason. Its next check decides.
  if (monitor.recheck?.failed !== undefined && monitor.recheck.failed > index) {
    monitor.recheck = undefined;
    monitor.failures = monitor.failures.slice(0, -1);
  }
  if (lost.length === 0) return;
  const fields = { group: group.key, resources: lost.map(({ written }) => written).join(' ') };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'network-resource-lost', fields } });
}

/** Runs `update`, which stores a new report of the kernel, and notes what that changes for each resource. */
export function noteNetworkChange(state: NodeState, update: () => void): void {
  const watched = state.groups.flatMap((group) =>
    group.monitor.watches.map((watch, index) => ({ group, watch, index, before: readinessOf(state, group, index) })),
  );
  update();
  for (const { group, watch, index, before } of watched) {
    const readiness = readinessOf(state, group, index);
    if (readiness !== before && (before === 'unusable' || readiness === 'ready')) watch.deviceReturnedUs = state.nowUs;
    // A start that is in progress, or has just ended, has a later check of its own.
    if (group.ownership === 'running' && mayBeLost(state, group, index)) watch.verifyUs ??= state.nowUs;
  }
}

export const mayBeLost = (state: NodeState, group: GroupState, index: number): boolean =>
  isAbsent(state, group, index) || networkKindOf(state, group, index) === 'opaque';

/** The kernel's report follows a start within this time. Until then, it still shows the resource as absent. */
const reportLagUs: Microseconds = 300_000;

/** A resource that vanishes during a start, or right after it, causes no further report. So it is checked once. */
export function verifyAfterStart(state: NodeState, group: GroupState): void {
  for (const [index, watch] of group.monitor.watches.entries())
    if (isAbsent(state, group, index)) watch.verifyUs = state.nowUs + reportLagUs;
}

/** Returns whether the resource's device has become usable since the last start of the group was decided. */
export function hasDeviceReturned(state: NodeState, group: GroupState, index: number): boolean {
  const returnedUs = group.monitor.watches[index]?.deviceReturnedUs;
  const sinceUs = Math.max(group.decidedUs, group.monitor.restartedUs);
  return returnedUs !== undefined && returnedUs > sinceUs && readinessOf(state, group, index) !== 'unusable';
}
