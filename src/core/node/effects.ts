/**
 * Everything the core can ask for, as data. The driver carries effects out in the order given. An effect that must
 * not happen before a record is durable waits inside the core for `recordPersisted`; stop and release never wait.
 */

import type { LogEffect } from '../base/log-level.ts';
import type { Problem } from '../base/result.ts';
import type { GroupKey, NodeName } from '../base/types.ts';
import type { PingTarget, ResourceConfiguration } from '../config/configuration.ts';
import type { Field, Message } from '../transport/codec/message.ts';
import type { NodeStatus } from '../transport/events.ts';
import type { GroupRenamed, Operation } from './agents.ts';
import type { CrmQuestion } from './crm-plan.ts';
import type { StartEvidence } from './evidence.ts';
import type { FenceAction } from './fencing/settings.ts';
import type { FailoverRecord } from './milestones.ts';

export type NodeEffect =
  /** For the transport machine. */
  | { readonly type: 'send'; readonly message: Message; readonly dest?: NodeName }
  | {
      readonly type: 'advertise';
      readonly status: NodeStatus;
      readonly deadtimeMs: number;
      readonly fields: readonly Field[];
      readonly immediately: boolean;
    }
  /** Run an agent. `start` comes from the ownership gate alone and carries what made it permissible (S2). */
  | { readonly type: 'operation'; readonly operation: Operation; readonly evidence?: StartEvidence }
  /** These run here already and are left alone for now: the guardian has to know of them. Not answered. */
  | { readonly type: 'keep'; readonly operations: readonly Operation[] }
  /** All own addresses of this node, at once. */
  | { readonly type: 'releaseAddresses'; readonly operations: readonly Operation[] }
  /** A group consists of these now, in this order: the guardian stops by it. Whatever of it runs goes on running. */
  | { readonly type: 'regroup'; readonly group: GroupKey; readonly resources: readonly ResourceConfiguration[] }
  /** Nothing is called for it; the guardian goes by it. */
  | ({ readonly type: 'rename' } & GroupRenamed)
  /** Make durable, then answer `recordPersisted`. Content is JSON text without secrets. */
  | { readonly type: 'persist'; readonly recordId: number; readonly name: string; readonly content: string }
  /** Become a new incarnation: next generation on disk, then `rejoin` to the transport and `rejoined` to the node. */
  | { readonly type: 'rejoin'; readonly atLeast?: number }
  /** A milestone of a failover, for the journal and the waterfall. */
  | { readonly type: 'record'; readonly record: FailoverRecord }
  /** Something was said or has happened in the cluster: for hooks and other listeners outside. Decides nothing. */
  | { readonly type: 'clusterEvent'; readonly event: ClusterEvent }
  /** The peer wants a DRBD resource outdated here: the agent host runs drbdadm, then `outdateDone`. */
  | { readonly type: 'outdate'; readonly id: number; readonly resource: string }
  /** Have the device put an end to the target; then `fenceResult` with the attempt's number, always. */
  | {
      readonly type: 'fence';
      readonly attempt: number;
      readonly device: string;
      readonly action: FenceAction;
      readonly target: NodeName;
      readonly timeoutMs: number;
    }
  /** The target of an attempt is heard: call it back. It still ends with `fenceResult`, which counts for nothing. */
  | { readonly type: 'endFence'; readonly attempt: number }
  /**
   * Ask a fence device whether it is there and knows the target, or (`power`) only whether the target has power; then
   * `fenceDeviceProbed`.
   */
  | {
      readonly type: 'probeFenceDevice';
      readonly device: string;
      readonly target: NodeName;
      readonly timeoutMs: number;
      readonly power?: true;
    }
  /** Crm mode: what is to run where? Then `planned`, unless the planner is lost. */
  | { readonly type: 'ask'; readonly question: CrmQuestion }
  /** For tools: an attribute of a node as it was last said; without a value it is gone. */
  | ({ readonly type: 'attribute' } & AttributeValue)
  /** Ask each address once for an echo; `pingAnswer` tells of those that answer. */
  | { readonly type: 'ping'; readonly targets: readonly PingTarget[] }
  /** Answer of a command. */
  | {
      readonly type: 'reply';
      readonly requestId: number;
      readonly ok: boolean;
      readonly problem?: Problem;
      readonly final: boolean;
    }
  /** The daemon may end now. `keepHost`: something could not be stopped. */
  | { readonly type: 'exit'; readonly code: number; readonly keepHost: boolean }
  | LogEffect;

export interface AttributeValue {
  readonly node: NodeName;
  readonly name: string;
  readonly value?: string;
  /** Only for those who ask for it by name. */
  readonly isHidden?: boolean;
}

export interface ClusterEvent {
  /** The text fields of the message, `t` and `src` among them. */
  readonly fields: Readonly<Record<string, string>>;
  /** Status of the node in `src` before this event. */
  readonly formerStatus: string;
}
