/**
 * Collects the data for the notifications of clones with `notify=true`, as part of the plan that the planner (the
 * process that runs the scheduler) sends to the daemon: which instances are active or promoted on which nodes, and
 * which are about to start, stop, be promoted or be demoted. Agents receive it as `OCF_RESKEY_CRM_meta_notify_*`.
 * Entries have the form `db:0@node1`. `notifyOf` also tells which notification a single action of the transition
 * delivers.
 */
import type { CrmNotification, CrmNotify } from '../core/node/crm-plan.ts';
import { type Action, type Clone, type Decision, type Primitive, promoted } from '../core/scheduler/model.ts';
import { primitivesOf } from '../core/scheduler/resource-queries.ts';
import { resourceKeyOf } from './resource-keys.ts';

/**
 * Returns the notification data for each resource key in such a clone: `db` for all instances of an anonymous clone,
 * `db:0` for a unique instance.
 */
export function notificationsOf({ cluster, transition }: Decision): Record<string, CrmNotification> {
  const clones = cluster.resources.filter(
    (resource) => resource.kind === 'clone' && resource.notify,
  ) as readonly Clone[];
  const notifications: Record<string, CrmNotification> = {};
  for (const clone of clones) {
    const primitives = primitivesOf(clone);
    for (const key of new Set(primitives.map(resourceKeyOf)))
      notifications[key] = notificationOf(
        // In a unique clone each instance has its own key but must hear of all the others, so nothing is filtered out.
        primitives.filter((primitive) => resourceKeyOf(primitive) === key || clone.unique),
        transition,
        // As in Pacemaker, a node counts as available even while it is lost.
        cluster.nodes.map(({ name }) => name),
        clone.promotable,
      );
  }
  return notifications;
}

function notificationOf(
  instances: readonly Primitive[],
  transition: readonly Action[],
  nodes: readonly string[],
  hasRoles: boolean,
): CrmNotification {
  const instancesWithTask = (task: Action['task']): string[] =>
    transition.flatMap((action) => {
      const instance = instances.find((candidate) => candidate === action.resource);
      return action.task !== task || instance === undefined || action.node === undefined
        ? []
        : [`${instance.id}@${action.node.name}`];
    });
  const running = (isWanted: (role: number) => boolean): string[] =>
    instances.flatMap(({ id, active }) =>
      active.filter(({ role }) => isWanted(role)).map(({ node }) => `${id}@${node.name}`),
    );
  return {
    start: instancesWithTask('start'),
    stop: instancesWithTask('stop'),
    promote: instancesWithTask('promote'),
    demote: instancesWithTask('demote'),
    active: running(() => true),
    // An inactive instance has no node (`db:1@`), and an available node has no instance (`@node1`).
    inactive: instances.filter(({ active }) => active.length === 0).map(({ id }) => `${id}@`),
    promoted: running((role) => role === promoted),
    // Roles are ordered numbers, with `promoted` as the highest. A clone that is not promotable leaves this list empty.
    unpromoted: running((role) => hasRoles && role < promoted),
    available: nodes.map((name) => `@${name}`),
  };
}

/** Maps the name of a clone's pseudo-action, before or after a task, to the operation that agents are told about. */
const operationsByEvent: Readonly<Record<string, CrmNotify['operation']>> = {
  start: 'start',
  running: 'start',
  stop: 'stop',
  stopped: 'stop',
  promote: 'promote',
  promoted: 'promote',
  demote: 'demote',
  demoted: 'demote',
};

/** Returns the type and operation of a notify action, from its key, such as `db:0_post_notify_running_0 node1`. */
export function notifyOf({ key }: Action): CrmNotify | undefined {
  const [, type, event = ''] = /_(pre|post)_notify_([a-z]+)_0 /.exec(key) ?? [];
  const operation = operationsByEvent[event];
  return operation === undefined ? undefined : { type: type === 'pre' ? 'pre' : 'post', operation };
}
