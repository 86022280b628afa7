/**
 * Applies the cluster properties `batch-limit`, `node-action-limit` and `migration-limit` to a running plan.
 * plan-runner.ts asks here before it begins a task. A task that finds no room waits until another one is done.
 *
 * Starts, stops, promotions, demotions and notifications count on their node. A live migration counts once in total and
 * on both nodes, until the source has stopped after it, because the arrival and that stop begin without an order.
 * Monitors and probes are not tasks, and are not limited.
 */
import type { CrmTask } from '../crm-plan.ts';
import type { RunningPlan } from './crm-state.ts';

/** `forget` calls no agent, and `arrive` is counted with its `migrate`. */
export const isCounted = ({ task }: CrmTask): boolean => task !== 'forget' && task !== 'arrive';

/** Returns the tasks that count against the limits now. `isUnderWay` tells that of a migration that has departed. */
export function tasksInProgress(
  { tasks, begun, done }: RunningPlan,
  isUnderWay: (migration: CrmTask) => boolean,
): CrmTask[] {
  return tasks.filter(
    (task, at) => begun.has(at) && isCounted(task) && (!done.has(at) || (task.task === 'migrate' && isUnderWay(task))),
  );
}

/** Returns whether `task` may begin beside the tasks that are in progress. */
export function hasRoomFor(task: CrmTask, { limits }: RunningPlan, inProgress: readonly CrmTask[]): boolean {
  if (limits === undefined || !isCounted(task)) return true;
  const isBelow = (count: number, limit: number | undefined): boolean => limit === undefined || count < limit;
  const migrations = inProgress.filter((other) => other.task === 'migrate').length;
  const others = inProgress.filter((other) => other.task !== 'migrate');
  const here = others.filter(({ node }) => node === task.node).length;
  const isMigration = task.task === 'migrate';
  const onBusiestNode = isMigration ? Math.max(here, others.length - here) : here;
  return (
    isBelow(inProgress.length, limits.total) &&
    isBelow(onBusiestNode + migrations, limits.perNode) &&
    (!isMigration || isBelow(migrations, limits.migrations))
  );
}
