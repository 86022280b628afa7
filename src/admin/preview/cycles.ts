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

export function orderCyclesIn({ cycles, dependencies }: Decision): OrderCycle[] {
  return cycles.map((actions) => {
    const members = new Set(actions);
    // The dependencies within the cycle that come from an order constraint. `why.by` is the constraint's ID.
    const closing = dependencies.filter(
      ({ action, others, why }) =>
        why.rule === 'order' &&
        why.by !== undefined &&
        members.has(action) &&
        others.some((other) => members.has(other)),
    );
    const last = closing.at(-1)?.why.by;
    return { actions: actions.map(nameOf), ...(last === undefined ? {} : { dropConstraint: last }) };
  });
}

/** Returns the key by which Pacemaker names an action, such as `web_start_0`. */
export function operationKeyOf({ key, task, resource, intervalMs }: Action): string {
  return task === 'pseudo' || resource === undefined ? key : `${resource.id}_${task}_${intervalMs}`;
}

function nameOf(action: Action): string {
  return action.task === 'pseudo' || action.node === undefined
    ? operationKeyOf(action)
    : `${operationKeyOf(action)} on ${action.node.name}`;
}
