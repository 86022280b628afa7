/**
 * Describes the cycles that the scheduler has found among order constraints, for `pairbeat simulate` and
 * `crm_simulate`. The actions in a cycle wait for each other, so none of them can run. Each description lists the
 * actions, and suggests a constraint to remove.
 */
import type { Action, Decision } from '../../core/scheduler/model.ts';

export interface OrderCycle {
  readonly actions: readonly string[];
  /** The ID of the last configured order constraint that is part of the cycle. */
  readonly dropConstraint?: string;
}

export function orderCyclesIn({ cycles, dependencies: needs }: Decision): OrderCycle[] {
  return cycles.map((steps) => {
    const members = new Set(steps);
    const closing = needs.filter(
      ({ action: step, others, why }) =>
        why.rule === 'order' && why.by !== undefined && members.has(step) && others.some((other) => members.has(other)),
    );
    const last = closing.at(-1)?.why.by;
    return { actions: steps.map(nameOf), ...(last === undefined ? {} : { dropConstraint: last }) };
  });
}

/** Returns the key by which Pacemaker names an action, such as `web_start_0`. */
export function operationKeyOf({ key, task, resource, intervalMs }: Action): string {
  return task === 'pseudo' || resource === undefined ? key : `${resource.id}_${task}_${intervalMs}`;
}

function nameOf(step: Action): string {
  return step.task === 'pseudo' || step.node === undefined
    ? operationKeyOf(step)
    : `${operationKeyOf(step)} on ${step.node.name}`;
}
