/**
 * The traits of crm mode, which the rules shared with haresources mode read through `traitsOf`. manager-traits.ts explains each one.
 *
 * `state.crm` exists for the whole life of a node in this mode. `state.options.crm` is the configuration derived from the CIB, and is
 * absent until the node has received one.
 *
 * Terms:
 * - In crm mode, a group is one resource or Promoted role.
 * - The agent host is the separate process that runs resource agents and outlives the daemon.
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 * - A trait is a named difference between the two modes.
 */
import { type CrmConfiguration, isUnmanagedIn } from '../../config/crm-configuration.ts';
import { type StopOrderTable, withRemovedResources } from '../../config/resources/stop-order.ts';
import type { GroupState } from '../groups/group-state.ts';
import type { ManagerTraits } from '../manager-traits.ts';
import type { NodeSettings } from '../settings.ts';
import type { NodeState } from '../state.ts';

const hasConfiguration = ({ options }: NodeState): boolean => options.crm !== undefined;

export const crmTraits: ManagerTraits = {
  renamesRunningResources: true,
  regroupsResources: false,
  restartsOnChangedParameters: true,
  probesAddedGroups: true,
  stopsProbedOrphans: true,
  replicatesConfiguration: true,
  ordersStartsByOffer: true,
  yieldsInStopOrder: true,
  batchesProbeReports: true,
  skipsReportOfAddressRelease: false,
  explainsIdleResources: true,
  hasStopOrder: hasConfiguration,
  probesOnCleanup: hasConfiguration,
  forwardsCleanup: hasConfiguration,
  isUnmanaged,
  wasLeftUnmanaged: (entries) => entries.some(({ isLeftRunning }) => isLeftRunning === true),
  unmanagedAtPeerStore: ({ crm }) => crm,
  needsEveryMonitorResult,
  idleReason,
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
  return options.awaitsCib === true && formerOrder?.[key]?.isUnmanaged === true;
}

/** A success ends a failure that is still present, and the exit code of a promotable instance also shows its role. */
function needsEveryMonitorResult({ crm, groups }: NodeState, { key }: GroupState): boolean {
  const hasFailed = crm?.failures.some(({ resource, isPresent }) => resource === key && isPresent === true) === true;
  return hasFailed || groups.some(({ configuration }) => configuration.roleOf === key);
}

/** Returns the reason that the last plan gave, which only the coordinator has. A plan names a clone by its instances, such as `db:0`. */
function idleReason({ crm }: NodeState, key: string): string | undefined {
  const isThisGroup = (resource: string): boolean => resource === key || resource.replace(/:\d+$/, '') === key;
  return crm?.idle.find(({ resource, why }) => why !== '' && isThisGroup(resource))?.why;
}

function completeSettings(state: NodeState, settings: NodeSettings): NodeSettings {
  if (settings.crm === undefined) return settings;
  const present = state.options.crm;
  const formerOrder = present === undefined ? state.formerOrder : present.stopOrder;
  return { ...settings, crm: withOrderOfRemoved(state, settings.crm, formerOrder) };
}

function stopOrderAdopted(state: NodeState): void {
  const { crm } = state.options;
  if (crm !== undefined) state.options = { ...state.options, crm: withOrderOfRemoved(state, crm, state.formerOrder) };
}

/** Returns the configuration with a stop order that also covers the resources it no longer names, because they still have to be stopped. */
function withOrderOfRemoved(
  { groups }: NodeState,
  configuration: CrmConfiguration,
  formerOrder: StopOrderTable | undefined,
): CrmConfiguration {
  const configured = new Set(configuration.resources.map(({ id }) => id));
  const removed = new Set<string>(groups.flatMap(({ key }) => (configured.has(key) ? [] : [key])));
  if (removed.size === 0 || configuration.stopOrder === undefined) return configuration;
  return { ...configuration, stopOrder: withRemovedResources(configuration.stopOrder, formerOrder, removed) };
}

function groupRenamed({ crm }: NodeState, from: string, to: string): void {
  if (crm === undefined) return;
  crm.failures = crm.failures.map((failure) => (failure.resource === from ? { ...failure, resource: to } : failure));
}

/** Forgets what was last written to disk, so that it is written again after a failed write. */
function invalidatePersisted({ crm }: NodeState): void {
  if (crm === undefined) return;
  crm.failuresRecorded = '';
  if (crm.unmanagedAtPeerRecorded !== undefined) crm.unmanagedAtPeerRecorded = '';
}
