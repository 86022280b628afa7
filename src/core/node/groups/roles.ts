/**
 * The Promoted role of an instance is a group beside that of the instance: started is promoted, stopped is demoted. So it has
 * letters, offers and evidence of its own, and there is never more than one. What the two have to do with each other is here:
 * the role is taken up while the instance runs, and given up before it stops.
 */

import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { isBackingOff } from './back-off.ts';
import { findGroup } from './find-group.ts';
import { sendToGroup, stopGroup } from './group-driver.ts';
import type { AfterStop } from './group-machine.ts';
import type { GroupState } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';
import { intervalOf } from './monitor-state.ts';

export const findHeldRole = ({ groups }: NodeState, { key }: GroupState): GroupState | undefined =>
  groups.find(
    ({ configuration, ownership }) => configuration.roleOf === key && isHeld(ownership) && ownership !== 'stopFailed',
  );

/**
 * For rules that come back as long as there is something to stop: first the role, and the instance once that is given up. One that
 * cannot be demoted is stopped as it is.
 */
export function stopRoleFirst(state: NodeState, group: GroupState, after: AfterStop): void {
  const role = findHeldRole(state, group);
  if (role === undefined) stopGroup(state, group, after);
  else if (role.ownership === 'running') stopGroup(state, role, 'stopped');
}

/** Not a role, or the instance that is to have it runs, and nobody works on that by hand (S21). */
export function hasItsInstance({ groups }: NodeState, { configuration: { roleOf } }: GroupState): boolean {
  return (
    roleOf === undefined ||
    groups.some(({ key, ownership, unmanaged }) => key === roleOf && ownership === 'running' && unmanaged === undefined)
  );
}

/** As it should be, or degraded. */
const runningCodes: readonly (number | undefined)[] = [0, 190];
const promotedCodes: readonly (number | undefined)[] = [8, 191];

/**
 * What the status of an instance tells of its role. A managed one that was promoted by hand is demoted. Returns the role that it
 * should have and does not, where nobody asks for that by itself.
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
  const isWatched = intervalOf(state.options.monitoring, role.configuration, 0) > 0;
  return role.ownership === 'running' && !isWatched ? role : undefined;
}

/** With the instance stopped nothing is promoted any more, whatever became of the demotion: the agent is asked once more. */
export function settleRole(state: NodeState, group: GroupState): void {
  const { roleOf } = group.configuration;
  if (roleOf === undefined || group.ownership !== 'stopFailed' || group.inFlight !== undefined || !state.hostReady)
    return;
  const instance = findGroup(state, roleOf);
  if (instance !== undefined && isHeld(instance.ownership)) return;
  if (!isBackingOff(state, group, 'stop')) sendToGroup(state, group, { type: 'cleanup' });
}
