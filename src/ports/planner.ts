/**
 * The planner seen from the daemon: a process of its own, at normal priority, that has the cluster's configuration and the policy.
 * Parsing and deciding take longer there than a keepalive may wait. It remembers nothing that the daemon relies on: when it dies
 * or does not answer, the next one begins anew.
 */

import type { Problem } from '../core/base/result.ts';
import type { AlertAgent } from '../core/config/configuration.ts';
import type { CrmConfiguration } from '../core/config/crm-configuration.ts';
import type { FenceDevice } from '../core/config/fencing/fence-device.ts';
import type { CrmPlan, CrmQuestion } from '../core/node/crm-plan.ts';
import type { FenceAction } from '../core/node/fencing/settings.ts';
import type { PermanentWish } from '../core/node/script-messages.ts';

/** What an agent is called with in crm mode. With passwords: to the agent host, never into a log, a journal or a status. */
export interface AgentCall {
  readonly resource: string;
  readonly class: string;
  readonly provider?: string;
  readonly type: string;
  readonly parameters: Readonly<Record<string, string>>;
  /** What its agent is told besides, as `OCF_RESKEY_CRM_meta_*`: the node, and of an instance of a clone that. */
  readonly told?: Readonly<Record<string, string>>;
  /** Parameters that go with one operation only, by its name and interval: `monitor 10000`. */
  readonly operations?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** What the CIB says of fencing; what is absent is for ha.cf and pairbeat.conf to say. */
export interface ConfiguredFencing {
  /** Those that this node can use against the other one, in the order in which they are tried. With passwords. */
  readonly devices: readonly FenceDevice[];
  readonly peerCanFence: boolean;
  readonly action?: FenceAction;
  readonly timeoutMs?: number;
  /** How long the node that has less to lose waits before it strikes. */
  readonly delayMs?: number;
  /** This node always waits so long, and the other one another time. */
  readonly fixedDelayMs?: number;
  readonly probeIntervalMs?: number;
}

export interface Configured {
  readonly configuration: CrmConfiguration;
  /** By the names that the resources of `configuration` have for them. */
  readonly calls: Readonly<Record<string, AgentCall>>;
  readonly fencing: ConfiguredFencing;
  readonly alerts: readonly AlertAgent[];
}

/** A permanent attribute that a script has handed over, until it is committed. */
export interface PendingAttribute extends PermanentWish {
  readonly id: number;
}

/** What the configuration store has to know of the pair. */
export interface PairState {
  /** Another word for each incarnation of the peer; empty: nobody is there to talk to. */
  readonly peerLife: string;
  /** The key of the cluster is good enough to believe a configuration that came under it. */
  readonly isStrong: boolean;
  /** This node has put an end to the other one. */
  readonly hasFenced: boolean;
  /** How many resources run here. */
  readonly held: number;
}

export interface PlannerHandlers {
  /** At the start, and whenever another configuration is in force. */
  configured(configured: Configured): void;
  planned(plan: CrmPlan): void;
  /** How things are, for a tool that reads the status; `undefined` before the node has booted. */
  situation(): CrmQuestion | undefined;
  /** The configuration store has something to say to the peer's. */
  toPeer(body: Uint8Array): void;
  /** Of what was owed: in force, or never will be. */
  attributesSettled(ids: readonly number[]): void;
  /** For the log. There may be an answer all the same: from the last good version. */
  problem(problem: Problem): void;
  /** It is gone, or has not answered in time, and another one is being started. Open questions are not answered any more. */
  lost(reason: string): void;
}

export interface Planner {
  open(handlers: PlannerHandlers): void;
  /** One at a time; a new question takes the place of an open one. */
  requestPlan(question: CrmQuestion): void;
  /** Look again at the configuration on the disk. */
  reload(): void;
  /** Whenever it has changed; a new planner is told by itself. */
  setPairState(state: PairState): void;
  /** Permanent attributes to commit: all that are owed. Whenever that has changed; a new planner is told by itself. */
  setPendingAttributes(pending: readonly PendingAttribute[]): void;
  /** What the peer's configuration store has said. */
  fromPeer(body: Uint8Array): void;
  close(): void;
}
