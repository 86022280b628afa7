/**
 * The types of a decoded report. A report describes a node and the ownership state of each of its groups, and every
 * keepalive carries it to the peer. report.ts has the wire format. In crm mode the report also carries the
 * coordinator's orders (`CrmReport`).
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 * - The planner is the process that stores the CIB and runs the scheduler.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - An offer is a reported state that lets the peer start the group.
 */
import type { NodeName } from '../../base/types.ts';
import type { CrmFailure, CrmNotification, CrmNotify } from '../crm-plan.ts';
import type { NetworkStatement } from './network-report.ts';
import type { OwnershipState } from './ownership-state.ts';

/**
 * The result of a probe as the peer sees it: still in progress, the group's address runs here, only other resources run
 * here, or nothing does. A node also reports `nothing` for a copy that it stops whatever the peer has found.
 */
export type ProbeResult = 'probing' | 'address' | 'service' | 'nothing';

export const isFoundRunning = (result: ProbeResult | undefined): boolean =>
  result === 'address' || result === 'service';

/**
 * The ranks of a copy that a probe has found, lowest first: it has failed, it was started outside the cluster, or the
 * cluster has started it. Of two copies, the higher one stays. The index is its code on the wire.
 */
export const copyRanks = ['failed', 'stray', 'cluster'] as const;
export type CopyRank = (typeof copyRanks)[number];

/** A resource of a group, by its ID. A `reserved` one is configured but not active yet (groups/reservations.ts). */
export interface ReportedResource {
  readonly id: string;
  readonly reserved: boolean;
}

/**
 * The sender's membership. It is `joining` while it first waits for its peer, `leaving` while it shuts down, and
 * `paused` after its daemon did not run for longer than the deadtime.
 */
export type ReportStage = 'joining' | 'member' | 'leaving' | 'left' | 'paused';

/** What a report says about one group. */
export interface GroupStatement {
  readonly key: string;
  readonly ownership: OwnershipState;
  /**
   * Whether the sender took the group over without fencing since both nodes last agreed. Such a holder yields after a
   * split brain.
   */
  readonly takenUnfenced: boolean;
  /** Whether the group is under `pairbeat unmanage` on the sender, so that it is not handed over. */
  readonly unmanaged?: boolean;
  /**
   * Whether the configuration leaves it unmanaged on the sender, so that it keeps running when the sender's daemon
   * ends.
   */
  readonly staysRunning?: boolean;
  /**
   * Whether clients could reach the group's address on the sender, judging by the carrier of its device. It is absent
   * if unknown.
   */
  readonly served?: boolean;
  /** Present while the sender is probing the group, or stopping it because of a probe. */
  readonly probeResult?: ProbeResult;
  /** Present if the probe has found something running. Releases up to 1.0.0 do not send it. */
  readonly copyRank?: CopyRank;
  /** The node that may start the group without an offer, according to the sender. */
  readonly owner: string;
  /** The resources of the group. They are sent only when the digest `lists` is not enough (groups/reservations.ts). */
  readonly resources?: readonly ReportedResource[];
}

export interface Report {
  /**
   * Grows with every change of the report. `ack` is the version of the receiver's report that the sender has acted on.
   */
  readonly version: number;
  readonly ack: number;
  /**
   * The generation of the incarnation whose report version `ack` acknowledges, or 0 if the sender has seen none.
   * Versions start again in each run of a daemon, so `ack` alone would be ambiguous.
   */
  readonly ackGeneration: number;
  readonly stage: ReportStage;
  readonly groups: readonly GroupStatement[];
  /** Present only if the sender has ping nodes: outside addresses, such as routers, that test its connectivity. */
  readonly pings?: PingReport;
  /** The service networks that the sender is checking. Releases up to 1.0.0 do not send them. */
  readonly networks?: readonly NetworkStatement[];
  /**
   * The generation of the peer that the sender has fenced. A node that reads its own generation here knows that the
   * fencing failed.
   */
  readonly fenced?: number;
  /** The digest of the resource lists of all groups. An older release does not send it. */
  readonly lists?: string;
  /** The sender is in the lasting standby of haresources mode. Releases up to 1.0.0 ignore it. */
  readonly standby?: true;
  /** Derived on receipt: the sender has given a group up, and its release does not retry beside a node in standby. */
  readonly abandonsGroup?: true;
  /** Present only in crm mode. */
  readonly crm?: CrmReport;
}

/** The unmanaged resources that the peer last held (unmanaged-at-peer.ts). */
export interface UnmanagedAtPeer {
  readonly node: string;
  readonly groups: readonly string[];
  /** All other resources that the peer listed. */
  readonly others: readonly string[];
}

/**
 * The number of ping nodes that answer the sender: `live` now, and `disputed` when it found the split brain that is
 * being resolved.
 */
export interface PingReport {
  readonly live: number;
  readonly disputed?: number;
}

/** A resource that is no longer in the CIB, with the resources that it keeps on its node (groups/pins.ts). */
export interface RemovedResource {
  readonly key: string;
  readonly agent: string;
  readonly pins: readonly string[];
}

/** A clone notification that the coordinator orders. */
export interface NotifyCall extends CrmNotify {
  /** The ID, which is unique within the coordinator's incarnation. */
  readonly id: string;
  readonly resource: string;
}

/**
 * The part of a report that exists only in crm mode. Orders are repeated in every report until they are carried out.
 */
export interface CrmReport {
  /** The node that the sender regards as the coordinator. */
  readonly coordinator: NodeName;
  /** Whether the sender can be the coordinator: it is a member, has a configuration, and its planner works. */
  readonly canCoordinate: boolean;
  /** The beginning of the digest of the sender's configuration. */
  readonly configuration: string;
  /** The groups that the coordinator orders the receiver to stop. Starts are ordered by offers. */
  readonly stops: readonly string[];
  /**
   * The clone instances, which may run on both nodes, that the receiver is to start. An offer cannot order that,
   * because it would mean that they do not run on the sender.
   */
  readonly starts: readonly string[];
  /** The instances on the receiver that a plan demotes or stops, and whose monitors are suspended until then. */
  readonly suspendedMonitors?: readonly string[];
  /** The instances on the sender whose agents may be setting promotion scores (crm/promotion-scores.ts). */
  readonly scoring?: readonly string[];
  /** The groups that the receiver is to migrate to the sender. */
  readonly moves: readonly string[];
  /** The clone notifications that the receiver is to deliver. */
  readonly calls: readonly NotifyCall[];
  /** The IDs of the receiver's notification calls that the sender has finished. */
  readonly answered: readonly string[];
  /** By instance, the notification variables for every operation on these clones on the receiver. */
  readonly notifications: Readonly<Record<string, CrmNotification>>;
  /** The sender's failures. They carry no ages, so the receiver counts from when it first saw each one. */
  readonly failures: readonly Omit<CrmFailure, 'ageMs'>[];
  /** The resources that need a restart, usually because their parameters have changed. */
  readonly outdated?: readonly string[];
  /** The removed resources that may still run on the sender. An older release does not send them. */
  readonly removed?: readonly RemovedResource[];
  /** By resource, the former name that its agent on the sender still receives (groups/renaming/agent-names.ts). */
  readonly formerNames?: Readonly<Record<string, string>>;
  /**
   * Set if the sender coordinates, and its own plan says that the receiver is to fence it, for example after a failed
   * stop.
   */
  readonly requestsFencing?: true;
  /** With `priority-fencing-delay`, the total priority of the resources that the sender holds. */
  readonly fencePriority?: number;
}

/** The part of a manager's state that remembers the peer's unmanaged resources. */
export interface UnmanagedAtPeerStore {
  unmanagedAtPeer?: UnmanagedAtPeer | undefined;
  /** The record as it was last written to disk. It is absent as long as there has been nothing to write. */
  unmanagedAtPeerRecorded?: string;
}
