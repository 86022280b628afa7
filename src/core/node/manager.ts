/**
 * The interface between the node machine (step.ts) and its two resource managers, haresources/manager.ts and
 * crm/manager.ts. A manager decides which groups run where. Adopting, starting, stopping and monitoring a group is
 * shared code (groups/), and the ownership gate judges every start. A manager is a set of plain functions that keep
 * their data in `NodeState`, and managers.ts selects it.
 *
 * Terms:
 * - The node machine is the daemon's pure state machine, which takes events and returns effects.
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - The planner is the process that stores the CIB and runs the scheduler.
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 */

import type { Problem } from '../base/result.ts';
import type { Message } from '../transport/codec/message.ts';
import type { Operation, OperationResult } from './agents.ts';
import type { NodeCommand, NodeEvent } from './events.ts';
import type { GroupState } from './groups/group-state.ts';
import type { ManagerTraits } from './manager-traits.ts';
import type { CrmReport } from './ownership/report-state.ts';
import type { NodeState } from './state.ts';

export interface Manager extends ManagerTraits {
  /** Handles a message of the peer whose type has no shared handler (peer-messages.ts). It ignores unknown types. */
  readonly message: (state: NodeState, message: Message) => void;
  /** Handles a plan, or the loss of the planner. */
  readonly plannerEvent: (state: NodeState, event: Extract<NodeEvent, { type: 'planned' | 'plannerLost' }>) => void;
  /** Called after a reload has been applied to the groups. */
  readonly reconfigured: (state: NodeState) => void;
  /**
   * Called at the end of a step, to write the manager's own records if they have changed. A step is the handling of one
   * event.
   */
  readonly persist: (state: NodeState) => void;
  /** Applies the manager's rules, once in every round. */
  readonly settle: (state: NodeState) => void;
  /**
   * Applies the manager's rule for one group, such as starting it. This runs for each group in every round, before
   * `settle`.
   */
  readonly settleGroup: (state: NodeState, group: GroupState) => void;
  /** Returns, as text, the manager's decisions that other rules depend on. A change causes another round. */
  readonly decisionSummary: (state: NodeState) => string;
  /** Called when a start, stop or migration has ended, after the group's state machine has taken the result. */
  readonly operationFinished: (state: NodeState, operation: Operation, result: OperationResult) => void;
  /**
   * Called with the result of a probe. A probe is the single status check that finds out whether the group `key`
   * already runs.
   */
  readonly probed: (state: NodeState, key: string, result: OperationResult) => void;
  /**
   * Called when the monitor with this interval finds a resource failed. Returns true if the manager handles the
   * recovery, and false if the shared rules are to restart it in place.
   */
  readonly handleMonitorFailure: (
    state: NodeState,
    group: GroupState,
    intervalMs: number,
    fields: FailureFields,
  ) => boolean;
  /**
   * Called when the monitor with this interval finds the resource running. Crm mode then marks an earlier failure as
   * recovered.
   */
  readonly seenRunning: (state: NodeState, group: GroupState, intervalMs: number) => void;
  /** Whether a monitor that times out counts as a failure. Otherwise its result is unknown. */
  readonly isTimeoutFailure: boolean;
  /** Stops the groups of a node that is leaving the cluster. This runs in every round until nothing is held. */
  readonly leave: (state: NodeState) => void;
  /**
   * Carries out a standby or takeover command. The reply goes to the command with this `requestId`, possibly in a later
   * step.
   */
  readonly move: (state: NodeState, command: MoveCommand, requestId: number) => void;
  /** Clears the failures of one group, or of all, for a cleanup. */
  readonly clearFailures: (state: NodeState, key: string | undefined) => void;
  /** Returns the crm part of the state that keepalives carry to the peer, if there is one. */
  readonly crmReport: (state: NodeState) => CrmReport | undefined;
}

/** The details of a failed monitor, as the fields of its log message. */
export type FailureFields = Readonly<Record<string, string | number>>;

export type MoveCommand = Extract<NodeCommand, { verb: 'standby' | 'takeover' }>;

/** Sends the final reply to a command: success, or the problem. */
export function replyToCommand(state: NodeState, requestId: number, problem: Problem | undefined): void {
  if (problem === undefined) state.effects.push({ type: 'reply', requestId, ok: true, final: true });
  else state.effects.push({ type: 'reply', requestId, ok: false, problem, final: true });
}
