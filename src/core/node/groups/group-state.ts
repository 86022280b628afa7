/** A group of haresources and a handover of groups, as plain data in the node's state. */

import type { StoredSnapshot } from '../../base/machine.ts';
import { begin } from '../../base/machine.ts';
import type { Microseconds, NodeName } from '../../base/types.ts';
import type { GroupConfiguration, ResourceConfiguration, ResourceList } from '../../config/configuration.ts';
import type { Message } from '../../transport/codec/message.ts';
import type { Operation } from '../agents.ts';
import { createOwnershipRecord, type OwnershipRecord, unpublished } from '../ownership/ownership-record.ts';
import type { ProbeResult } from '../ownership/report-state.ts';
import type { StandbyScope, Unmanaged } from './command-types.ts';
import type { GroupContext } from './group-machine.ts';
import { groupMachine } from './group-machine.ts';
import type { Monitor } from './monitor-state.ts';
import { createMonitor } from './monitor-state.ts';

export interface Probe {
  /** Status calls in flight. */
  pending: readonly { readonly id: number; readonly index: number; readonly isRetry: boolean }[];
  /** Resources that run here, by index. */
  running: readonly number[];
  /** Started by an earlier daemon, and their status has never told the truth: "stopped" means nothing. */
  readonly unproven: readonly number[];
  readonly sinceUs: Microseconds;
  /** The administrator has been told, and the guardian. */
  isReported: boolean;
  /** The host has it on record, and would go on holding it. */
  recorded: boolean;
  /** Both nodes found it, and this one keeps it. */
  keepsHere: boolean;
  /** Another machine answers for its address. */
  conflict: boolean;
  /** Its stop had failed: only an agent that says that nothing runs ends the matter. */
  readonly followsFailedStop?: true;
  /** The resource was unmanaged when the probe began. It is taken as it is found, even if maintenance ends meanwhile. */
  readonly wasUnmanaged?: true;
  nextProbeUs: Microseconds;
}

export type RetriedAction = 'start' | 'stop';

/** Attempts in a row that did not succeed, and the earliest time of the next one. */
export interface FailedAttempts {
  readonly failures: number;
  readonly untilUs: Microseconds;
}

export interface GroupState extends OwnershipRecord {
  /** In force: what is started and stopped as this group. While a part of it changes, also what is on its way out. */
  configuration: GroupConfiguration;
  /**
   * None of its resources is in force yet, because they may still run in another group on either node (reconfigure.ts). A pending
   * group is not started or probed. Its `configuration` keeps the last known list, so that it can always be stopped.
   */
  isPending: boolean;
  /** What haresources says now; `undefined` once it does not name the group any more. */
  wanted: GroupConfiguration | undefined;
  /** No line has this name any more, and it goes on until the other node has read that too (haresources-line.ts). */
  awaitsPeerReload?: boolean | undefined;
  /** Resources (as written) that were to be added and did not start: not tried again before a reload or a cleanup. */
  leftOut: readonly string[];
  /** Of these, what ran before: stopped for the change, and not started again behind a resource that did not start. */
  stoppedDependents?: readonly string[] | undefined;
  /** What the present change stops for good. */
  beingRemoved: readonly ResourceConfiguration[];
  snapshot: StoredSnapshot<GroupContext>;
  /** The one operation of this group whose answer counts. */
  inFlight: Operation | undefined;
  /** When it was asked for. */
  inFlightSinceUs?: Microseconds | undefined;
  /** When the present start was decided, and when the last one was done. */
  decidedUs: Microseconds;
  startedUs: Microseconds;
  lastFailure: string | undefined;
  /** Delays retries (back-off.ts). */
  backOff?: { readonly [Action in RetriedAction]?: FailedAttempts | undefined } | undefined;
  /** When it last ceased to run on a node of this pair, as far as this one knows. */
  ranUntilUs?: Microseconds | undefined;
  /** Crm mode: not here when the daemon began, and not looked for since. */
  isNew?: boolean | undefined;
  /** The peer is sending it over: it may run here without having been started here. */
  isArriving?: boolean | undefined;
  /** What agents are told of the other instances of its clone. */
  notifyVariables?: Readonly<Record<string, string>> | undefined;
  readonly monitor: Monitor;
  /** Crm mode: offered to its agent while it runs. `operation`: it has not answered yet. */
  newParameters?: { readonly resources: ResourceList; readonly operation?: number } | undefined;
  /** Not asked for its status: a plan is about to take its role, or to stop it. */
  isMonitorSuspended?: boolean | undefined;
  /** It is open whether any of it ran when the daemon started, and what becomes of that. */
  probe: Probe | undefined;
  /** Of what was found and is being let go of: said to a peer that may have found the same. */
  releasedProbeResult?: ProbeResult | undefined;
  /** Somebody works on its services: hands off. Only while it runs here. */
  unmanaged: Unmanaged | undefined;
}

/** What the handshake that is under way is about; its phase is the state of the handover machine. */
export interface Handover {
  readonly reason: 'standby' | 'failback' | 'ipfail' | 'carrier' | 'peer';
  readonly scope: StandbyScope;
  readonly keys: readonly string[];
  readonly requestId: number | undefined;
  readonly startedUs: Microseconds;
  /** As giver: there were more than one step stops. */
  yetToStop?: readonly string[] | undefined;
  /** As taker: the giver has begun to stop what it gives. */
  moving: boolean;
  /** As taker from a real Heartbeat: it says again that nothing moves, without having said `done`. */
  stableSinceUs?: Microseconds | undefined;
}

export interface PendingTakeover {
  readonly requestId: number;
  readonly keys: readonly string[];
  readonly limitUs: Microseconds;
  /** Said again at this time unless the peer has begun; absent where an earlier version asked once. */
  again?: { readonly question: Message; readonly atUs: Microseconds; readonly untilUs: Microseconds };
}

/**
 * There may be hundreds, and every rule looks at each of them in every step. So all have the same fields in the same order, also
 * those that few will need: V8 finds a field three times as fast then. An object that begins with a spread has a layout of its own.
 */
export function createGroup(configuration: GroupConfiguration, stopRetryMax: number): GroupState {
  const record = createOwnershipRecord(configuration.key, configuration.owner);
  record.isShared = configuration.isShared === true;
  const size = configuration.resources.length;
  const snapshot: StoredSnapshot<GroupContext> = begin(groupMachine, { size, stopRetryMax });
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
    monitor: createMonitor(configuration),
    probe: undefined,
    unmanaged: undefined,
    awaitsPeerReload: undefined,
    stoppedDependents: undefined,
    inFlightSinceUs: undefined,
    ranUntilUs: undefined,
    isNew: undefined,
    isArriving: undefined,
    notifyVariables: undefined,
    newParameters: undefined,
    isMonitorSuspended: undefined,
    releasedProbeResult: undefined,
  });
}

const noResources: readonly ResourceConfiguration[] = [];

/** The resources that this node reports as belonging to the group. */
export const activeResources = ({ isPending, configuration }: GroupState): readonly ResourceConfiguration[] =>
  isPending ? noResources : configuration.resources;

/** The configured list of resources is in force as a whole. */
export const isListSettled = ({ isPending, configuration, wanted }: GroupState): boolean =>
  !isPending && configuration.resources === wanted?.resources;

/** The peer may be starting it because both could: as with an offer, it must have read that this is over. */
export function changeSharing(group: GroupState, isShared: boolean): void {
  if (group.isShared && !isShared) group.withdrawnAtVersion = unpublished;
  group.isShared = isShared;
}

/** What was said before may have permitted the peer to start it: as with an offer, it must have read the change. */
export function changeOwner(group: GroupState, owner: NodeName): void {
  if (owner === group.owner) return;
  group.owner = owner;
  group.configuration = { ...group.configuration, owner };
  group.withdrawnAtVersion = unpublished;
}
