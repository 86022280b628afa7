/**
 * Suspends the monitors of promotable instances that the current plan demotes or stops, until the planner's next
 * answer. Many databases exit when they are demoted, and that must not count as a failure. The coordinator applies this
 * to its own instances, and lists the peer's in its keepalives, so that the peer suspends those.
 *
 * The same applies to an instance that a plan promotes after notifications, once that plan has begun. Each notification
 * would wait for a monitor that is running, and clients wait for the promotion. That suspension has a time
 * limit, because the promotion may wait for a slow resource, or for a fencing that never succeeds.
 *
 * The planner is the process that stores the CIB and runs the scheduler. The coordinator is the node that runs the
 * scheduler's plan (Pacemaker's DC).
 */
import { arm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import type { CrmPlan } from '../crm-plan.ts';
import { findGroup } from '../groups/find-group.ts';
import type { NodeState } from '../state.ts';
import type { CrmState, RunningPlan } from './crm-state.ts';

type Suspended = NonNullable<CrmState['suspendedMonitors']>;

const beforePromotionMaxUs = 15 * usPerSecond;
/** The start of the name of each suspension's timer. It has no handler, and wakes the daemon at the limit. */
const timer = 'crm suspended monitors';

const promotableInstances = ({ groups }: NodeState): string[] =>
  groups.flatMap(({ configuration }) => configuration.roleOf ?? []);

const suspensionOf = ({ suspendedMonitors = [] }: CrmState, { instance, node }: Suspended[number]) =>
  suspendedMonitors.find((suspended) => suspended.instance === instance && suspended.node === node);

/**
 * Returns the promotable instances that a new plan demotes or stops. A demotion is a `stop` of the Promoted role, whose
 * `roleOf` names the instance. All other resources are monitored until their stop begins. An instance stays suspended
 * if the plan postpones it, or continues the promotion that an aborted one had prepared.
 */
export function instancesToSuspend(state: NodeState, crm: CrmState, plan: CrmPlan): Suspended {
  const withRole = new Set(promotableInstances(state));
  const stopping = plan.tasks.flatMap(({ task, resource, node }) => {
    const instance = findGroup(state, resource)?.configuration.roleOf ?? resource;
    return task === 'stop' && withRole.has(instance) ? [{ instance, node }] : [];
  });
  const continued = notifiedPromotions(state, plan).flatMap((promotion) => suspensionOf(crm, promotion) ?? []);
  const postponed = crm.suspendedMonitors?.filter(({ instance }) => plan.postponed?.includes(instance)) ?? [];
  return [...stopping, ...postponed, ...continued.map((suspension) => withLimit(state, suspension))];
}

function withLimit({ timers, nowUs }: NodeState, suspension: Suspended[number]): Suspended[number] {
  if (suspension.untilUs !== undefined) return suspension;
  const untilUs = nowUs + beforePromotionMaxUs;
  arm(timers, `${timer} ${suspension.instance} ${suspension.node}`, untilUs);
  return { ...suspension, untilUs };
}

/** Adds the instances that the plan promotes. Until it has begun, it may be waiting for the scores of their monitors. */
export function suspendForPromotions(state: NodeState, crm: CrmState, plan: RunningPlan): void {
  if (plan.begun.size === 0) return;
  const added = notifiedPromotions(state, plan)
    .filter((promotion) => suspensionOf(crm, promotion) === undefined)
    .map((promotion) => withLimit(state, promotion));
  if (added.length > 0) crm.suspendedMonitors = [...(crm.suspendedMonitors ?? []), ...added];
}

/** An instance that the plan also starts is left out, because its first monitor may set a promotion score. */
function notifiedPromotions(state: NodeState, { tasks, notifications = {} }: CrmPlan): Suspended {
  if (Object.keys(notifications).length === 0) return [];
  const starts = tasks.filter(({ task }) => task === 'start');
  return starts.flatMap(({ resource, node }) => {
    const instance = findGroup(state, resource)?.configuration.roleOf;
    if (instance === undefined || notifications[instance] === undefined) return [];
    return starts.some((start) => start.resource === instance && start.node === node) ? [] : [{ instance, node }];
  });
}

/**
 * Suspends the monitors on the coordinator itself. Without a peer, all promotable instances also wait for an open
 * question, whose answer may be the takeover. They do not wait for a planner that has failed to answer before.
 */
export function suspendOwnMonitors(state: NodeState, crm: CrmState): void {
  const mayTakeOver = state.peer.presence !== 'up' && crm.pendingQuestion !== undefined && crm.unanswered === 0;
  suspendMonitors(
    state,
    mayTakeOver ? promotableInstances(state) : suspendedMonitorsOn(state, crm, state.options.self),
  );
}

/** Returns the instances whose monitors are suspended on the node `name`. */
export const suspendedMonitorsOn = (
  { nowUs }: NodeState,
  { suspendedMonitors = [] }: CrmState,
  name: string,
): string[] => [
  ...new Set(
    suspendedMonitors.flatMap(({ instance, node, untilUs }) =>
      node === name && (untilUs === undefined || nowUs < untilUs) ? [instance] : [],
    ),
  ),
];

/** Suspends the monitors of exactly these instances on this node, and resumes all others. */
export function suspendMonitors({ groups }: NodeState, instances: readonly string[]): void {
  for (const group of groups) group.isMonitorSuspended = instances.includes(group.key);
}
