/**
 * The port through which the daemon uses the planner in crm mode. The planner is a separate process at normal priority
 * that holds the cluster configuration (CIB) and runs the scheduler, because parsing and scheduling take longer than a
 * keepalive may be delayed. The daemon relies on nothing that the planner remembers, so a planner that dies or hangs is
 * simply replaced. The adapter is in `src/io/planner`.
 *
 * The data types here are sent between processes and stored as JSON, and two releases must be able to read them. So a
 * renamed property needs its old name in `src/io/planner/message-names.ts`.
 *
 * A question (`CrmQuestion`) is the state of both nodes and their resources, and a plan is the scheduler's list of
 * actions for it. The configuration store is the part of the planner that keeps the CIB in step on both nodes.
 */

import type { Problem } from '../core/base/result.ts';
import type { AlertAgent } from '../core/config/configuration.ts';
import type { CrmConfiguration } from '../core/config/crm-configuration.ts';
import type { FenceDevice } from '../core/config/fencing/fence-device.ts';
import type { PermanentChange } from '../core/node/clients/script-messages.ts';
import type { CrmPlan, CrmQuestion } from '../core/node/crm-plan.ts';
import type { FenceAction } from '../core/node/fencing/settings.ts';
import type { Outline, Outlook } from './outlook.ts';

/**
 * The agent and parameters of one resource in crm mode. They may contain passwords, so they go to the agent host but
 * never into a log, the journal or a status.
 */
export interface AgentCall {
  readonly resource: string;
  readonly class: string;
  readonly provider?: string;
  readonly type: string;
  readonly parameters: Readonly<Record<string, string>>;
  /**
   * Meta attributes that the agent gets as `OCF_RESKEY_CRM_meta_*`, such as the node and the details of a clone
   * instance.
   */
  readonly metaAttributes?: Readonly<Record<string, string>>;
  /** Parameters that apply to one operation only, by its name and interval, for example `monitor 10000`. */
  readonly operations?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Meta attributes that apply to one operation only, such as its `role`. The keys are those of `operations`. */
  readonly operationMeta?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** The fencing settings from the CIB. For an absent setting, ha.cf and pairbeat.conf apply. */
export interface ConfiguredFencing {
  /**
   * The devices that this node can use against the peer, in the order in which they are tried. They include passwords.
   */
  readonly devices: readonly FenceDevice[];
  /** The devices that act on this node and may fence storage, so that it must unfence itself with them. */
  readonly ownDevices?: readonly FenceDevice[];
  /** Whether the peer has a device that it can use against this node. */
  readonly peerCanFence: boolean;
  /** The types of those devices. A planner of release 1.2.0 does not send them. */
  readonly peerTypes?: readonly string[];
  readonly action?: FenceAction;
  readonly timeoutMs?: number;
  /**
   * How long the node that runs fewer resources waits before it fences, so that the two nodes do not fence each other.
   */
  readonly delayMs?: number;
  /** A delay that this node always waits. The peer has a different one. */
  readonly fixedDelayMs?: number;
  /** How often each device is tested. With 0, it is tested only at startup and when it is new. */
  readonly probeIntervalMs?: number;
}

/** The part of the active CIB that the daemon needs. */
export interface Configured {
  readonly configuration: CrmConfiguration;
  /** The agent calls, by the names that the resources in `configuration` refer to. */
  readonly calls: Readonly<Record<string, AgentCall>>;
  /** All secrets of the CIB, which the daemon masks in the output of agents. Absent if there are none. */
  readonly secrets?: readonly string[];
  readonly fencing: ConfiguredFencing;
  readonly alerts: readonly AlertAgent[];
  /** Set with `enable-acl=true`: the control sockets then let only root change anything. */
  readonly areOperatorsReadOnly?: boolean;
  /** The daemon sets `stonith-enabled=true` once fence devices or a witness work. */
  readonly fencingWhenReady?: { readonly firstDeviceWorks: boolean };
  /** It is missing from a configuration that an earlier release has stored. */
  readonly outline?: Outline;
}

/** A change of a permanent attribute that an agent has requested and that is not committed yet. */
export interface PendingAttribute extends PermanentChange {
  readonly id: number;
}

/**
 * The state of the pair, as far as the configuration store needs it. If the CIB was changed on both nodes while they
 * were apart, `hasFenced` and then `held` help decide whose version wins.
 */
export interface PairState {
  /** Identifies the current run of the peer's daemon. It is empty if the peer is not reachable. */
  readonly peerIncarnation: string;
  /** The cluster's authentication is strong enough to accept a configuration from the peer. */
  readonly isStrong: boolean;
  /** This node has fenced the peer. */
  readonly hasFenced: boolean;
  /** The number of resources that run on this node. */
  readonly held: number;
}

export interface PlannerHandlers {
  /** Called at the start, and whenever another configuration becomes active. */
  configured(configured: Configured): void;
  planned(plan: CrmPlan): void;
  /** Answers `requestOutlook`, without an outlook if the question was about another configuration. */
  assessed(id: number, outlook: Outlook | undefined): void;
  /** Returns the current cluster state for a command that reads the status, or undefined before the node has booted. */
  situation(): CrmQuestion | undefined;
  /** Called with a message from the local configuration store to the peer's. */
  toPeer(body: Uint8Array): void;
  /** Called with the IDs of pending attributes that have been committed or finally rejected. */
  attributesSettled(ids: readonly number[]): void;
  /** Called with a problem for the log. A plan may still follow, based on the last good configuration. */
  problem(problem: Problem): void;
  /** The planner has died or hung, and a new one is being started. An outstanding request gets no answer. */
  lost(reason: string): void;
}

export interface Planner {
  open(handlers: PlannerHandlers): void;
  /** Requests a plan. A new request replaces an outstanding one. */
  requestPlan(question: CrmQuestion): void;
  /** Requests an outlook for the status. `isTwoNode` says whether one node alone has quorum. */
  requestOutlook(question: CrmQuestion, isTwoNode: boolean): void;
  /** Reads the configuration from disk again. */
  reload(): void;
  /** Must be called after each change. The adapter repeats the last state to a new planner. */
  setPairState(state: PairState): void;
  /** Sets the complete list of permanent attributes to commit. The adapter repeats the last list to a new planner. */
  setPendingAttributes(pending: readonly PendingAttribute[]): void;
  /** Delivers a message from the peer's configuration store. */
  fromPeer(body: Uint8Array): void;
  close(): void;
}
