/**
 * The traits of crm mode, which the rules shared with haresources mode read through `traitsOf`. The flags say what this
 * mode does, and the functions answer questions or update its own state.
 *
 * `state.crm` exists for the whole life of a node in this mode. `state.options.crm` is the configuration derived from
 * the CIB, and is absent until the node has received one.
 *
 * Terms:
 * - In crm mode, a group is one resource or Promoted role.
 * - The agent host is the separate process that runs resource agents and outlives the daemon.
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 * - A trait is a named difference between the two modes.
 */

import { type CrmConfiguration, isUnmanagedIn } from '../../config/crm-configuration.ts';
import { type StopOrderTable, withRemovedResources, withUnmanagedFlag } from '../../config/resources/stop-order.ts';
import type { IdleResource } from '../crm-plan.ts';
import type { GroupState } from '../groups/group-state.ts';
import { knownStopOrder } from '../known-stop-order.ts';
import type { ManagerTraits } from '../manager-traits.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeSettings } from '../settings.ts';
import type { NodeState } from '../state.ts';
import { servicesIn } from './services.ts';

const hasConfiguration = ({ options }: NodeState): boolean => options.crm !== undefined;

export const crmTraits: ManagerTraits = {
  services: ({ crm }) => (crm === undefined ? [] : servicesIn(crm)),
  // A resource whose name alone changes keeps running.
  renamesRunningResources: true,
  // A new configuration never moves a resource from one group to another.
  regroupsResources: false,
  runsGroupsInPart: false,
  // Changed parameters lead to a reload by the agent, or else to a restart by the scheduler.
  restartsOnChangedParameters: true,
  // An added resource is probed before its first start. A probed resource that is no longer configured is stopped.
  probesAddedGroups: true,
  stopsProbedOrphans: true,
  // Both nodes receive the same CIB, so a peer that lacks a resource is expected to have it soon.
  replicatesConfiguration: true,
  // The coordinator orders a start on the peer by reporting the group as `offered`, even if it never ran here.
  ordersStartsByOffer: true,
  // The node that loses a split brain stops its resources one after the other, dependents first.
  yieldsInStopOrder: true,
  // While many probes are pending, their results wait for the next keepalive.
  batchesProbeReports: true,
  // The release of an address is reported to the peer at once, like any other change.
  skipsReportOfAddressRelease: false,
  // The status refers to `crm explain` for a resource that runs nowhere.
  explainsIdleResources: true,
  storesOwnStandby: false,
  // The CIB's constraints determine in which order different resources stop.
  hasStopOrder: (state) => hasConfiguration(state) || knownStopOrder(state) !== undefined,
  // A cleanup probes a resource whose stop failed instead of stopping it again, and is also sent to the peer.
  probesOnCleanup: hasConfiguration,
  forwardsCleanup: hasConfiguration,
  isUnmanaged,
  // The agent host flags the resources that the previous daemon left running because they were unmanaged.
  wasLeftUnmanaged: (entries) => entries.some(({ isLeftRunning }) => isLeftRunning === true),
  // The peer's unmanaged resources are remembered in `state.crm`.
  unmanagedAtPeerStore: ({ crm }) => crm,
  needsEveryMonitorResult,
  awaitsRecovery,
  idleReason,
  obstacleToServing: (state) =>
    hasNoPlace(state) ? { reason: 'placement', untilUs: state.crm?.recheckAtUs } : undefined,
  placementInput: ({ options, attributes, crm }) =>
    JSON.stringify([options.crm?.digest, [...attributes.own], crm?.failures, crm?.carriers, crm?.shutdownLocks]),
  completeSettings,
  stopOrderAdopted,
  groupRenamed,
  invalidatePersisted,
};

/**
 * Until the configuration is known, the previous daemon's stop order applies, which also flags the unmanaged resources.
 */
function isUnmanaged({ options, formerOrder }: NodeState, key: string): boolean {
  if (options.crm !== undefined) return isUnmanagedIn(options.crm, key);
  // `awaitsCib` is set until the first CIB arrives. `formerOrder` is the stop order that the agent host has kept.
  return options.awaitsCib === true && formerOrder?.[key]?.isUnmanaged === true;
}

/**
 * Returns whether even a repeated successful monitor matters. It does if the resource has not recovered from a failure
 * yet (`isPresent`), and for a promotable instance, whose exit code also shows its role.
 */
function needsEveryMonitorResult(state: NodeState, group: GroupState): boolean {
  return awaitsRecovery(state, group) || state.groups.some(({ configuration }) => configuration.roleOf === group.key);
}

function awaitsRecovery({ crm }: NodeState, { key }: GroupState): boolean {
  return crm?.failures.some(({ resource, isPresent }) => resource === key && isPresent === true) === true;
}

/**
 * Returns why the last plan leaves the resource stopped. Only the coordinator knows that. A plan names a clone by its
 * instances, such as `db:0`.
 */
function idleReason({ crm, options }: NodeState, key: string): IdleResource | undefined {
  // A former coordinator still has the reasons of its last plan, which may be long outdated.
  if (crm?.coordinator === options.peer) return undefined;
  const isThisGroup = (resource: string): boolean => resource === key || resource.replace(/:\d+$/, '') === key;
  return crm?.idle.find(({ resource, why }) => why !== '' && isThisGroup(resource));
}

/** Returns whether the scheduler starts nothing here, although it could take over and some resource should run. */
function hasNoPlace({ crm, options, lease, fencing, peer }: NodeState): boolean {
  if (crm === undefined || lease?.isValid !== true || !lease.hasVote) return false;
  if (fencing.proof === undefined && (peer.guardian?.certain !== true || peer.guardian.holds.length > 0)) return false;
  const isAnswered = crm.plan === undefined && crm.pendingQuestion === undefined && crm.settledBasis !== '';
  return (
    isAnswered &&
    crm.plannedAround === undefined &&
    options.crm?.resources.some(({ isDisabled }) => isDisabled !== true) === true
  );
}

/** Returns the new settings, with the stop order of removed resources carried over from the current ones. */
function completeSettings(state: NodeState, settings: NodeSettings): NodeSettings {
  if (settings.crm === undefined) return settings;
  const present = state.options.crm;
  const formerOrder = present === undefined ? state.formerOrder : present.stopOrder;
  return { ...settings, crm: withOrderOfRemoved(state, settings.crm, formerOrder) };
}

/** Merges the stop order of the previous daemon (`formerOrder`) into the configuration, at boot. */
function stopOrderAdopted(state: NodeState): void {
  const { crm } = state.options;
  if (crm !== undefined) state.options = { ...state.options, crm: withOrderOfRemoved(state, crm, state.formerOrder) };
}

/**
 * Returns the configuration with a stop order that also covers the resources it no longer names, because they still
 * have to be stopped.
 */
function withOrderOfRemoved(
  { groups, peer }: NodeState,
  configuration: CrmConfiguration,
  formerOrder: StopOrderTable | undefined,
): CrmConfiguration {
  const configured = new Set(configuration.resources.map(({ id }) => id));
  const heldByPeer = peer.report?.groups.filter(({ ownership }) => isHeld(ownership)) ?? [];
  const removed = new Set<string>([...groups, ...heldByPeer].flatMap(({ key }) => (configured.has(key) ? [] : [key])));
  if (removed.size === 0 || configuration.stopOrder === undefined) return configuration;
  const stopOrder = withRemovedResources(configuration.stopOrder, formerOrder, removed);
  // A removed resource has lost its own `is-managed`, so the same answer holds for all of them.
  const areUnmanaged = [...removed].some((key) => isUnmanagedIn(configuration, key));
  return { ...configuration, stopOrder: withUnmanagedFlag(stopOrder, removed, areUnmanaged) };
}

/** Moves the fail counts of a renamed resource to its new name. */
function groupRenamed({ crm }: NodeState, from: string, to: string): void {
  if (crm === undefined) return;
  crm.failures = crm.failures.map((failure) => (failure.resource === from ? { ...failure, resource: to } : failure));
}

/** Forgets what was last written to disk, so that it is written again after a failed write. */
function invalidatePersisted({ crm }: NodeState): void {
  if (crm === undefined) return;
  // These fields hold the last written content. An empty text differs from any real content.
  crm.failuresRecorded = '';
  if (crm.unmanagedAtPeerRecorded !== undefined) crm.unmanagedAtPeerRecorded = '';
}
