/**
 * Holds back a plan that promotes or demotes while an agent may be halfway through setting its promotion scores. For
 * example, pgsqlms gives the standby 1000 in the first monitor after a promotion, and then itself 1001. A plan made in
 * between would demote a healthy primary. Pacemaker avoids that because the first monitor and the notifications belong
 * to its transition, and it makes no new plan before they have ended.
 *
 * Here the plan is made, but does not begin. A further score aborts it like any other change (manager.ts), and plans
 * that change no role of that clone are not delayed. The timeouts of the agent's actions bound the wait.
 *
 * Terms:
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC). It learns of the peer's agents from the
 *   report in the peer's keepalives.
 * - In crm mode, a group is one resource or Promoted role. A role's `roleOf` names its instance.
 * - A `Watch` holds the schedule of a group's monitor, and its `check` is the monitor in flight.
 */
import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { promotedSuffix } from '../../config/crm-configuration.ts';
import { findGroup } from '../groups/find-group.ts';
import type { GroupState } from '../groups/group-state.ts';
import { postPromoteDelayUs } from '../groups/monitor-schedule.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { type NodeState, stageOf } from '../state.ts';
import { peerCrmReport } from './coordinator.ts';
import type { CrmState, RunningPlan } from './crm-state.ts';
import { hasPendingNotifications } from './notifications.ts';
import { startsAtPeer } from './plan-runner.ts';

const scoresTimer = 'crm scores';
/** An agent's last score travels apart from its result, and may arrive later. A held demotion waits this long for it. */
const lastScoreDelayUs = 500 * usPerMs;
/** The longest wait for the peer to report that it has begun a start. */
const orderDelayUs = 500 * usPerMs;

/**
 * Returns the promotable instances on this node whose agent is in its first monitor after a start or promotion, or in a
 * `post` notification.
 */
export function scoringInstances(state: NodeState, crm: CrmState): string[] {
  if (!state.hostReady) return [];
  return state.groups.flatMap((role) => {
    const { roleOf } = role.configuration;
    const instance = roleOf === undefined ? undefined : findGroup(state, roleOf);
    if (instance === undefined) return [];
    const isNotified = [...crm.calls.values()].some((call) => call?.postNotified === instance.key);
    return isNotified || isInFirstMonitor(instance) || isInFirstMonitor(role) ? [instance.key] : [];
  });
}

function isInFirstMonitor({ ownership, monitor, startedUs, isMonitorSuspended }: GroupState): boolean {
  if (ownership !== 'running') return false;
  return monitor.watches.some(({ resultCount, check, checkedUs, dueUs }) => {
    if (resultCount > 0) return false;
    if (check !== undefined) return true;
    // A suspended monitor does not run before the plan has ended, so the plan must not wait for it.
    if (dueUs === undefined || isMonitorSuspended === true) return false;
    // After a notification, the monitor is repeated or runs for the first time. A long `start-delay` holds no plan.
    return checkedUs >= startedUs || dueUs <= startedUs + postPromoteDelayUs;
  });
}

/** Returns whether the coordinator must not begin the plan yet. */
export function waitsForScores(state: NodeState, crm: CrmState, plan: RunningPlan): boolean {
  if (plan.begun.size > 0) return false;
  // Scores choose between two members. A takeover or a shutdown has no such choice, and is never delayed.
  const peerReport = peerCrmReport(state);
  if (peerReport === undefined || state.peer.report?.stage !== 'member' || stageOf(state) !== 'member') return false;
  const roleChanges = plan.tasks.flatMap(({ task, resource }) => {
    const instance = findGroup(state, resource)?.configuration.roleOf;
    return instance !== undefined && (task === 'start' || task === 'stop') ? [{ task, instance }] : [];
  });
  if (roleChanges.length === 0) return false;

  const scoring = new Set([...scoringInstances(state, crm), ...(peerReport.scoring ?? [])].map(primitiveOf));
  // A pending notification has been ordered from the peer, which may not have reported its beginning yet.
  const isScoring = roleChanges.some(
    ({ instance }) => scoring.has(primitiveOf(instance)) || hasPendingNotifications(state, crm, instance),
  );
  if (isScoring) {
    // A promotion alone interrupts no service, so it follows without a further delay.
    if (roleChanges.some(({ task }) => task === 'stop')) plan.heldUntil = 'scored';
    return true;
  }
  if (plan.heldUntil === 'scored') plan.heldUntil = state.nowUs + lastScoreDelayUs;
  if (plan.heldUntil === undefined || plan.heldUntil <= state.nowUs) return false;
  arm(state.timers, scoresTimer, plan.heldUntil);
  return true;
}

/**
 * Returns whether the abort of a plan must wait, because the peer has not yet reported the start of a promotable
 * instance that the plan has ordered. A quick agent on this node sets its score while that order is still on its way.
 * A plan made then would promote the only instance that it knows, and nobody would be notified of the peer's start.
 */
export function waitsForOrderedInstances(state: NodeState, plan: RunningPlan): boolean {
  if (peerCrmReport(state) === undefined || state.peer.report?.stage !== 'member' || stageOf(state) !== 'member')
    return false;
  const isOnItsWay = startsAtPeer(state, plan).some(
    (key) =>
      findGroup(state, `${key}${promotedSuffix}`) !== undefined &&
      peerStatementOf(state, findGroup(state, key)!)?.ownership === 'stopped',
  );
  if (!isOnItsWay) return false;
  // The peer may be unable to start it, so the wait is bounded.
  plan.abortAtUs ??= state.nowUs + orderDelayUs;
  if (plan.abortAtUs <= state.nowUs) return false;
  arm(state.timers, scoresTimer, plan.abortAtUs);
  return true;
}

/** The instances of a globally unique clone, such as `db:0` and `db:1`, compete for the same role. */
const primitiveOf = (instance: string): string => instance.replace(/:\d+$/, '');
