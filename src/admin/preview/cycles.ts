/** Orders that contradict one another, in words: the steps of each circle, and which constraint to take out. */
import type { Action, Decision } from '../../core/scheduler/model.ts';

export interface OrderCycle {
  readonly actions: readonly string[];
  /** The last of the configured orders that close the circle. */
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

/** `web_start_0` */
export function operationKeyOf({ key, task, resource, intervalMs }: Action): string {
  return task === 'pseudo' || resource === undefined ? key : `${resource.id}_${task}_${intervalMs}`;
}

function nameOf(step: Action): string {
  return step.task === 'pseudo' || step.node === undefined
    ? operationKeyOf(step)
    : `${operationKeyOf(step)} on ${step.node.name}`;
}
