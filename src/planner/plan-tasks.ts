/**
 * Converts the scheduler's transition into the tasks of a plan, which the daemon of the coordinator (Pacemaker's DC)
 * executes. The daemon gets only the actions that a node performs. Pseudo-actions, monitors and fencing are left out,
 * and the ordering through them is passed on to the remaining tasks. For example, `start a` -> `g_running_0` -> `start
 * b` becomes two tasks, the second with `after: [0]`.
 */

import type { CrmTask } from '../core/node/crm-plan.ts';
import type { Action, Decision, Resource, Task } from '../core/scheduler/model.ts';
import { notifyOf } from './notifications.ts';
import { resourceKeyOf, roleKey } from './resource-keys.ts';

/**
 * The daemon treats the promoted role as a resource of its own, so a promotion is a start and a demotion is a stop.
 * `forget` clears a fail count, and `migrate` and `arrive` are the two halves of a live migration.
 */
const daemonTasks: Partial<Record<Task, CrmTask['task']>> = {
  start: 'start',
  stop: 'stop',
  promote: 'start',
  demote: 'stop',
  clear_failcount: 'forget',
  notify: 'notify',
  migrate_to: 'migrate',
  migrate_from: 'arrive',
};

/** What the successors of an action must wait for. */
interface Prerequisites {
  /** Indexes of tasks. */
  readonly tasks: ReadonlySet<number>;
  /** Whether a node must be fenced first. */
  readonly fencing: boolean;
  /** Stops and demotions that the fencing implies, except those that one of `tasks` already waits for. */
  readonly lostStops: readonly string[];
}

/** A fence device gets no tasks, because the daemon uses it directly, without starting it as a resource. */
export const isFenceDevice = (resource: Resource): boolean => resource.kind === 'primitive' && resource.fenceDevice;

export function tasksOf(decision: Decision): CrmTask[] {
  const tasks: CrmTask[] = [];
  const prerequisitesAfter = new Map<Action, Prerequisites>();
  for (const action of decision.transition) {
    const { resource, node } = action;
    const task = daemonTasks[action.task];
    // The transition is sorted, so every predecessor of this action already has its entry.
    const inherited = (decision.after.get(action) ?? []).flatMap((earlier) => prerequisitesAfter.get(earlier) ?? []);
    const after = withoutTransitive(tasks, new Set(inherited.flatMap((earlier) => [...earlier.tasks])));
    const fencing = action.task === 'fence' || inherited.some((earlier) => earlier.fencing);
    const lostStops = new Set(inherited.flatMap((earlier) => earlier.lostStops));
    // An `implied` action calls no agent: the stop of a resource on a lost node is done by fencing that node.
    if (task === 'stop' && action.implied && resource?.kind === 'primitive' && !isFenceDevice(resource))
      lostStops.add(taskKeyOf(resource, action.task));

    if (
      // The action is no task for the daemon, so its own prerequisites are handed on to its successors.
      task === undefined ||
      action.implied ||
      node === undefined ||
      resource === undefined ||
      isFenceDevice(resource)
    ) {
      prerequisitesAfter.set(action, { tasks: after, fencing, lostStops: [...lostStops] });
      continue;
    }
    const notify = notifyOf(action);
    tasks.push({
      task,
      resource: taskKeyOf(resource, action.task),
      node: node.name,
      ...(notify === undefined ? {} : { notify }),
      after: [...after],
      // The daemon holds such a task back until the lost node is confirmed to be off. `afterLostStops` tells it which
      // resources on that node the task waits for.
      ...(fencing ? { afterFencing: true, afterLostStops: [...lostStops] } : {}),
    });
    // A notification passes the stops on the lost node on, so that each later one can tell that it follows them.
    const stillAwaited = task === 'notify' ? [...lostStops] : [];
    prerequisitesAfter.set(action, { tasks: new Set([tasks.length - 1]), fencing, lostStops: stillAwaited });
  }
  return tasks;
}

/**
 * Returns the key of the resource on which the daemon performs `task`: the primitive's ID, with the instance number in
 * a unique clone, and with a suffix for the promoted role.
 */
function taskKeyOf(resource: Resource, task: Task): string {
  if (resource.kind !== 'primitive') return resource.id;
  const key = resourceKeyOf(resource);
  return task === 'promote' || task === 'demote' ? roleKey(key) : key;
}

/** Returns `indexes` in ascending order, without those that another of them already waits for. */
function withoutTransitive(tasks: readonly CrmTask[], indexes: ReadonlySet<number>): Set<number> {
  const awaited = new Set<number>();
  const visit = (index: number): void => {
    for (const earlier of tasks[index]!.after) {
      if (awaited.has(earlier)) continue;
      awaited.add(earlier);
      visit(earlier);
    }
  };
  for (const index of indexes) visit(index);
  return new Set([...indexes].filter((index) => !awaited.has(index)).sort((left, right) => left - right));
}
