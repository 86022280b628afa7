/**
 * Tracks the operations that the daemon has sent to the agent host and that have no result yet. It guarantees exactly
 * one result for each operation, even if the host dies, or if both the host and the daemon release an address.
 *
 * The agent host is the separate process that runs resource agents. An operation is one agent action, such as a start.
 *
 * When an urgent release of an address gets no prompt answer, the daemon removes the address itself. The host may still
 * answer later, and only the first result counts.
 */

import type { Operation, OperationOutcome, OperationResult } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';

export interface PendingOperations {
  add(operation: Operation): void;
  has(operation: Operation): boolean;
  isEmpty(): boolean;
  /**
   * Delivers a result, unless the operation is unknown or already has one. `isFollowed` is passed on, and tells the
   * daemon that further messages have already arrived, so that it can handle them together.
   */
  answer(result: OperationResult, isFollowed?: boolean): void;
  /** This and `answerAll` make up a result for operations that the host will never answer. */
  answerOne(operation: Operation, outcome: OperationOutcome, reason: string): void;
  answerAll(outcome: OperationOutcome, reason: string): void;
}

export function createPendingOperations(clock: Clock, deliver: PendingOperations['answer']): PendingOperations {
  const waiting = new Map<number, { readonly startedUs: number }>();

  const answer = (result: OperationResult, isFollowed = false): void => {
    if (waiting.delete(result.id)) deliver(result, isFollowed);
  };
  const answerId = (id: number, outcome: OperationOutcome, reason: string): void => {
    const nowUs = clock.nowUs();
    answer({ id, outcome, reason, startedUs: waiting.get(id)?.startedUs ?? nowUs, finishedUs: nowUs });
  };

  return {
    add: (operation) => void waiting.set(operation.id, { startedUs: clock.nowUs() }),
    has: (operation) => waiting.has(operation.id),
    isEmpty: () => waiting.size === 0,
    answer,
    answerOne: (operation, outcome, reason) => answerId(operation.id, outcome, reason),
    answerAll(outcome, reason) {
      for (const id of [...waiting.keys()]) answerId(id, outcome, reason);
    },
  };
}
