/**
 * The coordinator carries a plan out: each task is begun when those before it are done, here by starting and stopping, on the other
 * node by an offer and by the word that something is to stop there. What is done is read from letters, so that no message has to
 * arrive. Whatever else changes ends the plan: what was begun ends, then the planner is asked anew.
 */

import type { CrmTask } from '../crm-plan.ts';
import { findGroup } from '../groups/find-group.ts';
import { sendToGroup, startGroup } from '../groups/group-driver.ts';
import type { GroupState } from '../groups/group-state.ts';
import { isReadyToStart } from '../groups/reconfigure.ts';
import { hasItsInstance, stopRoleFirst } from '../groups/roles.ts';
import { factsFor, peerStatementOf } from '../ownership/facts.ts';
import { evidenceFor } from '../ownership/gate.ts';
import { isHeld, isMigrating, isOffered } from '../ownership/ownership-state.ts';
import { isStepFull } from '../pace.ts';
import { isTooCutOffFor } from '../ping/carrier-view.ts';
import type { NodeState } from '../state.ts';
import type { CrmState, RunningPlan } from './crm-state.ts';
import { isFreeOfExclusiveRoles, mayOffer } from './exclusive-roles.ts';
import { clearCrmFailures } from './failures.ts';
import { waitsForLostPeer } from './lost-peer.ts';
import { beginCall, hasPendingNotifications, isCallOver } from './notifications.ts';

export function executePlan(state: NodeState, crm: CrmState, plan: RunningPlan): void {
  for (const [at, task] of plan.tasks.entries()) {
    if (plan.done.has(at) || !task.after.every((before) => plan.done.has(before))) continue;
    if (hasPendingNotifications(state, crm, task.resource)) continue;
    const isNotification = task.task === 'notify';
    const wasBegun = plan.begun.has(at);
    // The proof of a fencing changes the situation, and with it comes another plan.
    if (!isNotification && !wasBegun && waitsForLostPeer(state, task)) continue;
    if (isNotification ? isCallOver(state, crm, plan, at) : isDone(state, task, wasBegun)) plan.done.add(at);
    else if (isNotification && !wasBegun) {
      plan.begun.add(at);
      beginCall(state, crm, plan, at);
    } else if (!isNotification && !isStepFull(state) && beginTask(state, task)) plan.begun.add(at);
  }
  if (plan.done.size === plan.tasks.length) crm.plan = undefined;
}

/** Something that was begun has ended otherwise than planned: it failed. */
export function hasFailed(state: NodeState, plan: RunningPlan): boolean {
  return [...plan.begun].some((at) => {
    const { task, resource, node } = plan.tasks[at]!;
    if (plan.done.has(at) || task === 'notify') return false;
    const ownership = ownershipAt(state, resource, node);
    const isGone =
      task === 'migrate' && ownership !== 'running' && !isMigrating(ownership) && !hasArrived(state, resource, node);
    return (
      ownership === 'stopFailed' || isGone || ((task === 'start' || task === 'arrive') && ownership === 'startFailed')
    );
  });
}

export function isDone(state: NodeState, { task, resource, node }: CrmTask, wasBegun: boolean): boolean {
  const ownership = ownershipAt(state, resource, node);
  if (task === 'start' || task === 'arrive') return ownership === 'running';
  if (task === 'migrate') return ownership === 'migrated' || hasArrived(state, resource, node);
  if (task === 'stop') return ownership === undefined || !isHeld(ownership);
  return wasBegun;
}

/** By the node that it moves to. */
function hasArrived({ options, ...state }: NodeState, resource: string, source: string): boolean {
  const target = source === options.self ? options.peer : options.self;
  return ['starting', 'running'].includes(ownershipAt({ options, ...state }, resource, target) ?? 'stopped');
}

function beginTask(state: NodeState, { task, resource, node }: CrmTask): boolean {
  const group = findGroup(state, resource);
  if (group === undefined) return false;
  const isHere = node === state.options.self;
  if (task === 'forget') {
    if (isHere) clearCrmFailures(state, resource);
    return true;
  }
  if (task === 'stop') {
    if (isHere && group.ownership === 'running') stopRoleFirst(state, group, 'stopped');
    // The other node reads it in every report for as long as it holds.
    return !isHere || group.ownership !== 'running';
  }
  // It comes by itself (groups/migration.ts).
  if (task === 'arrive') return true;
  if (task === 'migrate') {
    if (!isHere) withdrawOffer(state, group);
    else if (group.ownership === 'running') sendToGroup(state, group, { type: 'migrate' });
    return true;
  }
  if (isHere) return startHere(state, group);
  // Like a stop, the other node reads it in every report.
  return group.isShared || offer(state, group);
}

/** What was offered is taken back first; the gate then waits until the other node has read that. */
function startHere(state: NodeState, group: GroupState): boolean {
  withdrawOffer(state, group);
  return startIfPermitted(state, group);
}

export function startIfPermitted(state: NodeState, group: GroupState): boolean {
  if (group.ownership !== 'stopped' || !isReadyToStart(state, group) || !hasItsInstance(state, group)) return false;
  const evidence = evidenceFor(factsFor(state, group));
  if (!evidence.ok || isTooCutOffFor(state, evidence.value) || !isFreeOfExclusiveRoles(state, group)) return false;
  startGroup(state, group, evidence.value);
  return true;
}

function offer(state: NodeState, group: GroupState): boolean {
  if (group.ownership === 'startFailed') sendToGroup(state, group, { type: 'cleanup' });
  // It is being answered. What is offered to whoever has it already would be taken back at once, in every step again.
  if (isHeldByPeer(state, group)) return true;
  if (group.ownership === 'stopped' && mayOffer(state, group)) sendToGroup(state, group, { type: 'offer' });
  return group.ownership === 'offered';
}

/** `o` or `x` to `-`. What could not be taken in is said until the other node has given it up. */
export function withdrawOffer(state: NodeState, group: GroupState): void {
  const ownership = group.ownership;
  if (ownership === 'startFailed' && isMigrating(peerStatementOf(state, group)?.ownership)) return;
  if (isOffered(ownership)) sendToGroup(state, group, { type: ownership === 'offered' ? 'withdraw' : 'cleanup' });
}

/** Offers that no task stands behind any more. One that is being answered has done its work. */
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

/** What the other node is to do now. */
export function tasksAtPeer(state: NodeState, plan: RunningPlan | undefined, kind: CrmTask['task']): CrmTask[] {
  if (plan === undefined) return [];
  return plan.tasks.filter(
    ({ task, node }, at) => task === kind && node === state.options.peer && plan.begun.has(at) && !plan.done.has(at),
  );
}

/** All else it is offered. */
export function startsAtPeer(state: NodeState, plan: RunningPlan | undefined): string[] {
  return tasksAtPeer(state, plan, 'start')
    .map(({ resource }) => resource)
    .filter((resource) => findGroup(state, resource)?.isShared === true);
}

function ownershipAt(state: NodeState, resource: string, node: string) {
  const group = findGroup(state, resource);
  if (group === undefined) return undefined;
  return node === state.options.self ? group.ownership : peerStatementOf(state, group)?.ownership;
}
