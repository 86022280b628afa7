/**
 * The part of the CIB that the daemon needs in crm mode. The planner parses the CIB and sends this summary, so the
 * daemon itself never reads XML. The summary is stored in journals and in the run directory, so a renamed property
 * needs an entry in `core/node/serialized-names.ts`.
 *
 * The Promoted role of a clone instance appears as a resource of its own, named `INSTANCE#promoted`: starting it
 * promotes the instance, and stopping it demotes.
 */

import type { StopOrderTable } from './resources/stop-order.ts';

/** The second argument of a resource of kind `call` (`ResourceConfiguration`), if it stands for a Promoted role. */
export const promotedRole = 'promoted';
/** The suffix that turns the name of an instance into the name of its Promoted role. */
export const promotedSuffix = '#promoted';

/** Returns the name of the instance for a Promoted role, and any other name unchanged. */
export const instanceOf = (name: string): string =>
  name.endsWith(promotedSuffix) ? name.slice(0, -promotedSuffix.length) : name;

/** Lists groups for a user, to whom an instance stands for its Promoted role. */
export const groupsText = (groups: readonly string[]): string => [...new Set(groups.map(instanceOf))].join(', ');

/** A primitive, a group member, a clone instance, or the Promoted role of an instance. */
export interface CrmResource {
  /** The ID from the CIB, followed by `#promoted` for a role. */
  readonly id: string;
  /** Present if the resource may run on both nodes at once. */
  readonly isShared?: true;
  /** For a Promoted role, the instance that it belongs to. */
  readonly roleOf?: string;
  /** The Promoted roles of other instances that exclude this one: only one of them may be active in the cluster. */
  readonly exclusiveWith?: readonly string[];
  /** The IDs of the enclosing group and clone. For a clone instance, it also has the ID of the cloned primitive. */
  readonly within?: readonly string[];
  /** The agent for display, such as `ocf:heartbeat:IPaddr2`. */
  readonly agent: string;
  /** A digest of the agent and its parameters. When it changes, the resource is restarted. */
  readonly call: string;
  /** `ADDRESS/PREFIX/DEVICE` of an address that the built-in agent can manage. */
  readonly address?: string;
  /**
   * `ADDRESS/PREFIX/DEVICE` of an address that an external agent manages. The daemon only watches the carrier of its
   * device.
   */
  readonly watchedAddress?: string;
  /** The route of a `Route` resource, which the daemon watches in the kernel. */
  readonly watchedRoute?: WatchedRoute;
  /** One part of an address that both nodes serve, in the syntax of `CLUSTERIP` in haresources. */
  readonly clusterAddress?: string;
  /** Maintenance, or `is-managed=false`: the resource keeps running when the daemon stops, crashes or hangs. */
  readonly isUnmanaged?: true;
  /** It is unmanaged because of the meta attribute `maintenance`, which takes another command to end. */
  readonly isInMaintenance?: true;
  /** Present if two copies would corrupt its data, and no administrator has chosen to go without fencing. */
  readonly awaitsProtection?: true;
  /** Present if `target-role` keeps the resource stopped, or for a role keeps the instance unpromoted. */
  readonly isDisabled?: true;
  readonly startTimeoutMs: number;
  readonly stopTimeoutMs: number;
  /** The timeouts of other actions, if they differ from `defaultTimeoutMs`. `status` is the probe. */
  readonly timeoutsMs?: Readonly<Record<string, number>>;
  /** The recurring monitors, the most frequent first. Absent if none is configured. */
  readonly monitors?: readonly CrmMonitor[];
  /** The most frequent monitor with `role=Stopped`, which runs while the resource is stopped on this node. */
  readonly stoppedMonitor?: CrmMonitor;
  /** Present if `resource-discovery` forbids looking for the resource on this node. */
  readonly skipsProbe?: true;
  /** Present if `multiple-active=stop_start` is set explicitly, so that a second copy also stops the first. */
  readonly stopsBothCopies?: true;
  /** Present if `requires` is set to anything but `unfencing`, so that the resource does not wait for the unfencing. */
  readonly skipsUnfencing?: true;
  /** One text for each score that a location gives a node for it, its group or its clone. */
  readonly preferences?: readonly string[];
  /** The age at which a failure expires. If absent, a failure counts until a cleanup. */
  readonly failureTimeoutMs?: number;
}

/** The device or the gateway may be empty. */
export interface WatchedRoute {
  readonly destination: string;
  readonly device: string;
  readonly gateway: string;
}

export interface CrmMonitor {
  readonly intervalMs: number;
  readonly timeoutMs: number;
  /** The time after a start during which the monitor does not run. */
  readonly startDelayMs?: number;
}

/** The active CIB, reduced to what the daemon needs. */
export interface CrmConfiguration {
  /** The digest of the whole document. It is equal on nodes that have the same configuration. */
  readonly digest: string;
  /** The resources in configuration order. */
  readonly resources: readonly CrmResource[];
  /**
   * The timeout of an action for which its resource has none. Earlier releases did not send it, and `status_timeout`
   * applied.
   */
  readonly defaultTimeoutMs?: number;
  /** False only with `stonith-enabled=false`. Only then may a silent peer's resources be taken over without fencing. */
  readonly requiresFencing: boolean;
  /** Present while `enable-fencing-when-ready` is pending. It only selects the advice. */
  readonly awaitsFencing?: true;
  /** If true, a resource whose start failed on a node is not tried there again until a cleanup. */
  readonly isStartFailureFatal: boolean;
  /**
   * The stop order that applies without the scheduler, for example when the daemon has died and the process that runs
   * the agents stops the resources by itself.
   */
  readonly stopOrder?: StopOrderTable;
  /** A positive `stonith-watchdog-timeout`: the shortest wait before a takeover that relies on the witness. */
  readonly minimumWaitMs?: number;
  /** The value of `no-quorum-policy`. */
  readonly noQuorumPolicy?: string;
  /** Present with `stop-orphan-resources=false`: resources that were removed from the CIB keep running. */
  readonly keepsRemoved?: true;
  /** Present with `shutdown-lock=true`: the resources of a node that was shut down stay stopped until it returns. */
  readonly locksOnShutdown?: true;
  /**
   * What each resource adds to its node's priority in a fencing race. It is present with `priority-fencing-delay`, if
   * any resource has a `priority`.
   */
  readonly fencePriorities?: Readonly<Record<string, number>>;
  /** Absent when no node is in maintenance and at least one resource is managed. */
  readonly maintenance?: CrmMaintenance;
}

export interface CrmMaintenance {
  /** The cluster manages nothing: `maintenance-mode=true`, or every resource is unmanaged. */
  readonly isClusterWide: boolean;
  /** The nodes that are in maintenance. Maintenance mode counts for both. */
  readonly nodes: readonly string[];
  /** Present when this node is in maintenance: the resources that are unmanaged for no other reason. */
  readonly onlyHere?: readonly string[];
}

/** On a node in maintenance, a resource that was removed from the configuration is unmanaged too. */
export function isUnmanagedIn(configuration: CrmConfiguration, id: string): boolean {
  const resource = crmResource(configuration, id);
  return resource === undefined ? configuration.maintenance?.onlyHere !== undefined : resource.isUnmanaged === true;
}

const indexes = new WeakMap<CrmConfiguration, ReadonlyMap<string, CrmResource>>();

/**
 * Looks a resource up by its ID. It uses a cached index, because it is called for every operation and there may be
 * hundreds of resources.
 */
export function crmResource(configuration: CrmConfiguration | undefined, id: string): CrmResource | undefined {
  if (configuration === undefined) return undefined;
  const known =
    indexes.get(configuration) ?? new Map(configuration.resources.map((resource) => [resource.id, resource]));
  indexes.set(configuration, known);
  return known.get(id);
}
