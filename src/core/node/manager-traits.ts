/**
 * The differences between haresources mode and crm mode that shared code has to follow. Shared code never tests which
 * mode it is in: it asks for the trait that it depends on, as in `traitsOf(state).restartsOnChangedParameters`
 * (traits.ts). The values are in haresources/traits.ts and crm/traits.ts, and every `Manager` includes them.
 *
 * The traits are declared apart from the rest of `Manager` because they call no shared rule. So any shared rule can
 * import them without an import cycle.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A manager holds the rules of one mode, haresources or crm.
 * - A report holds the group states that a node sends in every keepalive.
 * - An offer is a reported state that lets the peer start the group.
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 */

import type { Obstacle } from '../lease/events.ts';
import type { InventoryEntry } from './agents.ts';
import type { IdleResource } from './crm-plan.ts';
import type { GroupState } from './groups/group-state.ts';
import type { UnmanagedAtPeerStore } from './ownership/report-state.ts';
import type { Service } from './recovery/recovery-state.ts';
import type { NodeOptions, NodeSettings } from './settings.ts';
import type { NodeState } from './state.ts';

export interface ManagerTraits {
  readonly services: (options: NodeOptions) => readonly Service[];
  /**
   * A running resource whose name alone changes keeps running under the new name (groups/renaming/). The two nodes may
   * then know one resource by different names for a while.
   */
  readonly renamesRunningResources: boolean;
  /**
   * A reload can move a resource from one group to another. The old group must release it, on both nodes, before the
   * new group may start it (groups/reconfigure.ts).
   */
  readonly regroupsResources: boolean;
  /** If a resource fails on both nodes, those before it in its group keep running while it is retried. */
  readonly runsGroupsInPart: boolean;
  /**
   * If the parameters of a running resource change, its agent is asked to reload them, and otherwise the manager
   * restarts it. If this is false, the shared rules replace the resource in place.
   */
  readonly restartsOnChangedParameters: boolean;
  /** Every group that a new configuration adds is probed at once. */
  readonly probesAddedGroups: boolean;
  /** A probe that finds a resource which is no longer configured leads to its stop, whatever the peer reports. */
  readonly stopsProbedOrphans: boolean;
  /**
   * Both nodes receive the same configuration, so a peer that does not list a group yet is expected to list it soon.
   */
  readonly replicatesConfiguration: boolean;
  /**
   * Every start on the peer is ordered by an offer. So an offer does not imply that the group has just run on the
   * offering node. The check for a duplicate address, which is skipped for a group that has just run, must then still
   * be made.
   */
  readonly ordersStartsByOffer: boolean;
  /**
   * Groups that yield after a split brain stop one after the other, together with their dependents, instead of all at
   * once.
   */
  readonly yieldsInStopOrder: boolean;
  /** While many probes are pending, their results wait for the next keepalive instead of being published one by one. */
  readonly batchesProbeReports: boolean;
  /**
   * A change that only shows addresses being released waits for the next report, which follows within a millisecond.
   */
  readonly skipsReportOfAddressRelease: boolean;
  /** `crm explain` can say why a resource runs nowhere, so the status refers to it. */
  readonly explainsIdleResources: boolean;
  /** Whether a node keeps its lasting standby in its state directory, and not in the CIB. */
  readonly storesOwnStandby: boolean;

  /** Returns whether the node knows an order for the stops of different groups (groups/stop-order.ts). */
  readonly hasStopOrder: (state: NodeState) => boolean;
  /**
   * Returns whether a cleanup probes a resource whose stop failed, instead of repeating the stop at once. A cleanup is
   * the administrator's command to clear a resource's failures.
   */
  readonly probesOnCleanup: (state: NodeState) => boolean;
  /** Returns whether a cleanup is also sent to the peer, so that the administrator need not repeat it there. */
  readonly forwardsCleanup: (state: NodeState) => boolean;
  /**
   * Returns whether the configuration leaves the resource unmanaged. `pairbeat unmanage` is separate
   * (groups/unmanage.ts).
   */
  readonly isUnmanaged: (state: NodeState, key: string) => boolean;
  /** Returns whether the previous daemon left these inventory entries running because they were unmanaged. */
  readonly wasLeftUnmanaged: (entries: readonly InventoryEntry[]) => boolean;
  /** Returns where the peer's unmanaged resources are remembered, or `undefined` if no resource outlives its daemon. */
  readonly unmanagedAtPeerStore: (state: NodeState) => UnmanagedAtPeerStore | undefined;
  /**
   * Returns whether the manager has to see a successful monitor of the group, although the previous one succeeded too.
   */
  readonly needsEveryMonitorResult: (state: NodeState, group: GroupState) => boolean;
  /** Returns whether a monitor of the group has failed, and the manager has not recovered it yet. */
  readonly awaitsRecovery: (state: NodeState, group: GroupState) => boolean;
  /** Returns the manager's explanation of why the group runs nowhere, if it has one. */
  readonly idleReason: (state: NodeState, key: string) => IdleResource | undefined;
  /**
   * Returns the settings that are to replace `state.options`, completed with what must survive from the present ones.
   * In crm mode, that is the stop order of removed resources.
   */
  readonly completeSettings: (state: NodeState, settings: NodeSettings) => NodeSettings;
  /**
   * Called at boot once `state.formerOrder` holds the stop order of the previous daemon. Crm mode merges it into its
   * own, so that resources that were removed meanwhile still stop in order.
   */
  readonly stopOrderAdopted: (state: NodeState) => void;
  /** Returns why the manager starts nothing on an idle node, which then leaves the witness's vote to its peer. */
  readonly obstacleToServing: (state: NodeState) => Obstacle | undefined;
  /** Returns a text that changes whenever the scheduler may answer a lone, idle node differently. */
  readonly placementInput: (state: NodeState) => string;
  /** Called when a group takes a new key, so that the manager can move its own records. */
  readonly groupRenamed: (state: NodeState, from: string, to: string) => void;
  /**
   * Called after a failed write to disk. The manager marks its own files as outdated, so that they are written again.
   */
  readonly invalidatePersisted: (state: NodeState) => void;
}
