/**
 * The state of a resource group on this node, and of a handover of groups, as plain data within `NodeState`. A group is
 * the unit that is started, stopped and owned: a line of haresources, or in crm mode a single primitive, clone instance
 * or Promoted role. The other files of this folder hold the rules that change this state.
 *
 * Terms:
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 * - A report holds the group states that a node sends in every keepalive.
 * - An offer is a reported state that lets the peer start the group.
 * - `OwnershipRecord` adds the fields that decide which node may run the group.
 */

import type { StoredSnapshot } from '../../base/machine.ts';
import { begin } from '../../base/machine.ts';
import type { Microseconds, NodeName } from '../../base/types.ts';
import type { GroupConfiguration, ResourceConfiguration, ResourceList } from '../../config/configuration.ts';
import type { Message } from '../../transport/codec/message.ts';
import type { Operation } from '../agents.ts';
import { createOwnershipRecord, type OwnershipRecord, unpublished } from '../ownership/ownership-record.ts';
import type { ProbeResult } from '../ownership/report-state.ts';
import type { StandbyScope, Unmanaged } from './command-types.ts';
import { groupMachine } from './group-machine.ts';
import type { Monitor } from './monitor-state.ts';
import { createMonitor } from './monitor-state.ts';

/** The state of a probe, which finds out whether resources already run (probe.ts). */
export interface Probe {
  /** The status calls in flight. */
  pending: readonly { readonly id: number; readonly index: number; readonly isRetry: boolean }[];
  /** The indexes of the resources that run here. */
  running: readonly number[];
  /** The indexes whose last answer was not "running". They may count as running, but are not known to run well. */
  unconfirmed?: readonly number[];
  /** Set if the cluster had started or adopted this copy before the probe began. */
  readonly isClusterCopy?: true;
  /**
   * The indexes of resources that an earlier daemon started and whose status has never reported "running". Their
   * "stopped" is not trusted.
   */
  readonly unproven: readonly number[];
  readonly sinceUs: Microseconds;
  /** Whether the resources that were found running have been logged and sent to the agent host. */
  isReported: boolean;
  /** Whether the agent host has the group in its inventory, where it stays until a stop succeeds. */
  recorded: boolean;
  /** Whether both nodes found the group running, and this node keeps it. */
  keepsHere: boolean;
  /** Whether another machine answers for the group's address. */
  conflict: boolean;
  /** Set while no agent has been asked yet, because this node must first unfence itself. */
  awaitsUnfencing?: true;
  /** Set if a stop had failed. The group then counts as stopped only if its agents clearly report that. */
  readonly followsFailedStop?: true;
  /**
   * Set if the resource was unmanaged when the probe began. It is taken as it is found, even if maintenance ends
   * meanwhile.
   */
  readonly wasUnmanaged?: true;
  /** Set if a managed resource or any role counts as running only because its probe timed out. It is never kept. */
  hasTimedOut?: true;
  /** When the running resources are probed again, while the decision waits. */
  nextProbeUs: Microseconds;
}

export type RetriedAction = 'start' | 'stop';

/** The number of consecutive failed attempts, and the earliest time of the next one. */
export interface FailedAttempts {
  readonly failures: number;
  readonly untilUs: Microseconds;
}

/** How often the group has lately ended in `startFailed`, and when it last did. With `over` it has left that state. */
export interface GroupRetry {
  phase: 'failed' | 'takenOver' | 'over';
  readonly failures: number;
  readonly failedUs: Microseconds;
}

export interface GroupState extends OwnershipRecord {
  /** Another machine answered for its address while the peer was not heard. */
  wasRefusedAlone?: boolean;
  /**
   * The active configuration, whose resources are started and stopped as this group. During a change it includes those
   * being removed.
   */
  configuration: GroupConfiguration;
  /**
   * Whether none of the resources is active yet, because they may still run in another group on either node
   * (reconfigure.ts). A pending group is not started or probed. Its `configuration` keeps the last known list, so that
   * it can always be stopped.
   */
  isPending: boolean;
  /** The group as it is configured now, or `undefined` if it has been removed from the configuration. */
  wanted: GroupConfiguration | undefined;
  /**
   * Whether the group is no longer configured, but keeps running until the peer has reloaded too
   * (renaming/haresources-line.ts).
   */
  awaitsPeerReload?: boolean | undefined;
  /**
   * The added resources, as written, that were not started because a start failed (change.ts). They are retried after a
   * reload or a cleanup.
   */
  leftOut: readonly string[];
  /** Those of `leftOut` that were running before the change, and were not started again after the failed resource. */
  stoppedDependents?: readonly string[] | undefined;
  /** The resources that the current change stops and does not start again. */
  beingRemoved: readonly ResourceConfiguration[];
  /** The state of the group's state machine (group-machine.ts). */
  snapshot: StoredSnapshot<typeof groupMachine>;
  /** The only start, stop or migration of this group whose result counts. */
  inFlight: Operation | undefined;
  /** The time at which `inFlight` was requested. */
  inFlightSinceUs?: Microseconds | undefined;
  /** The time at which the current start was decided. `startedUs` is the time at which the last one completed. */
  decidedUs: Microseconds;
  startedUs: Microseconds;
  /** The last failed operation as text, for the status and the log. */
  lastFailure: string | undefined;
  /** Set from when the peer runs or may run the group too, until it has given it up (reclaim.ts). */
  rivalry?:
    | { readonly kind: 'seen' | 'possible' }
    | { readonly kind: 'takenFrom'; readonly generation: number }
    | undefined;
  /** When this node last drew the clients back after that. */
  reclaimedUs?: Microseconds;
  /** The resource, as written, whose start has failed since the group's last start began. */
  failedResource?: string | undefined;
  /** In haresources mode, the back-off of a group that runs nowhere (haresources/retry-failed.ts). */
  retry?: GroupRetry | undefined;
  /** In crm mode, since when the colocated resources have had no failure on the peer, or have not run there. */
  seenOnPeer?: { readonly healthySinceUs?: Microseconds; readonly idleSinceUs?: Microseconds } | undefined;
  /** Set while the group runs without a resource that neither node can start. `dueUs` is its next try. */
  partial?: { readonly resource: string; readonly failures: number; readonly dueUs?: Microseconds } | undefined;
  /** Set while a line that the previous daemon left incomplete stays so. `dueUs` is the next try of its missing end. */
  adoptedPart?: { readonly dueUs?: Microseconds } | undefined;
  /** This node has had its try during the peer's present sickness. A further failure counts. */
  wasTriedForSickPeer?: true | undefined;
  /** An administrator has moved the line here, so it does not follow its data to the peer until that has been away. */
  wasMovedByCommand?: true | undefined;
  /** The delays of retries (back-off.ts). */
  backOff?: { readonly [Action in RetriedAction]?: FailedAttempts | undefined } | undefined;
  /** The time at which the group last left the state `running` on this node. */
  ranUntilUs?: Microseconds | undefined;
  /** True for a group that was added after boot and is yet to be probed, and false afterwards. */
  isNew?: boolean | undefined;
  /** Whether the peer is migrating the group here, so that it may run here without having been started here. */
  isArriving?: boolean | undefined;
  /** In haresources mode, the IDs of added services that may run here unnoticed. The phase is that of the first. */
  addedServices?:
    | { readonly phase: 'due' | 'found'; readonly ids: readonly string[] }
    | { readonly phase: 'asked'; readonly ids: readonly string[]; readonly operation: number }
    | undefined;
  /** In crm mode, the next check that the resource is still stopped. `operation` is set until the agent answers. */
  stoppedCheck?: { readonly dueUs: Microseconds; readonly operation?: number } | undefined;
  /** The notification variables that describe the other instances of its clone to the agent. */
  notifyVariables?: Readonly<Record<string, string>> | undefined;
  /** The schedule and the results of the recurring status checks of the group's resources. */
  readonly monitor: Monitor;
  /** In crm mode, the changed parameters that the agent was asked to reload. `operation` is set until it answers. */
  newParameters?: { readonly resources: ResourceList; readonly operation?: number } | undefined;
  /** Whether monitors are suspended because a plan is about to demote or stop the instance. */
  isMonitorSuspended?: boolean | undefined;
  /** The probe in progress, or one whose consequence is not decided yet (probe.ts). */
  probe: Probe | undefined;
  /**
   * The result of the probe that led to the current stop. It stays in the report for a peer that may have found the
   * same group.
   */
  releasedProbeResult?: ProbeResult | undefined;
  /** Set by `pairbeat unmanage`, and only while the group runs here (unmanage.ts). */
  unmanaged: Unmanaged | undefined;
}

/**
 * The subject of the handover in progress. Its phase is the state of the handover machine
 * (haresources/handover-machine.ts).
 */
export interface Handover {
  /**
   * The cause on the giving node, where `carrier` is a lost link signal and `ipfail` means that the peer reaches more
   * ping nodes. On the taking node it is `peer`.
   */
  readonly reason: 'standby' | 'failback' | 'ipfail' | 'carrier' | 'check' | 'peer';
  /**
   * The scope is `local` (this node's groups in haresources), `foreign` or `all`. `keys` names the groups that move.
   */
  readonly scope: StandbyScope;
  readonly keys: readonly string[];
  /** The command that awaits the outcome, if a local command caused the handover. */
  readonly requestId: number | undefined;
  readonly startedUs: Microseconds;
  /**
   * On the giving node, the groups that did not fit into one step and still have to be stopped. A step is the handling
   * of one event, and its work is limited so that keepalives are not delayed.
   */
  yetToStop?: readonly string[] | undefined;
  /** On the taking node, whether the giver has begun to stop the groups. */
  moving: boolean;
  /**
   * On a node that takes from a Heartbeat 3 peer, the time since which the peer reports itself stable again without
   * having sent `done`.
   */
  stableSinceUs?: Microseconds | undefined;
}

/** A takeover command that waits for the peer to hand the groups over (haresources/takeover.ts). */
export interface PendingTakeover {
  readonly requestId: number;
  readonly keys: readonly string[];
  /** The time at which the command fails with a timeout. */
  readonly limitUs: Microseconds;
  /**
   * The takeover request (`question`), which is repeated at `atUs` unless the peer has begun. It is absent in the state
   * of an earlier release, which asked only once. The command fails if a repetition is still needed at `untilUs`.
   */
  again?: { readonly question: Message; readonly atUs: Microseconds; readonly untilUs: Microseconds };
}

/**
 * Creates the state of a stopped group. Every rule reads each of possibly hundreds of groups in every step, so all
 * groups get the same fields in the same order, including rarely used ones: V8 then finds a field three times as fast.
 * An object literal that begins with a spread would get a layout of its own.
 */
export function createGroup(configuration: GroupConfiguration, stopRetryMax: number): GroupState {
  const record = createOwnershipRecord(configuration.key, configuration.owner);
  record.isShared = configuration.isShared === true;
  const size = configuration.resources.length;
  const snapshot = begin(groupMachine, { size, stopRetryMax });
  return Object.assign(record, {
    configuration,
    isPending: false,
    wanted: configuration,
    leftOut: [],
    beingRemoved: [],
    snapshot,
    inFlight: undefined,
    decidedUs: 0,
    startedUs: 0,
    lastFailure: undefined,
    backOff: undefined,
    failedResource: undefined,
    retry: undefined,
    seenOnPeer: undefined,
    partial: undefined,
    adoptedPart: undefined,
    wasTriedForSickPeer: undefined,
    wasMovedByCommand: undefined,
    monitor: createMonitor(configuration),
    probe: undefined,
    unmanaged: undefined,
    awaitsPeerReload: undefined,
    stoppedDependents: undefined,
    inFlightSinceUs: undefined,
    ranUntilUs: undefined,
    isNew: undefined,
    isArriving: undefined,
    addedServices: undefined,
    stoppedCheck: undefined,
    notifyVariables: undefined,
    newParameters: undefined,
    isMonitorSuspended: undefined,
    releasedProbeResult: undefined,
  });
}

const noResources: readonly ResourceConfiguration[] = [];

/** Returns the resources that this node reports as belonging to the group. */
export const activeResources = ({ isPending, configuration }: GroupState): readonly ResourceConfiguration[] =>
  isPending ? noResources : configuration.resources;

/** Returns whether the whole configured list of resources is active. */
export const isListSettled = ({ isPending, configuration, wanted }: GroupState): boolean =>
  !isPending && configuration.resources === wanted?.resources;

/**
 * Sets whether the group may run on both nodes. When it stops being shared, the peer may be starting it just now. So
 * this node does not start it until the peer has acknowledged the next report, whose version `unpublished` stands for.
 */
export function changeSharing(group: GroupState, isShared: boolean): void {
  if (group.isShared && !isShared) group.withdrawnAtVersion = unpublished;
  group.isShared = isShared;
}

/**
 * Sets the owner, which is the node that may start the group without an offer. Earlier reports may have permitted the
 * peer to start the group, so it must acknowledge the change like a withdrawn offer. `withdrawnAtVersion` is the
 * version of our report that the peer must acknowledge before the group may start here.
 */
export function changeOwner(group: GroupState, owner: NodeName): void {
  if (owner === group.owner) return;
  group.owner = owner;
  group.configuration = { ...group.configuration, owner };
  group.withdrawnAtVersion = unpublished;
}
