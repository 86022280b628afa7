/**
 * The complete state of the node machine, which decides on membership, fencing and the ownership of groups. `stepNode`
 * (step.ts) changes it in place. A group is a line of haresources, or a single resource in crm mode.
 *
 * The state is plain data, because the journal stores it in checkpoints. A renamed field needs a line in
 * journal/recording/former-names.ts.
 *
 * Terms:
 * - A report holds the group states that a node sends in every keepalive.
 * - The agent host is the separate process that runs resource agents and outlives the daemon.
 * - A stall means that the daemon did not run for longer than the deadtime.
 * - The node machine takes events and returns effects.
 * - An incarnation is one run of a daemon, until it exits or stalls.
 */

import { begin, type StoredSnapshot } from '../base/machine.ts';
import type { Problem } from '../base/result.ts';
import { createTimers, type Timers } from '../base/timers.ts';
import { type Microseconds, usPerMs } from '../base/types.ts';
import type { ResourceConfiguration } from '../config/configuration.ts';
import type { StopOrderTable } from '../config/resources/stop-order.ts';
import type { FallbackStage, LeaseView } from '../lease/view.ts';
import type { Field } from '../transport/codec/message.ts';
import { type AttributeStore, createAttributes } from './attributes/attributes-state.ts';
import { type ClientQueries, createClientQueries } from './clients/client-queries-state.ts';
import { createDopd, type DopdState } from './clients/dopd-state.ts';
import { type CrmState, createCrm } from './crm/crm-state.ts';
import type { NodeEffect } from './effects.ts';
import { createFencing, type FencingState } from './fencing/fencing-state.ts';
import { fencingPolicyOf } from './fencing/policy.ts';
import type { StandbyRequest } from './groups/command-types.ts';
import { createGroup, type GroupState, type Handover, type PendingTakeover } from './groups/group-state.ts';
import type { FormerGroup } from './groups/renaming/former-group.ts';
import { handoverMachine } from './haresources/handover-machine.ts';
import { type ConfigurationExchange, createConfigurationExchange } from './membership/exchange-state.ts';
import { membershipMachine } from './membership/membership-machine.ts';
import { type LastPersisted, type LastPublished, nothingPersisted, nothingPublished } from './output-state.ts';
import type { OwnershipRecord } from './ownership/ownership-record.ts';
import type { ReportStage } from './ownership/report-state.ts';
import { type PeerState, unknownPeer } from './peer-state.ts';
import { type CarrierState, createCarrier } from './ping/carrier-state.ts';
import { createReach, type ReachState } from './ping/reach-state.ts';
import type { RecoveryState } from './recovery/recovery-state.ts';
import type { NodeOptions } from './settings.ts';

export interface OwnAddresses {
  readonly port: number;
  /** The machine's addresses on all devices, including service addresses. */
  readonly addresses: readonly string[];
  /** The addresses that any resource has mentioned since the daemon started. */
  readonly served: readonly string[];
  /**
   * The cached value of the keepalive field `pbaddr` (the addresses to use if the heartbeat links fail), and the
   * resource lists from which it was computed.
   */
  readonly cached?: { readonly resources: readonly (readonly ResourceConfiguration[])[]; readonly text: string };
}

/** A past split brain, which the status shows until an administrator acknowledges it. */
export interface SplitRecord {
  readonly sinceUs: Microseconds;
  readonly healedUs: Microseconds;
  readonly groups: readonly string[];
}

export interface NodeState {
  options: NodeOptions;
  /** The comparison of the peer's configuration files with ours. */
  readonly exchange: ConfigurationExchange;
  nowUs: Microseconds;
  /** The increasing number of this incarnation, which is stored on disk. */
  generation: number;
  bootUs: Microseconds;
  /** The start of the wait for the peer (`initdead`): the boot, or the rejoin after a stall. */
  waitingSinceUs: Microseconds;
  /** The length of that wait. It is extended while the peer is heard but does not receive our packets. */
  waitMs: number;
  /** This node's stage: joining, member, paused (after a stall), leaving or left. Read it with `stageOf`. */
  membership: StoredSnapshot<typeof membershipMachine>;
  /** Whether an agent host is connected, so that agents can run. */
  hostReady: boolean;
  /** This node has no state from an earlier run, so any running resource was started before the cluster existed. */
  firstStart: boolean;
  readonly peer: PeerState;
  groups: GroupState[];
  /** The phase of a planned move of groups between the nodes. `handover` says which groups move, and why. */
  handoverPhase: StoredSnapshot<typeof handoverMachine>;
  handover: Handover | undefined;
  /** An `hb_takeover` command that waits for the peer to hand the groups over. */
  pendingTakeover: PendingTakeover | undefined;
  /** The lasting standby of haresources mode (standby-state.ts). */
  standby?: boolean;
  /** A handover request that waits for a Heartbeat 3 peer (haresources/heartbeat3/deferred-standby.ts). */
  deferredStandby?: { readonly request: StandbyRequest; readonly untilUs: Microseconds } | undefined;
  /** The `cl_status clientstatus` queries that await the peer's reply. */
  readonly questions: ClientQueries;
  /** The version of this node's report, which grows with every change. */
  reportVersion: number;
  /** What was last sent to the peer, and (`persisted`) written to disk, so that only changes are repeated. */
  readonly published: LastPublished;
  readonly persisted: LastPersisted;
  /**
   * For each recent configuration, the groups that contained a resource, by the resource's short digest
   * (groups/resource-lists.ts). Two groups that had identical resources at the same time hold two resources, and not
   * one that has moved.
   */
  resourceHolderHistory?: readonly ReadonlyMap<string, ReadonlySet<string>>[];
  /**
   * Groups that are no longer configured here, but that the peer may still report (groups/renaming/former-names.ts).
   */
  formerGroups?: readonly FormerGroup[];
  /** The stop order of the previous daemon. It applies until there is a CIB (groups/removed.ts). */
  formerOrder?: StopOrderTable;
  /** The cached digest of the resource lists, which every step needs. */
  listsMemo: { readonly present: readonly (readonly ResourceConfiguration[])[]; readonly digest: string } | undefined;
  /** Numbers the agent operations, so that each result can be matched to its request. */
  nextOperationId: number;
  /** Numbers the writes to disk. */
  nextRecordId: number;
  /** The group keys of pending probes, by operation ID. */
  readonly probes: Map<number, string>;
  /** This incarnation has ended, usually by a stall, and the node must rejoin. */
  rejoinDue: boolean;
  /** The next generation has been requested, and is being written to disk. */
  rejoinAsked: boolean;
  /** The new generation was requested because the peer rejects the current one. No resource is released for that. */
  renewing?: boolean;
  /**
   * Crm mode: names with a failed stop on the peer that are not in the configuration yet. They block a group that is
   * added with that name.
   */
  deferredFailedStops?: readonly string[];
  split: SplitRecord | undefined;
  /** The announcements that have failed, by the resource as it is written (groups/unannounced.ts). */
  unannounced?: Map<string, AnnouncementRetry>;
  /** The ping nodes, and how many of them each node reaches. */
  readonly reach: ReachState;
  /** The link signal of the network devices. */
  readonly carrier: CarrierState;
  readonly attributes: AttributeStore;
  /**
   * Haresources mode, once a node has checks: the groups whose failback the checks have held back, and for each group
   * the earliest time for another request to move it (haresources/checks.ts).
   */
  checkMoves?: { readonly owed: Set<string>; readonly askAgainUs: Map<string, Microseconds> };
  /** Present once either node has had a complaint. */
  recovery?: RecoveryState;
  /** The open requests to mark a DRBD resource as outdated. */
  readonly dopd: DopdState;
  readonly fencing: FencingState;
  /** Present while this node runs resources only under a lease, because the pair has a witness. */
  lease?: LeaseView | undefined;
  /** Present while a pair with a witness falls back on its fence devices. */
  fallback?: FallbackStage | undefined;
  /** When this leaving node began to wait for the peer to take its vote. */
  cedingSinceUs?: Microseconds;
  /** Present only in crm mode. */
  readonly crm?: CrmState;
  /** This machine's addresses. Absent until they have been read, and in journals of older releases. */
  ownAddresses?: OwnAddresses;
  /** The problems that persist until their cause ends, for the status display. */
  readonly alarms: Map<string, Alarm>;
  readonly timers: Timers;
  /** Set while the pair is idle: the last keepalive had no effect, and its repetition will have none (idle.ts). */
  idle: IdleKeepalive | undefined;
  /** The effects of the current step. */
  effects: NodeEffect[];
}

export function createNode(options: NodeOptions, generation: number): NodeState {
  return {
    options,
    exchange: createConfigurationExchange(),
    nowUs: 0,
    generation,
    bootUs: 0,
    waitingSinceUs: 0,
    waitMs: options.initdeadMs,
    membership: begin(membershipMachine, undefined),
    hostReady: false,
    firstStart: false,
    peer: unknownPeer(),
    groups: options.groups.map((configuration) => createGroup(configuration, options.stopRetryMax)),
    handoverPhase: begin(handoverMachine, undefined),
    handover: undefined,
    pendingTakeover: undefined,
    questions: createClientQueries(),
    reportVersion: 0,
    published: nothingPublished(),
    persisted: nothingPersisted(),
    listsMemo: undefined,
    nextOperationId: 1,
    nextRecordId: 1,
    probes: new Map(),
    rejoinDue: false,
    rejoinAsked: false,
    split: undefined,
    reach: createReach(options.reach),
    carrier: createCarrier(),
    attributes: createAttributes(),
    dopd: createDopd(),
    fencing: createFencing(),
    ...(options.crm === undefined && options.awaitsCib !== true ? {} : { crm: createCrm() }),
    alarms: new Map(),
    timers: createTimers(),
    idle: undefined,
    effects: [],
  };
}

export const stageOf = (state: NodeState): ReportStage => state.membership.value;

/**
 * Returns when the wait for an unheard peer ends. The timer and the rules must share this rounding, because `waitMs`
 * may be fractional. Otherwise the timer could fire just before the rules consider the wait over.
 */
export const waitsUntilUs = ({ waitingSinceUs, waitMs }: NodeState): Microseconds =>
  waitingSinceUs + Math.round(waitMs * usPerMs);

/**
 * Returns whether this node is the group's owner, which may start it without the peer's permission. In haresources mode
 * that is the node named on its line.
 */
export function isOwnerOf(state: NodeState, holding: Pick<OwnershipRecord, 'owner'>): boolean {
  return holding.owner === state.options.self;
}

interface AnnouncementRetry {
  readonly resource: ResourceConfiguration;
  readonly delayUs: Microseconds;
  readonly dueUs: Microseconds;
  /** The ID of the last attempt. */
  readonly operation?: number;
}

export interface Alarm {
  readonly problem: Problem;
  readonly sinceUs: Microseconds;
}

/** The peer's last keepalive, which had no effect under these options. */
export interface IdleKeepalive {
  readonly options: NodeOptions;
  readonly fields: readonly Field[];
  readonly generation: number;
  /** The transport's count of changes in the peer's liveness. */
  readonly linkViewVersion: number;
}

/**
 * Returns whether a takeover needs a confirmation that the peer is off: safety rule S8 (with fencing, silence alone
 * permits no start). `pairRule` covers fence devices that only the peer has, or that were removed while it was
 * silent.
 */
export function needsProof({ options, fencing }: NodeState): boolean {
  return fencingPolicyOf(options) !== 'silence' || fencing.pairRule.kind === 'proof';
}

/**
 * Returns whether the peer runs Heartbeat 3, which is recognized by a `status` message without Pairbeat's version
 * field, `pbver`.
 */
export const isHeartbeat3Peer = (state: NodeState): boolean => state.peer.product === 'heartbeat';
