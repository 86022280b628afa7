/**
 * Executes a plan on the coordinator. Each task begins when those before it are done. On this node that means a start
 * or a stop. On the peer a start is ordered by an offer, and other tasks by lists in our report. Completion is read
 * from the ownership states, so no particular message has to arrive.
 *
 * Any other change aborts the plan (manager.ts): the tasks in progress finish, and the planner is asked again.
 *
 * Terms:
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 * - The planner is the process that stores the CIB and runs the scheduler.
 * - In crm mode, a group is one resource or Promoted role.
 * - A report holds the group states that a node sends in every keepalive.
 * - An offer is a reported state that lets the peer start the group.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - A shared group is a clone instance, which may run on both nodes.
 * - A plan's `begun` and `done` hold indexes into its `tasks`, and a task's `after` holds the indexes of those that
 *   must be done first.
 * - A node holds a group that runs or may run there.
 * - `migrate` and `arrive` are the source's and the target's half of a live migration.
 * - An ownership state is the state of a group on one node. `startFailed` counts as an offer until the event `cleanup`
 *   resets it to `stopped`.
 */

import type { CrmTask } from '../crm-plan.ts';
import { mayOffer } from '../groups/exclusive-roles.ts';
import { findGroup } from '../groups/find-group.ts';
import { sendToGroup, startGroup } from '../groups/group-driver.ts';
import type { GroupState } from '../groups/group-state.ts';
import { beginMigration } from '../groups/migration.ts';
import { stopRoleFirst } from '../groups/roles.ts';
import { startFactsFor } from '../groups/start-facts.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { permitStart } from '../ownership/gate.ts';
import { isHeld, isMigrating, isOffered } from '../ownership/ownership-state.ts';
import { isStepFull } from '../pace.ts';
import type { NodeState } from '../state.ts';
import type { CrmState, RunningPlan } from './crm-state.ts';
import { clearCrmFailures } from './failures.ts';
import { waitsForLostPeer } from './lost-peer.ts';
import { beginCall, hasPendingNotifications, isCallOver } from './notifications.ts';
import { hasRoomFor, isCounted, tasksInProgress } from './task-limits.ts';

/** Advances every task whose predecessors are done, and ends the plan once all tasks are. */
export function executePlan(state: NodeState, crm: CrmState, plan: RunningPlan): void {
  // A task that is done in this round frees its room in the next one, which the change of `done` brings about.
  const inProgress = plan.limits === undefined ? [] : tasksInProgress(plan, (task) => isMigrationUnderWay(state, task));
  for (const { task, ...place } of crm.plannedAround ?? [])
    if (task !== 'probe') inProgress.push({ task, ...place, after: [] });
  for (const [at, task] of plan.tasks.entries()) {
    if (plan.done.has(at) || !task.after.every((before) => plan.done.has(before))) continue;
    if (hasPendingNotifications(state, crm, task.resource)) continue;
    const wasBegun = plan.begun.has(at);
    const hasRoom = wasBegun || hasRoomFor(task, plan, inProgress);
    if (task.task === 'notify') advanceNotification(state, crm, plan, at, hasRoom);
    else advanceTask(state, plan, task, at, hasRoom);
    if (!wasBegun && plan.begun.has(at) && isCounted(task)) inProgress.push(task);
  }
  if (plan.done.size === plan.tasks.length) crm.plan = undefined;
}

function advanceNotification(state: NodeState, crm: CrmState, plan: RunningPlan, at: number, hasRoom: boolean): void {
  // An agent takes `post-demote` and `post-stop` as proof that the other instance is down, and prepares for a takeover
  // when it is announced. Neither must happen while the instance on a lost peer may still run.
  if (!plan.begun.has(at) && waitsForLostPeer(state, plan.tasks[at]!)) return;
  if (isCallOver(state, crm, plan, at)) plan.done.add(at);
  else if (hasRoom && !plan.begun.has(at)) {
    plan.begun.add(at);
    beginCall(state, crm, plan, at);
  }
}

function advanceTask(state: NodeState, plan: RunningPlan, task: CrmTask, at: number, hasRoom: boolean): void {
  const wasBegun = plan.begun.has(at);
  // A task that comes after the fencing of a lost peer waits here. Once the fencing is confirmed, a new plan replaces
  // this one, unless it has notifications (fenced-plan.ts).
  if (!wasBegun && waitsForLostPeer(state, task)) return;
  // `isStepFull` limits the work for one event. It schedules another step, in which the task begins.
  if (isDone(state, task, wasBegun)) plan.done.add(at);
  else if (hasRoom && !isStepFull(state) && beginTask(state, task)) plan.begun.add(at);
}

/** Returns whether a task that was begun has failed. */
export function hasFailed(state: NodeState, plan: RunningPlan): boolean {
  return [...plan.begun].some((at) => {
    const { task, resource, node } = plan.tasks[at]!;
    if (plan.done.has(at) || task === 'notify') return false;
    const ownership = ownershipAt(state, resource, node);
    // A migration has failed if the resource has left its source without appearing on the target.
    const isGone =
      task === 'migrate' && ownership !== 'running' && !isMigrating(ownership) && !hasArrived(state, resource, node);
    if (task === 'arrive' && hasEndedWithoutArrival(state, resource, node)) return true;
    return (
      ownership === 'stopFailed' || isGone || ((task === 'start' || task === 'arrive') && ownership === 'startFailed')
    );
  });
}

/**
 * Returns whether the ownership states show the task as complete. `forget`, which clears failures, is done once begun.
 */
export function isDone(state: NodeState, { task, resource, node }: CrmTask, wasBegun: boolean): boolean {
  const ownership = ownershipAt(state, resource, node);
  if (task === 'start' || task === 'arrive') return ownership === 'running';
  if (task === 'migrate') return ownership === 'migrated' || hasArrived(state, resource, node);
  if (task === 'stop') return ownership === undefined || !isHeld(ownership);
  return wasBegun;
}

/** Returns whether a migrating resource is starting or running on its target. */
function hasArrived(state: NodeState, resource: string, source: string): boolean {
  const { options } = state;
  const target = source === options.self ? options.peer : options.self;
  return ['starting', 'running'].includes(ownershipAt(state, resource, target) ?? 'stopped');
}

/**
 * Returns whether the source has ended a migration, and the target does not have the resource. The target's
 * `startFailed` is no reliable sign of that, because it is never reported if the source has finished first.
 */
function hasEndedWithoutArrival(state: NodeState, resource: string, target: string): boolean {
  const { options } = state;
  const source = target === options.self ? options.peer : options.self;
  return !isMigrating(ownershipAt(state, resource, source)) && !hasArrived(state, resource, source);
}

/** Returns whether the source still holds a migrating resource. It stops it last, after the arrival. */
const isMigrationUnderWay = (state: NodeState, { resource, node }: CrmTask): boolean =>
  isHeld(ownershipAt(state, resource, node) ?? 'stopped');

/** Begins a task, or repeats its order. Returns false if it cannot begin yet. */
function beginTask(state: NodeState, { task, resource, node }: CrmTask): boolean {
  const group = findGroup(state, resource);
  if (group === undefined) return false;
  const isHere = node === state.options.self;
  if (task === 'forget') {
    // Nothing is sent to the peer, because each node drops its own expired failures.
    if (isHere) clearCrmFailures(state, resource);
    return true;
  }
  if (task === 'stop') {
    // A promoted instance is demoted first, and is stopped by a later call. `stopped` is the state afterwards.
    if (isHere && group.ownership === 'running') stopRoleFirst(state, group, 'stopped');
    // On the peer, the order is repeated in every report until it is done.
    return !isHere || group.ownership !== 'running';
  }
  // The arrival follows from the peer's state (groups/migration.ts).
  if (task === 'arrive') return true;
  if (task === 'migrate') {
    // If the peer is the source, this node is the target, and can receive the resource only in the state `stopped`.
    if (!isHere) withdrawOffer(state, group);
    else if (group.ownership === 'running') beginMigration(state, group);
    return true;
  }
  if (isHere) return startHere(state, group);
  // The start of a shared group is listed in every report, like a stop.
  return group.isShared || offer(state, group);
}

/** Withdraws any offer first. The gate then waits until the peer has acknowledged that. */
function startHere(state: NodeState, group: GroupState): boolean {
  withdrawOffer(state, group);
  return startIfPermitted(state, group);
}

/** Starts a stopped group here if the ownership gate permits it. Returns whether it did. */
export function startIfPermitted(state: NodeState, group: GroupState): boolean {
  // Collecting the facts announces a back-off, which concerns only a stopped group.
  if (group.ownership !== 'stopped') return false;
  const permit = permitStart(startFactsFor(state, group));
  if (!permit.ok) return false;
  startGroup(state, group, 'start', permit.value);
  return true;
}

/** Orders a start on the peer by offering the group. Returns whether the offer stands or has been taken up. */
function offer(state: NodeState, group: GroupState): boolean {
  if (group.ownership === 'startFailed') sendToGroup(state, group, { type: 'cleanup' });
  // The peer is already taking it. Another offer would be withdrawn at once, again in every step.
  if (isHeldByPeer(state, group)) return true;
  // `mayOffer` holds a Promoted role back while a role that excludes it is held or offered.
  if (group.ownership === 'stopped' && mayOffer(state, group)) sendToGroup(state, group, { type: 'offer' });
  return group.ownership === 'offered';
}

/**
 * Returns a group from `offered` or `startFailed` to `stopped`. A failed arrival stays `startFailed` until the peer has
 * ended the migration.
 */
export function withdrawOffer(state: NodeState, group: GroupState): void {
  const ownership = group.ownership;
  if (ownership === 'startFailed' && isMigrating(peerStatementOf(state, group)?.ownership)) return;
  if (isOffered(ownership)) sendToGroup(state, group, { type: ownership === 'offered' ? 'withdraw' : 'cleanup' });
}

/** Withdraws the offers that no task needs any more, and those that the peer has taken up. */
export function withdrawOffers(state: NodeState, plan: RunningPlan | undefined): void {
  const offered = state.groups.filter(({ ownership }) => isOffered(ownership));
  if (offered.length === 0) return;
  const open = new Set(tasksAtPeer(state, plan, 'start').map(({ resource }) => resource));
  for (const group of offered) {
    if (!open.has(group.configuration.key) || isHeldByPeer(state, group)) withdrawOffer(state, group);
  }
}

const isHeldByPeer = (state: NodeState, group: GroupState): boolean =>
  isHeld(peerStatementOf(state, group)?.ownership ?? 'stopped');

/** Returns the peer's tasks of this kind that have begun and are not done. */
export function tasksAtPeer(state: NodeState, plan: RunningPlan | undefined, kind: CrmTask['task']): CrmTask[] {
  if (plan === undefined) return [];
  return plan.tasks.filter(
    ({ task, node }, at) => task === kind && node === state.options.peer && plan.begun.has(at) && !plan.done.has(at),
  );
}

/** Returns the shared groups that the peer is to start. Its other starts are ordered by offers. */
export function startsAtPeer(state: NodeState, plan: RunningPlan | undefined): string[] {
  return tasksAtPeer(state, plan, 'start')
    .map(({ resource }) => resource)
    .filter((resource) => findGroup(state, resource)?.isShared === true);
}

/**
 * Returns the state on that node, or `undefined` for a resource that is unknown here or that the peer does not report.
 */
function ownershipAt(state: NodeState, resource: string, node: string) {
  const group = findGroup(state, resource);
  if (group === undefined) return undefined;
  return node === state.options.self ? group.ownership : peerStatementOf(state, group)?.ownership;
}
