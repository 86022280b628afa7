/**
 * Links an instance of a promotable clone to its Promoted role. The role is a group of its own, whose `roleOf` names
 * the instance: starting it promotes, and stopping it demotes. So the role has its own ownership state, and the
 * ownership gate ensures that only one node has it. The rules here ensure that a role starts only while its instance
 * runs, and stops before the instance does.
 *
 * The gate is the check that every start passes; it demands evidence that the peer does not run the group. A node holds
 * a group that runs or may run there. The event `suspect` marks a group as possibly running, so that it gets stopped.
 */

import { promotedSuffix } from '../../config/crm-configuration.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { isBackingOff } from './back-off.ts';
import { findGroup } from './find-group.ts';
import { sendToGroup, stopGroup } from './group-driver.ts';
import type { AfterStop } from './group-machine.ts';
import type { GroupState } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';
import { intervalOf } from './monitor-state.ts';

/**
 * Returns the instance's role if that is held here. A role whose demotion failed is ignored, so that the instance can
 * still stop.
 */
export const findHeldRole = ({ groups }: NodeState, { key }: GroupState): GroupState | undefined =>
  groups.find(
    ({ configuration, ownership }) => configuration.roleOf === key && isHeld(ownership) && ownership !== 'stopFailed',
  );

/**
 * Stops the group's role if it holds one, and otherwise the group. The caller must repeat this in later rounds until
 * the instance has stopped. An instance whose demotion has failed is stopped as it is. `after` is the state that the
 * group enters once it has stopped.
 */
export function stopRoleFirst(state: NodeState, group: GroupState, after: AfterStop): void {
  const role = findHeldRole(state, group);
  // A role that is still being promoted or demoted is left to finish first.
  if (role === undefined) stopGroup(state, group, after);
  else if (role.ownership === 'running') stopGroup(state, role, 'stopped');
}

/**
 * Returns whether the group is not a role, or its instance runs and is not under `pairbeat unmanage` (S21, unmanaged
 * means untouched).
 */
export function hasItsInstance({ groups }: NodeState, { configuration: { roleOf } }: GroupState): boolean {
  return (
    roleOf === undefined ||
    groups.some(({ key, ownership, unmanaged }) => key === roleOf && ownership === 'running' && unmanaged === undefined)
  );
}

/**
 * Returns whether the monitor of the Promoted role stands in for those of this instance, from the beginning of the
 * promotion to the end of the demotion. If both ran, chance would decide whose `on-fail` applies to a failure. An
 * instance whose role has no monitor keeps its own, so that a primary is never left unwatched.
 */
export function isMonitoredAsPromoted(state: NodeState, { key }: GroupState): boolean {
  const role = findGroup(state, `${key}${promotedSuffix}`);
  if (role === undefined || role.unmanaged !== undefined) return false;
  const hasMonitor = intervalOf(state.options.monitoring, role.configuration, 0) > 0;
  return hasMonitor && isHeld(role.ownership) && role.ownership !== 'stopFailed';
}

/** The OCF exit codes for a running and for a promoted instance, each healthy or degraded. */
const runningCodes: readonly (number | undefined)[] = [0, 190];
const promotedCodes: readonly (number | undefined)[] = [8, 191];

/**
 * Checks the role of an instance against the exit code of its monitor. A managed instance that was promoted manually is
 * demoted. Returns the role if the instance has lost it and the role has no monitor of its own that would notice.
 */
export function checkRoleFromExitCode(
  state: NodeState,
  { key, configuration }: GroupState,
  exitCode: number | undefined,
): GroupState | undefined {
  if (configuration.roleOf !== undefined || ![...runningCodes, ...promotedCodes].includes(exitCode)) return undefined;
  const role = state.groups.find((group) => group.configuration.roleOf === key);
  if (role === undefined) return undefined;
  if (promotedCodes.includes(exitCode)) {
    if (!isHeld(role.ownership) && !isUnmanaged(state, role)) sendToGroup(state, role, { type: 'suspect' });
    return undefined;
  }
  // The instance runs unpromoted. The role's only resource has index 0, and an interval of 0 means no monitor.
  const isWatched = intervalOf(state.options.monitoring, role.configuration, 0) > 0;
  return role.ownership === 'running' && !isWatched ? role : undefined;
}

/**
 * Retries a failed demotion once the instance has stopped. Nothing is promoted any more by then, so the agent can
 * confirm it. The event `cleanup` repeats the failed stop. That waits until the process that runs agents is connected
 * (`hostReady`), and until the delay between retries has passed.
 */
export function settleRole(state: NodeState, group: GroupState): void {
  const { roleOf } = group.configuration;
  if (roleOf === undefined || group.ownership !== 'stopFailed' || group.inFlight !== undefined || !state.hostReady)
    return;
  const instance = findGroup(state, roleOf);
  if (instance !== undefined && isHeld(instance.ownership)) return;
  if (!isBackingOff(state, group, 'stop')) sendToGroup(state, group, { type: 'cleanup' });
}
