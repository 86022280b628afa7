/** What the configuration of the cluster (the CIB) means for the daemon in crm mode. */

import type { StopOrderTable } from './resources/stop-order.ts';

/** Second argument of the `call` that stands for the Promoted role of an instance. */
export const promotedRole = 'promoted';
/** Behind the name of the instance it makes that of the role. */
export const promotedSuffix = '#promoted';

/** The instance that has the role; of everything else the name itself. */
export const instanceOf = (name: string): string =>
  name.endsWith(promotedSuffix) ? name.slice(0, -promotedSuffix.length) : name;

/** A primitive, a member of a group, an instance of a clone, or the Promoted role of one. */
export interface CrmResource {
  /** As the CIB names it; with `#promoted` for the role. */
  readonly id: string;
  /** It may run on both nodes at once. */
  readonly isShared?: true;
  /** The instance whose Promoted role this is: to start it is to promote, to stop it to demote. */
  readonly roleOf?: string;
  /** Roles of other instances: only one of all these may be taken up, on whichever node. */
  readonly rivals?: readonly string[];
  /** The group and the clone that it belongs to; of an instance of a clone also what that is one of. */
  readonly within?: readonly string[];
  /** `ocf:heartbeat:IPaddr2`, for people. */
  readonly agent: string;
  /** What the agent host calls for it: another digest means other parameters, and a restart. */
  readonly call: string;
  /** `ADDRESS/PREFIX/DEVICE` of an address that needs no more than the own agent can do. */
  readonly address?: string;
  /** `ADDRESS/PREFIX/DEVICE` of an address that a stock agent manages; the daemon only watches its carrier. */
  readonly watchedAddress?: string;
  /** Of an address that both nodes answer: one part of it, as `CLUSTERIP` has it in haresources. */
  readonly clusterAddress?: string;
  /** Maintenance, or `is-managed=false`: the resource keeps running when the daemon stops, crashes or stalls. */
  readonly isUnmanaged?: true;
  /** By `target-role` it is to run nowhere, or to have no such role. */
  readonly isSwitchedOff?: true;
  readonly startTimeoutMs: number;
  readonly stopTimeoutMs: number;
  /** How it is asked whether it runs, the most frequent first; absent: the configuration has no monitor. */
  readonly monitors?: readonly CrmMonitor[];
  /** A failure that is older counts no longer; absent: it counts until a cleanup. */
  readonly failureTimeoutMs?: number;
}

export interface CrmMonitor {
  readonly intervalMs: number;
  readonly timeoutMs: number;
  /** After a start it is left alone for so long. */
  readonly startDelayMs?: number;
}

/** What the configuration in force means for the daemon. */
export interface CrmConfiguration {
  /** Of the whole document: equal on nodes with the same configuration. */
  readonly digest: string;
  /** In their order. */
  readonly resources: readonly CrmResource[];
  /** Only where the configuration says `stonith-enabled=false` may silence permit anything. */
  readonly requiresFencing: boolean;
  /** A resource that could not be started somewhere is not tried there again before a cleanup. */
  readonly isStartFailureFatal: boolean;
  /** By resource: how it stops where no plan says when. */
  readonly lettingGo?: StopOrderTable;
  /** What a node without quorum does about its resources. */
  readonly noQuorumPolicy?: string;
  /** `stop-orphan-resources=false`: what the configuration does not name any more goes on running. */
  readonly keepsRemoved?: true;
  /** `shutdown-lock=true`: what ran on a node that was shut down waits for it. */
  readonly locksOnShutdown?: true;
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

/** Asked for with each operation, of hundreds of resources. */
export function crmResource(configuration: CrmConfiguration | undefined, id: string): CrmResource | undefined {
  if (configuration === undefined) return undefined;
  const known =
    indexes.get(configuration) ?? new Map(configuration.resources.map((resource) => [resource.id, resource]));
  indexes.set(configuration, known);
  return known.get(id);
}
