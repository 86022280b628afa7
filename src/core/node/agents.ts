/**
 * The operations that the node machine requests from the agent host, and the results and inventory that the host
 * returns. The agent host is the separate process that runs resource agents; its interface is src/ports/agents.ts.
 * These types cross that process boundary and are recorded in the journal, so their property names must stay.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. A group is a line of
 * haresources, or one resource or Promoted role in crm mode. The guardian is the part of the agent host that stops the
 * resources if the daemon dies or hangs.
 */

import type { GroupKey, Microseconds } from '../base/types.ts';
import type { ResourceConfiguration } from '../config/configuration.ts';
import type { StopOrderTable } from '../config/resources/stop-order.ts';
import type { HostLease } from '../lease/host-lease.ts';

/**
 * `status` is a probe or a monitor. `announce` tells the network again that an address is here, as by gratuitous ARP.
 */
export type AgentAction =
  | 'start'
  | 'stop'
  | 'status'
  | 'announce'
  | 'notify'
  | 'migrate_to'
  | 'migrate_from'
  /**
   * Applies the changed parameters that the operation's resource carries. On `failed`, the agent could not apply them
   * and nothing has changed.
   */
  | 'reload-agent';

/** The actions after which a resource runs here. A promotion is the `start` of a Promoted role. */
export type StartAction = 'start' | 'migrate_from';

export interface Operation<Action extends AgentAction = AgentAction> {
  /** Unique within one run of the daemon. */
  readonly id: number;
  readonly group: GroupKey;
  /** The position of the resource in its group. Resources stop in the reverse order. */
  readonly index: number;
  readonly resource: ResourceConfiguration;
  readonly action: Action;
  readonly timeoutMs: number;
  /**
   * Set on a `start` that is not urgent (a cold start). The built-in address agent then first checks for up to 0.1 s
   * whether another host has the address, and fails if one does. In a takeover it configures the address at once and
   * checks in parallel. On an `announce`, it makes the same check, and sends nothing if another host answers.
   */
  readonly careful?: boolean;
  /** Additional `OCF_RESKEY_CRM_meta_*` variables for the agent of a clone instance. */
  readonly metaAttributes?: Readonly<Record<string, string>>;
  /**
   * Set on a `status` after a failed stop. If the resource is not running, the host removes it from its inventory
   * without another stop. The hold is that inventory entry, which says that the resource may still run here.
   */
  readonly endsHold?: true;
  /** The daemon sets it on the `stop` of a resource that is no longer configured. */
  readonly isDeleted?: true;
  /**
   * Set in a `keep` effect, which enters resources that already run into the host's inventory without calling an agent.
   * It means that this resource may stay as it was found, so no start follows.
   */
  readonly isAdopted?: true;
  /** Set with `isAdopted` if the agent has reported the resource as running, and has not merely failed to deny it. */
  readonly isConfirmed?: true;
  /** The interval of a recurring `status` (a monitor). It is absent for a probe. */
  readonly intervalMs?: number;
}

/**
 * The outcome of an operation. `start` and `stop` are idempotent: starting a running resource or stopping a stopped one
 * succeeds. For Heartbeat-style scripts the host calls `status` first, as Heartbeat does. Built-in agents do not need
 * that.
 */
export type OperationOutcome =
  | 'done'
  /** Only `status` returns `running` or `not-running`. */
  | 'running'
  | 'not-running'
  /** The agent reported a failure. After a failed `stop`, the resource may still be running. */
  | 'failed'
  | 'timeout'
  /** The agent host died or lost track of the operation. This must never be read as "not running". */
  | 'unknown';

/**
 * OCF_DEGRADED and OCF_DEGRADED_PROMOTED (OCF API 1.1): the resource is running, but has a problem that may stop it.
 */
const degradedCodes: readonly (number | undefined)[] = [190, 191];

export const isDegraded = ({ outcome, exitCode }: Pick<OperationResult, 'outcome' | 'exitCode'>): boolean =>
  outcome === 'running' && degradedCodes.includes(exitCode);

/** OCF_ERR_INSTALLED: the software of the resource is not installed. */
export const notInstalled = 5;

/** Returns whether a `status` shows that the resource is stopped. Software that is not installed cannot be running. */
export function isNotRunningResult({ outcome, exitCode }: Pick<OperationResult, 'outcome' | 'exitCode'>): boolean {
  return outcome === 'not-running' || (outcome === 'failed' && exitCode === notInstalled);
}

export interface OperationResult {
  readonly id: number;
  readonly outcome: OperationOutcome;
  readonly exitCode?: number;
  /** The last line of the agent's output, truncated, for the administrator. */
  readonly reason?: string;
  /**
   * The times at which the host began the operation, the agent finished, and the first address announcement was sent
   * (boot-time clock).
   */
  readonly startedUs: Microseconds;
  readonly finishedUs: Microseconds;
  readonly announcedUs?: Microseconds;
  /** Set if the announcement could not be sent. It names the address, because the node tracks no announcements. */
  readonly unannounced?: Pick<Operation, 'group' | 'index' | 'resource'> & { readonly reason: string };
  /** The hardware address of the host on which `IPaddr start` found the address in use. */
  readonly conflictWith?: string;
}

/** Reports that another host still answers for an address that was started without a prior check. */
export interface AddressConflict {
  readonly operationId: number;
  readonly group: GroupKey;
  readonly resource: ResourceConfiguration;
  readonly hardwareAddress: string;
}

/** A resource that the agent host has started and not stopped since. */
export interface InventoryEntry {
  readonly group: GroupKey;
  readonly index: number;
  readonly resource: ResourceConfiguration;
  /**
   * `running`: the last start succeeded. `unknown`: an operation was in progress when its host died. `stop-failed`:
   * persists until a cleanup.
   */
  readonly state: 'running' | 'unknown' | 'stop-failed';
  /** Its `status` has returned "running" at least once under this host, so a later "not running" can be trusted. */
  readonly statusSeenRunning?: boolean;
  /**
   * Set with `unknown` if the resource was running, with no operation in progress, when its host died. It tells such a
   * resource from one that may be half started or half stopped.
   */
  readonly wasRunning?: boolean;
  /** A probe found the resource running, and the daemon has not yet decided whether to keep it. */
  readonly found?: boolean;
  /** Set in the host's reports to the daemon if the resource is unmanaged, so that the guardian leaves it running. */
  readonly isLeftRunning?: true;
}

/** The resources that were started as group `from` keep running as part of `group`. */
export interface GroupRenamed {
  readonly from: GroupKey;
  readonly group: GroupKey;
  /** The resources in order, as future operations name them. */
  readonly resources: readonly ResourceConfiguration[];
}

/** The agent host's greeting to a daemon that connects. The inventory lists the resources that it has started. */
export interface HostHello {
  readonly hostPid: number;
  /** The agent host was already running, so a previous daemon started the resources of the inventory. */
  readonly adopted: boolean;
  readonly inventory: readonly InventoryEntry[];
  /** Crm mode: the stop order, which may include resources that this daemon's configuration does not know. */
  readonly stopOrder?: StopOrderTable;
  /** The inventory file of a previous host is damaged, so more resources may be running than are listed. */
  readonly inventoryLost?: boolean;
  /** The guardian has released and stopped the resources by itself since it last heard from a daemon. */
  readonly guardianActed: boolean;
  /**
   * The time of the last keepalive that the previous daemon reported as sent (boot-time clock), or 0. With the deadtime
   * below, it shows whether the peer may have declared this node dead in the meantime.
   */
  readonly lastBeatUs: Microseconds;
  /** The deadtime last advertised to the peer, as far as the guardian knows. It is 0 or absent if there was none. */
  readonly promisedDeadtimeMs?: number;
  /** The lease that the host enforces, by the order of this daemon or an earlier one. */
  readonly lease?: HostLease;
}
