/**
 * Delivers the `post` notifications of a plan that was aborted, on the coordinator. Agents change attributes and
 * options while they are promoted, and each such change aborts the plan. The instances must still learn of the actions
 * that were completed: a database that is never notified of its new primary replicates from none.
 *
 * The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 *
 * Terms:
 * - A plan's `begun` and `done` hold indexes into its `tasks`, and a task's `after` holds the indexes of those that
 *   must be done first.
 * - `plansToNotify` holds copies of aborted plans in which `begun` is only the notifications that the peer has to
 *   deliver.
 */
import type { CrmNotification, CrmTask } from '../crm-plan.ts';
import type { NotifyCall } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';
import type { CrmState, RunningPlan } from './crm-state.ts';
import { waitsForLostPeer } from './lost-peer.ts';
import { beginCall, callsAtPeer, isCallOver, notificationsForPeer, setNotifyVariables } from './notifications.ts';
import { isDone } from './plan-runner.ts';
import { actionsInProgress, presenceOfPeer } from './question.ts';
import { textOfAction } from './slow-actions.ts';

/** The most aborted plans that wait for the peer's confirmation. Beyond that, the oldest are dropped. */
const plansToNotifyMax = 8;

/**
 * Sends the notifications whose actions have completed. This runs before the next plan is requested.
 */
export function notifyForAbortedPlan(state: NodeState, crm: CrmState): void {
  const plans = [...(crm.unfinishedPlans ?? []), crm.abortedPlan ?? []].flat();
  crm.abortedPlan = crm.unfinishedPlans = undefined;
  for (const plan of plans) notifyFor(state, crm, withoutSlowActions(state, crm, plan));
}

/** Puts the notifications of the actions that are still in progress aside, and returns the rest of the plan. */
function withoutSlowActions(state: NodeState, crm: CrmState, plan: RunningPlan): RunningPlan {
  const { tasks, begun, done } = plan;
  const inProgress = new Set(actionsInProgress(state).map(textOfAction));
  const isSlow = (at: number): boolean => begun.has(at) && inProgress.has(textOfAction(tasks[at]!));
  const open = [...tasks.keys()].filter((at) => tasks[at]!.notify?.type === 'post' && !done.has(at));
  const later = open.filter((at) => !begun.has(at) && tasks[at]!.after.some(isSlow));
  const without = (skipped: readonly number[]): RunningPlan => ({ ...plan, done: new Set([...done, ...skipped]) });
  if (later.length > 0)
    crm.unfinishedPlans = [...(crm.unfinishedPlans ?? []), without(open.filter((at) => !later.includes(at)))];
  return without(later);
}

function notifyFor(state: NodeState, crm: CrmState, plan: RunningPlan): void {
  // A task may have finished after the abort, which `isDone` reads from the resource's current state. Its last argument
  // says that the task was begun. A notification that was begun counts as finished, so it holds back no later one.
  const isFinished = (at: number): boolean =>
    plan.done.has(at) ||
    (plan.begun.has(at) && (plan.tasks[at]!.task === 'notify' || isDone(state, plan.tasks[at]!, true)));
  // A fencing demotes and stops at once, and the next plan knows nothing of the fenced instances. So their end is
  // announced even if the notifications before it were not sent. Tasks come after their predecessors in the list.
  const isPassed: boolean[] = [];
  for (const [at, { task, after }] of plan.tasks.entries())
    isPassed.push(isFinished(at) || (task === 'notify' && after.every((before) => isPassed[before])));
  const isPeerGone = presenceOfPeer(state) === 'gone';
  const isDue = (task: CrmTask, at: number): boolean => {
    if (plan.begun.has(at)) return true;
    // The peer may still run its instance. The next plan has this notification again.
    if (!isPeerGone && waitsForLostPeer(state, task)) return false;
    return isPeerGone && announcesLostStop(task) ? isPassed[at]! : task.after.every(isFinished);
  };
  const pending = plan.tasks.flatMap((task, at) =>
    task.notify?.type === 'post' && !plan.done.has(at) && isDue(task, at) ? [at] : [],
  );
  // The fencing may end before the next plan is accepted, and that plan then lacks these notifications. So this plan is
  // kept until then, without what is sent now.
  const isWithheld = (task: CrmTask, at: number): boolean =>
    task.notify?.type === 'post' && announcesLostStop(task) && !plan.done.has(at) && !pending.includes(at);
  if (!isPeerGone && plan.tasks.some(isWithheld))
    crm.abortedPlan = { ...plan, done: new Set([...plan.done, ...pending]) };
  if (pending.length > 0) setNotifyVariables(state, plan.notifications ?? {});
  // A call is one `notify` action on one instance. `beginCall` runs those for this node. Those for the peer travel in
  // keepalives, so a copy of the plan is kept until the peer has answered them.
  for (const at of pending) if (!plan.begun.has(at)) beginCall(state, crm, plan, at);
  const atPeer = pending.filter((at) => plan.tasks[at]!.node === state.options.peer);
  if (atPeer.length === 0) return;
  crm.plansToNotify = [
    ...(crm.plansToNotify ?? []),
    { ...plan, begun: new Set(atPeer), done: new Set<number>() },
  ].slice(-plansToNotifyMax);
}

const announcesLostStop = ({ notify, afterLostStops = [] }: CrmTask): boolean =>
  afterLostStops.length > 0 && (notify?.operation === 'demote' || notify?.operation === 'stop');

/**
 * Marks the notifications that the peer has delivered, and drops a plan once all are delivered or the peer is gone. A
 * notification counts as delivered once its call has finished, even if it failed.
 */
export function settlePendingNotifications(state: NodeState, crm: CrmState): void {
  if (crm.plansToNotify === undefined) return;
  for (const plan of crm.plansToNotify)
    for (const at of plan.begun) if (isCallOver(state, crm, plan, at)) plan.done.add(at);
  const plansToNotify = crm.plansToNotify.filter(
    ({ begun, done }) => state.peer.presence === 'up' && done.size < begun.size,
  );
  crm.plansToNotify = plansToNotify.length === 0 ? undefined : plansToNotify;
}

/**
 * Returns the calls and notification data that keepalives carry to the peer, from the current plan and from aborted
 * ones.
 */
export function notificationOrders(
  state: NodeState,
  { plan, plansToNotify = [] }: CrmState,
): { readonly calls: NotifyCall[]; readonly notifications: Readonly<Record<string, CrmNotification>> } {
  const plans: readonly (RunningPlan | undefined)[] = [plan, ...plansToNotify];
  return {
    calls: plans.flatMap((earlierPlan) => callsAtPeer(state, earlierPlan)),
    notifications: Object.assign({}, ...plans.map((earlierPlan) => notificationsForPeer(state, earlierPlan))),
  };
}
