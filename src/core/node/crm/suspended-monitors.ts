/**
 * What gives up its role or stops by the present plan is not asked how it is before the next answer of the planner: many a database
 * ends with its demotion, and what is to stop anyway must not count as a failure then.
 */
import type { CrmPlan } from '../crm-plan.ts';
import { findGroup } from '../groups/find-group.ts';
import type { NodeState } from '../state.ts';
import type { CrmState } from './crm-state.ts';

/** Instances that can have a role; all others are watched until their stop begins. */
export function instancesToSuspend(state: NodeState, { tasks }: CrmPlan): NonNullable<CrmState['suspendedMonitors']> {
  const withRole = new Set<string>(state.groups.flatMap(({ configuration }) => configuration.roleOf ?? []));
  return tasks.flatMap(({ task, resource, node }) => {
    const instance = findGroup(state, resource)?.configuration.roleOf ?? resource;
    return task === 'stop' && withRole.has(instance) ? [{ instance, node }] : [];
  });
}

export const suspendedMonitorsOn = ({ suspendedMonitors = [] }: CrmState, name: string): string[] => [
  ...new Set(suspendedMonitors.flatMap(({ instance, node }) => (node === name ? [instance] : []))),
];

export function suspendMonitors({ groups }: NodeState, instances: readonly string[]): void {
  for (const group of groups) group.isMonitorSuspended = instances.includes(group.key);
}
