/**
 * Suspends the monitors of promotable instances that the current plan demotes or stops, until the planner's next
 * answer. Many databases exit when they are demoted, and that must not count as a failure. The coordinator applies this
 * to its own instances, and lists the peer's in its keepalives, so that the peer suspends those.
 *
 * The planner is the process that stores the CIB and runs the scheduler. The coordinator is the node that runs the
 * scheduler's plan (Pacemaker's DC).
 */
import type { CrmPlan } from '../crm-plan.ts';
import { findGroup } from '../groups/find-group.ts';
import type { NodeState } from '../state.ts';
import type { CrmState } from './crm-state.ts';

/**
 * Returns the promotable instances that the plan demotes or stops. A demotion is a `stop` of the Promoted role, whose
 * `roleOf` names the instance. All other resources are monitored until their stop begins.
 */
export function instancesToSuspend(state: NodeState, { tasks }: CrmPlan): NonNullable<CrmState['suspendedMonitors']> {
  const withRole = new Set<string>(state.groups.flatMap(({ configuration }) => configuration.roleOf ?? []));
  return tasks.flatMap(({ task, resource, node }) => {
    const instance = findGroup(state, resource)?.configuration.roleOf ?? resource;
    return task === 'stop' && withRole.has(instance) ? [{ instance, node }] : [];
  });
}

/** Returns the instances whose monitors are suspended on the node `name`. */
export const suspendedMonitorsOn = ({ suspendedMonitors = [] }: CrmState, name: string): string[] => [
  ...new Set(suspendedMonitors.flatMap(({ instance, node }) => (node === name ? [instance] : []))),
];

/** Suspends the monitors of exactly these instances on this node, and resumes all others. */
export function suspendMonitors({ groups }: NodeState, instances: readonly string[]): void {
  for (const group of groups) group.isMonitorSuspended = instances.includes(group.key);
}
