/**
 * What a resource manager is. Both managers keep what they run as groups (groups/): these are adopted, started, stopped, watched and
 * let go of in one way, and the ownership gate judges each start. A manager says which groups are to run where. Its functions
 * are plain, and what it knows is in the node's state; managers.ts picks them.
 */

import type { Problem } from '../base/result.ts';
import type { Operation, OperationResult } from './agents.ts';
import type { NodeCommand } from './events.ts';
import type { GroupState } from './groups/group-state.ts';
import type { ManagerTraits } from './manager-traits.ts';
import type { CrmReport } from './ownership/report-state.ts';
import type { NodeState } from './state.ts';

export interface Manager extends ManagerTraits {
  /** Its rules, in every round; they end when nothing follows any more. */
  readonly settle: (state: NodeState) => void;
  /** For each group in every round, before `settle`: what does not run here may be started. */
  readonly settleGroup: (state: NodeState, group: GroupState) => void;
  /** Whatever one of its rules decides and another one goes by: a change of it means another round. */
  readonly decisionSummary: (state: NodeState) => string;
  /** An operation of a group has ended; the group has drawn its consequences. */
  readonly operationFinished: (state: NodeState, operation: Operation, result: OperationResult) => void;
  /** The agent of a resource that nobody has started was asked whether it runs. */
  readonly probed: (state: NodeState, key: string, result: OperationResult) => void;
  /**
   * A resource that should run does not, by the monitor with this interval. True: what follows is up to the manager, and nothing
   * is started again in its place.
   */
  readonly handleMonitorFailure: (
    state: NodeState,
    group: GroupState,
    intervalMs: number,
    fields: FailureFields,
  ) => boolean;
  /** The monitor with this interval has found it running. */
  readonly seenRunning: (state: NodeState, group: GroupState, intervalMs: number) => void;
  /** A monitor that does not answer in time has failed; otherwise it has said nothing. */
  readonly isTimeoutFailure: boolean;
  /** This node leaves the cluster: what is still held is let go of. Called in every round until nothing is held. */
  readonly leave: (state: NodeState) => void;
  /** An operator wants groups moved. */
  readonly move: (state: NodeState, command: MoveCommand, requestId: number) => void;
  /** An operator says that the reason of failures is gone; of one group, or of all. */
  readonly clearFailures: (state: NodeState, key: string | undefined) => void;
  /** What the report says besides. */
  readonly crmReport: (state: NodeState) => CrmReport | undefined;
}

/** What its status said, as the log tells it. */
export type FailureFields = Readonly<Record<string, string | number>>;

export type MoveCommand = Extract<NodeCommand, { verb: 'standby' | 'takeover' }>;

export function replyToCommand(state: NodeState, requestId: number, problem: Problem | undefined): void {
  if (problem === undefined) state.effects.push({ type: 'reply', requestId, ok: true, final: true });
  else state.effects.push({ type: 'reply', requestId, ok: false, problem, final: true });
}
