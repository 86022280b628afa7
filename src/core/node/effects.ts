/**
 * The output of the node machine: every action that it can request, as data. The engine passes `send` and `advertise`
 * to the transport, and the daemon's driver executes the rest in order. An action that needs a durable record is
 * emitted only after the `recordPersisted` event; stops and releases never wait. Effects are recorded in the journal,
 * so their names must stay.
 *
 * Terms:
 * - The node machine is the daemon's pure state machine, which takes events and returns effects.
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 * - The guardian is the part of the agent host that stops the resources if the daemon dies or hangs.
 * - The planner is the process that stores the CIB and runs the scheduler.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - The transport is the state machine that sends and receives packets.
 */

import type { LogEffect } from '../base/log-level.ts';
import type { Problem } from '../base/result.ts';
import type { GroupKey, NodeName } from '../base/types.ts';
import type { PingTarget, ResourceConfiguration } from '../config/configuration.ts';
import type { Field, Message } from '../transport/codec/message.ts';
import type { NodeStatus } from '../transport/events.ts';
import type { AgentAction, GroupRenamed, Operation, StartAction } from './agents.ts';
import type { CrmQuestion } from './crm-plan.ts';
import type { Permit } from './evidence.ts';
import type { FenceAction } from './fencing/settings.ts';
import type { UnfenceAction } from './fencing/unfencing-state.ts';
import type { FailoverRecord } from './milestones.ts';

export type NodeEffect =
  /** Has the transport send one message. Without `dest`, it is addressed to the whole cluster. */
  | { readonly type: 'send'; readonly message: Message; readonly dest?: NodeName }
  /** Sets the content of future keepalives. With `immediately`, the transport sends one now. */
  | {
      readonly type: 'advertise';
      readonly status: NodeStatus;
      readonly deadtimeMs: number;
      readonly fields: readonly Field[];
      readonly immediately: boolean;
    }
  /**
   * Runs an agent. Only ownership/gate.ts emits a `start`, together with the reason why the peer cannot be running the
   * resource: S2 (every start has true evidence).
   */
  | { readonly type: 'operation'; readonly operation: Operation<StartAction>; readonly evidence: Permit }
  | {
      readonly type: 'operation';
      readonly operation: Operation<Exclude<AgentAction, StartAction>>;
      readonly evidence?: undefined;
    }
  /**
   * Adds resources that already run to the guardian's inventory, without calling an agent. There is no result. The
   * guardian stops only what is in its inventory, so it would otherwise leave them running.
   */
  | { readonly type: 'keep'; readonly operations: readonly Operation[] }
  /**
   * Removes all of this node's service addresses at once. `operations` holds a stop for each address, and each gets its
   * own result.
   */
  | { readonly type: 'releaseAddresses'; readonly operations: readonly Operation[] }
  /** Gives the guardian a group's new resource list, which sets the stop order. Running resources keep running. */
  | { readonly type: 'regroup'; readonly group: GroupKey; readonly resources: readonly ResourceConfiguration[] }
  /** Renames a group in the guardian's inventory, without calling an agent. */
  | ({ readonly type: 'rename' } & GroupRenamed)
  /** Writes a state file durably, then sends `recordPersisted`. The content is JSON without secrets. */
  | { readonly type: 'persist'; readonly recordId: number; readonly name: string; readonly content: string }
  /**
   * Starts a new incarnation: the driver stores the next generation, then sends `rejoin` to the transport and
   * `rejoined` to the node. `atLeast` is a lower bound for that generation, which the peer has proposed.
   */
  | { readonly type: 'rejoin'; readonly atLeast?: number }
  /**
   * Writes a failover milestone to the journal. The journal is the daemon's recording of its events, from which the
   * phases of a failover are measured.
   */
  | { readonly type: 'record'; readonly record: FailoverRecord }
  /** Reports a message or a status change to hooks and other listeners. No decision depends on it. */
  | { readonly type: 'clusterEvent'; readonly event: ClusterEvent }
  /** Outdates a DRBD resource for the peer: the agent host runs drbdadm, and `outdateDone` follows. */
  | { readonly type: 'outdate'; readonly id: number; readonly resource: string }
  /** Fences the target with a device. A `fenceResult` with the attempt's number always follows. */
  | {
      readonly type: 'fence';
      readonly attempt: number;
      readonly device: string;
      readonly action: FenceAction;
      readonly target: NodeName;
      readonly timeoutMs: number;
    }
  /** Cancels an attempt because its target is alive. Its `fenceResult` still follows, and is ignored. */
  | { readonly type: 'endFence'; readonly attempt: number }
  /**
   * Checks that a fence device is reachable and knows the target. With `power`, queries only the target's power state.
   * `fenceDeviceProbed` follows.
   */
  | {
      readonly type: 'probeFenceDevice';
      readonly device: string;
      readonly target: NodeName;
      readonly timeoutMs: number;
      readonly power?: true;
    }
  /** Has the agent host stop feeding the watchdog for good, so that it resets this machine. */
  | { readonly type: 'resetByWatchdog' }
  /** Runs a fence agent on behalf of this node itself, for storage fencing. `unfenceResult` follows. */
  | {
      readonly type: 'unfence';
      readonly id: number;
      readonly device: string;
      readonly action: UnfenceAction;
      readonly timeoutMs: number;
    }
  /** Crm mode: requests a plan from the planner. `planned` follows, unless the planner is lost. */
  | { readonly type: 'ask'; readonly question: CrmQuestion }
  /** Publishes an attribute's latest value for commands to read. Without a value, the attribute is deleted. */
  | ({ readonly type: 'attribute' } & AttributeValue)
  /** Sends one echo request to each address. Each reply causes a `pingAnswer`. */
  | { readonly type: 'ping'; readonly targets: readonly PingTarget[] }
  /** Replies to a command. A reply that is not `final` is followed by another. */
  | {
      readonly type: 'reply';
      readonly requestId: number;
      readonly ok: boolean;
      readonly problem?: Problem;
      readonly final: boolean;
    }
  /** Ends the daemon. `keepHost` leaves the agent host running, because a resource could not be stopped. */
  | { readonly type: 'exit'; readonly code: number; readonly keepHost: boolean }
  | LogEffect;

export interface AttributeValue {
  readonly node: NodeName;
  readonly name: string;
  readonly value?: string;
  /** The attribute is private: it is returned only when queried by name. */
  readonly isHidden?: boolean;
}

export interface ClusterEvent {
  /** The text fields of the message, including `t` and `src`. */
  readonly fields: Readonly<Record<string, string>>;
  /** The status of the `src` node before this event. */
  readonly formerStatus: string;
}
