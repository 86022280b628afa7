/** The whole state of the node machine: membership, groups, handover, timers. Plain data, one place. */

import { begin, type StoredSnapshot } from '../base/machine.ts';
import type { Problem } from '../base/result.ts';
import { createTimers, type Timers } from '../base/timers.ts';
import { type Microseconds, usPerMs } from '../base/types.ts';
import type { ResourceConfiguration } from '../config/configuration.ts';
import type { StopOrderTable } from '../config/resources/stop-order.ts';
import type { Field } from '../transport/codec/message.ts';
import { type AttributeStore, createAttributes } from './attributes/attributes-state.ts';
import { type ClientQueries, createClientQueries } from './clients/client-queries-state.ts';
import { createDopd, type DopdState } from './clients/dopd-state.ts';
import { type CrmState, createCrm } from './crm/crm-state.ts';
import type { NodeEffect } from './effects.ts';
import { createFencing, type FencingState } from './fencing/fencing-state.ts';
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
import type { NodeOptions } from './settings.ts';

export interface OwnAddresses {
  readonly port: number;
  /** On all devices, service addresses among them. */
  readonly addresses: readonly string[];
  /** Named by a resource at any time since this process began. */
  readonly served: readonly string[];
  /** What may be told of them, and the resource lists that it was made from. */
  readonly cached?: { readonly resources: readonly (readonly ResourceConfiguration[])[]; readonly text: string };
}

export interface SplitRecord {
  readonly sinceUs: Microseconds;
  readonly healedUs: Microseconds;
  readonly groups: readonly string[];
}

export interface NodeState {
  options: NodeOptions;
  /** In what the peer's files differ from ours. */
  readonly exchange: ConfigurationExchange;
  nowUs: Microseconds;
  generation: number;
  bootUs: Microseconds;
  /** `initdead` counts from here: boot, or the rejoin after an own pause. */
  waitingSinceUs: Microseconds;
  waitMs: number;
  membership: StoredSnapshot<undefined>;
  hostReady: boolean;
  /** Neither node has left a trace on this disk: what runs here was running before there was a cluster. */
  firstStart: boolean;
  readonly peer: PeerState;
  groups: GroupState[];
  handoverPhase: StoredSnapshot<undefined>;
  handover: Handover | undefined;
  pendingTakeover: PendingTakeover | undefined;
  /** Waits for a real Heartbeat (haresources/heartbeat3/deferred-standby.ts). */
  deferredStandby?: { readonly request: StandbyRequest; readonly untilUs: Microseconds } | undefined;
  readonly questions: ClientQueries;
  reportVersion: number;
  readonly published: LastPublished;
  readonly persisted: LastPersisted;
  /** Of the last configurations: groups that had the same resource, by its short word (groups/resource-lists.ts). */
  twins?: readonly ReadonlyMap<string, ReadonlySet<string>>[];
  /** Groups that the configuration has ceased to name; the peer may still go by it (core/node/groups/renaming/former-names.ts). */
  formerGroups?: readonly FormerGroup[];
  /** In which order an earlier daemon let go; holds until there is a configuration (groups/removed.ts). */
  formerOrder?: StopOrderTable;
  /** The digest of these lists, which is asked for with every message. */
  listsMemo: { readonly present: readonly (readonly ResourceConfiguration[])[]; readonly digest: string } | undefined;
  nextOperationId: number;
  nextRecordId: number;
  /** Probes at boot by operation id: is this address configured although nobody started it? */
  readonly probes: Map<number, string>;
  /** This incarnation ended with an own pause. */
  rejoinDue: boolean;
  rejoinAsked: boolean;
  /** The new generation was asked for because the peer refuses this one: nothing is let go of for it. */
  renewing?: boolean;
  /** Of these the configuration is not known yet (crm mode): groups that it brings are held to it. */
  deferredFailedStops?: readonly string[];
  split: SplitRecord | undefined;
  readonly reach: ReachState;
  readonly carrier: CarrierState;
  readonly attributes: AttributeStore;
  readonly dopd: DopdState;
  readonly fencing: FencingState;
  /** Only in crm mode. */
  readonly crm?: CrmState;
  /** Where this machine can be reached; absent until it was looked up, and in journals of releases that did not. */
  ownAddresses?: OwnAddresses;
  readonly alarms: Map<string, Alarm>;
  readonly timers: Timers;
  /** Nothing followed from the last event, nor will from the same once more. */
  idle: IdleKeepalive | undefined;
  /** Effects of the step that is running. */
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

export const stageOf = (state: NodeState): ReportStage => state.membership.value as ReportStage;

/** When the wait for a peer that is not heard is over. Timer and rules go by this one sum: `waitMs` may have a fraction. */
export const waitsUntilUs = ({ waitingSinceUs, waitMs }: NodeState): Microseconds =>
  waitingSinceUs + Math.round(waitMs * usPerMs);

export function isOwnerOf(state: NodeState, holding: Pick<OwnershipRecord, 'owner'>): boolean {
  return holding.owner === state.options.self;
}

export interface Alarm {
  readonly problem: Problem;
  readonly sinceUs: Microseconds;
}

/** The keepalive of the peer that was heard last, and that had no effect, under these options. */
export interface IdleKeepalive {
  readonly options: NodeOptions;
  readonly fields: readonly Field[];
  readonly generation: number;
  readonly linkViewVersion: number;
}

/** S8: the only question that decides whether silence is enough. */
export function needsProof({ options, fencing }: NodeState): boolean {
  return options.fencing !== undefined || fencing.pairNeedsProof;
}

/** The other node is a real Heartbeat: it says `status` without `pbver`. */
export const isHeartbeat3Peer = (state: NodeState): boolean => state.peer.product === 'heartbeat';
