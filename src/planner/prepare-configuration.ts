/**
 * Translates a CIB into the data that the other processes of one node need, since only the planner reads the CIB. The
 * daemon gets the list of resources with their timeouts and the relevant cluster options. The agent host gets the
 * parameters of agents and fence devices. The planner does this whenever a new configuration becomes active or the time of a date rule has come, and once
 * before a commit to check that it works.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. The agent host is the process that
 * runs the agents. A call is an agent with its parameters, and a key is the daemon's ID of a resource or promoted role.
 */

import type { Cib } from '../core/cib/model.ts';
import { upgradeOldOptions } from '../core/cib/old-options.ts';
import { parseBoolean } from '../core/cib/values.ts';
import { watchdogTimeoutMs } from '../core/cib/watchdog-options.ts';
import type { CrmConfiguration, CrmResource } from '../core/config/crm-configuration.ts';
import { dependencyFields } from '../core/config/resources/dependencies.ts';
import { CibReader } from '../core/scheduler/cluster-state/cib-reader.ts';
import { withInheritedParameters } from '../core/scheduler/cluster-state/inherited-parameters.ts';
import { readClusterState } from '../core/scheduler/cluster-state/read-cluster-state.ts';
import type { ClusterState } from '../core/scheduler/model.ts';
import type { Outline } from '../ports/outlook.ts';
import type { AgentCall, ConfiguredFencing } from '../ports/planner.ts';
import { type PreparedFencing, prepareFencing } from './fence-devices.ts';
import { fencePrioritiesOf } from './fence-priorities.ts';
import { fencingWhenReadyOf } from './fencing-when-ready.ts';
import { defaultTimeoutMs } from './operations.ts';
import { outlineOf } from './outline.ts';
import { type PreparationEnvironment, type PreparedResources, prepareResources } from './prepare-resources.ts';
import { constraintDependencies, localPrerequisites, stopPrerequisites } from './stop-order.ts';

export interface PreparedConfiguration {
  readonly configuration: CrmConfiguration;
  /** The agent calls, by the name in `CrmResource.call`. */
  readonly calls: Readonly<Record<string, AgentCall>>;
  readonly fencing: ConfiguredFencing;
  readonly outline: Outline;
  /** Resources and fence devices that are configured, but that Pairbeat cannot use. */
  readonly leftOut: readonly (PreparedFencing['leftOut'][number] | PreparedResources['leftOut'][number])[];
  /** Present if a date rule may change the result: the time after which it has to be prepared again. */
  readonly recheckInMs?: number;
}

/** `digest` identifies the configuration, so that the nodes can compare theirs. `node` is the local node's name. */
export function prepareConfiguration(
  cib: Cib,
  digest: string,
  node: string,
  environment: PreparationEnvironment,
): PreparedConfiguration {
  // Options of old CIB schemas, such as `default-resource-stickiness`, are converted to their current form.
  const upgraded = withInheritedParameters(upgradeOldOptions(cib));
  const cibReader = new CibReader(upgraded, environment);
  const { options } = cibReader;
  // This is the scheduler's model of the nodes and resources. The status is left out, so that the result does not
  // depend on what runs now.
  const cluster = readClusterState({ ...cib, status: { nodes: [], tickets: [] } }, environment);
  const maintenanceNodes = cluster.nodes
    .filter(({ maintenance }) => maintenance || cluster.options.maintenance)
    .map(({ name }) => name);
  const isInMaintenance = options.maintenance || maintenanceNodes.includes(node);

  const { fencing, leftOut: unusableDevices } = prepareFencing(cibReader, cluster, node);
  const awaitsFencing = !options.fencing && fencingWhenReadyOf(upgraded).fencingWhenReady !== undefined;
  const { resources, calls, managedKeys, leftOut } = prepareResources(
    cibReader,
    cluster,
    { name: node, isInMaintenance, awaitsFencing },
    environment,
  );

  // A cluster in which no resource is managed counts as being in maintenance mode.
  const isClusterWide = options.maintenance || (resources.length > 0 && managedKeys.length === 0);
  // `onlyHere` lists the resources that are unmanaged only because this node is in maintenance.
  const maintenance = { isClusterWide, nodes: maintenanceNodes, ...(isInMaintenance ? { onlyHere: managedKeys } : {}) };
  const properties = cibReader.pairs(upgraded.configuration.properties);
  const minimumWaitMs = watchdogTimeoutMs(cibReader.clusterOptionReader.raw('stonith-watchdog-timeout'));
  if (cluster.recheckAtS !== undefined) cibReader.recheck(cluster.recheckAtS);
  const { recheckAtS } = cibReader;
  return {
    configuration: {
      digest,
      resources,
      defaultTimeoutMs,
      requiresFencing: options.fencing,
      ...(awaitsFencing && { awaitsFencing }),
      isStartFailureFatal: parseBoolean(properties.get('start-failure-is-fatal')) ?? true,
      stopOrder: stopRulesOf(cluster, resources),
      noQuorumPolicy: options.noQuorumPolicy,
      ...(minimumWaitMs > 0 ? { minimumWaitMs } : {}),
      // `keepsRemoved`: a resource that is deleted from the CIB keeps running (`stop-orphan-resources=false`).
      ...(options.stopRemovedResources && !isInMaintenance ? {} : { keepsRemoved: true }),
      ...(isClusterWide || maintenanceNodes.length > 0 ? { maintenance } : {}),
      // `locksOnShutdown`: the resources of a node that was shut down stay stopped until it returns (`shutdown-lock`).
      ...(options.shutdownLock ? { locksOnShutdown: true } : {}),
      ...fencePrioritiesOf(cibReader, cluster, resources),
    },
    calls,
    fencing,
    outline: outlineOf(cluster, leftOut),
    leftOut: [...unusableDevices, ...leftOut],
    ...(recheckAtS === undefined ? {} : { recheckInMs: cibReader.waitMsUntil(recheckAtS) }),
  };
}

/**
 * Returns, by resource key, what a node needs to know in order to stop its resources without asking the scheduler.
 * `after` lists the keys that must stop first, and `dependsOn` those that must run on the same node before this one
 * starts.
 */
function stopRulesOf(
  cluster: ClusterState,
  resources: readonly CrmResource[],
): NonNullable<CrmConfiguration['stopOrder']> {
  const keys = new Set(resources.map(({ id }) => id));
  const stoppedEarlier = stopPrerequisites(cluster, keys);
  const prerequisites = localPrerequisites(cluster, keys);
  const { colocated, ordered } = constraintDependencies(cluster, keys);
  return Object.fromEntries(
    resources.map(({ id, stopTimeoutMs: timeoutMs, isUnmanaged, isShared }) => {
      const optionalFields = {
        ...dependencyFields(prerequisites.get(id) ?? [], colocated.get(id) ?? [], ordered.get(id) ?? []),
        ...(isUnmanaged ? { isUnmanaged } : {}),
        ...(isShared ? { isShared } : {}),
      };
      return [id, { after: stoppedEarlier.get(id) ?? [], timeoutMs, ...optionalFields }];
    }),
  );
}
