/**
 * Delivers the notifications of clones with `notify=true`, on both nodes. A notification changes no ownership state, so
 * it needs its own exchange: the coordinator lists the call in every report until the peer reports it as finished, and
 * a repeated call runs only once. The variables that describe the other instances (`OCF_RESKEY_CRM_meta_notify_*`) go
 * with each notification, and with every other action on the clone except monitors.
 *
 * Terms:
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 * - A report holds the group states that a node sends in every keepalive.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - In crm mode, a group is one resource or Promoted role.
 * - A call is one `notify` action on one instance. Its `type` is `pre` or `post`, and its `operation` the action that
 *   it announces.
 * - A plan's `begun` and `done` hold indexes into its `tasks`, and a task's `after` holds the indexes of those that
 *   must be done first.
 * - The Promoted role of a clone instance is a group of its own, whose `roleOf` names the instance.
 * - `hostReady` means that the agent host, the separate process that runs resource agents, is connected.
 */

import { compareText } from '../../base/types.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import type { OperationResult } from '../agents.ts';
import { type CrmNotification, type CrmTask, notificationKinds } from '../crm-plan.ts';
import { findGroup } from '../groups/find-group.ts';
import { operationFor, postponeChecks } from '../groups/group-driver.ts';
import { instanceNameForAgent } from '../groups/renaming/identity.ts';
import type { CrmReport, NotifyCall } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';
import type { CrmState, RunningPlan } from './crm-state.ts';

/** Returns the notification of the plan's task at index `at`, or `undefined` if that task is something else. */
const callOf = (plan: RunningPlan, at: number): NotifyCall | undefined => {
  const { resource, notify } = plan.tasks[at]!;
  return notify === undefined ? undefined : { id: `${plan.id}.${at}`, resource, ...notify };
};

/** Returns the notification calls that the peer is to make now. */
export function callsAtPeer(state: NodeState, plan: RunningPlan | undefined): NotifyCall[] {
  return [...(plan?.begun ?? [])].flatMap((at) => {
    if (plan!.done.has(at) || plan!.tasks[at]!.node !== state.options.peer) return [];
    return callOf(plan!, at) ?? [];
  });
}

/**
 * Runs the task's notification if it is for this node. A call for the peer needs nothing here, because `callsAtPeer`
 * lists it.
 */
export function beginCall(state: NodeState, crm: CrmState, plan: RunningPlan, at: number): void {
  if (plan.tasks[at]!.node === state.options.self) carryOutCall(state, crm, callOf(plan, at)!);
}

/**
 * Drops the call IDs when the plan or the coordinator changes, because they mean nothing afterwards. Calls in flight
 * are kept under other keys, since the next plan may want the same notification.
 */
export function forgetCalls(crm: CrmState): void {
  const underWay = new Set([...crm.calls.values()].filter((call) => call !== undefined));
  crm.calls.clear();
  for (const call of underWay) crm.calls.set(`earlier ${call.operation}`, call);
}

/** Returns whether the call has finished, whatever its result. A failed notification is no reason to abort the plan. */
export function isCallOver(state: NodeState, crm: CrmState, plan: RunningPlan, at: number): boolean {
  const { id } = callOf(plan, at)!;
  if (plan.tasks[at]!.node === state.options.self) return isFinished(crm, id);
  return state.peer.report?.crm?.answered.includes(id) === true;
}

/**
 * Returns whether the peer is still delivering an earlier plan's notifications to this clone. `plansToNotify` holds
 * those aborted plans. The current plan does not touch the clone until then.
 */
export function hasPendingNotifications(
  { groups }: NodeState,
  { plansToNotify = [] }: CrmState,
  resource: string,
): boolean {
  if (plansToNotify.length === 0) return false;
  const instance = groups.find(({ key }) => key === resource)?.configuration.roleOf ?? resource;
  return plansToNotify.some(({ tasks, begun }) => [...begun].some((at) => tasks[at]!.resource === instance));
}

/**
 * Runs on the node that does not coordinate, and makes the calls that the coordinator's report lists. A new incarnation
 * of the coordinator numbers its calls from the beginning.
 */
export function followCalls(state: NodeState, crm: CrmState, { calls }: CrmReport): void {
  if (crm.callsGeneration !== state.peer.generation) forgetCalls(crm);
  crm.callsGeneration = state.peer.generation;
  // A finished call is remembered until the coordinator stops listing it. Otherwise it would run again.
  for (const id of [...crm.calls.keys()])
    if (isFinished(crm, id) && !calls.some((call) => call.id === id)) crm.calls.delete(id);
  for (const call of calls) carryOutCall(state, crm, call);
}

/**
 * Runs a notification once. `crm.calls` maps its ID to the operation in flight, whose `signature` identifies equal
 * calls, and to `undefined` once it has finished. A call for an instance that cannot be notified counts as finished.
 */
function carryOutCall(state: NodeState, crm: CrmState, { id, resource, type, operation }: NotifyCall): void {
  if (crm.calls.has(id)) return;
  // Only a running instance is notified, and not while it is under `pairbeat unmanage`.
  const group = findGroup(state, resource);
  if (group?.ownership !== 'running' || group.unmanaged !== undefined || !state.hostReady) {
    crm.calls.set(id, undefined);
    return;
  }
  // Index 0 is the group's only resource. The number `notify.id` is what `crm.calls` stores as `operation`.
  const notify = operationFor(state, group, 0, 'notify');
  // Pacemaker names the fencing as the cause of a stop on a node that is fenced.
  const { peer } = state.options;
  const isFencedStop =
    operation === 'stop' &&
    (state.peer.presence === 'silent' || crm.fence.includes(peer)) &&
    notify.metaAttributes?.['notify_stop_uname']?.split(' ').includes(peer) === true;
  const postName = isFencedStop ? 'stonith' : postOperationNames[operation];
  const variables = {
    ...notify.metaAttributes,
    notify_type: type,
    notify_operation: operation,
    notify_key_type: type,
    notify_key_operation: type === 'pre' ? operation : postName,
  };
  const signature = JSON.stringify([resource, variables]);
  // Agents often set attributes, and each change causes a new plan. So a notification that is already in flight is not
  // sent again.
  const same = [...crm.calls.values()].find((call) => call?.signature === signature);
  crm.calls.set(
    id,
    same ?? { operation: notify.id, signature, ...(type === 'post' ? { postNotified: resource } : {}) },
  );
  if (same !== undefined) return;
  // The agent handles one call at a time, so the instance's pending monitors are dropped and repeated a second later.
  postponeChecks(state, group.configuration.key);
  state.effects.push({ type: 'operation', operation: { ...notify, metaAttributes: variables } });
}

export const finishedCalls = (crm: CrmState): string[] => [...crm.calls.keys()].filter((id) => isFinished(crm, id));

const isFinished = (crm: CrmState, id: string): boolean => crm.calls.has(id) && crm.calls.get(id) === undefined;

/** Marks the calls of this operation as finished. Returns false if it was not a notification. */
export function handleNotifyResult({ crm }: NodeState, { id }: Pick<OperationResult, 'id'>): boolean {
  const ended = [...(crm?.calls ?? [])].filter(([, call]) => call?.operation === id);
  for (const [key] of ended) crm!.calls.set(key, undefined);
  return ended.length > 0;
}

/** Gives each group the notification variables of its clone. */
export function setNotifyVariables(state: NodeState, notifications: Readonly<Record<string, CrmNotification>>): void {
  const { self, peer } = state.options;
  const allNodes = [self, peer].sort(compareText).join(' ');
  for (const group of state.groups) {
    const key = group.configuration.roleOf ?? group.key;
    group.notifyVariables =
      notifications[key] === undefined
        ? undefined
        : { ...variablesOf(state, key, notifications), notify_all_uname: allNodes };
  }
}

/**
 * Returns the keys whose data make up the lists of this one: all members of a cloned group. Their data are merged only
 * here, which keeps the reports small. The data of a unique instance (`db:0`) cover its whole clone already.
 */
function keysListedFor({ options: { crm } }: NodeState, key: string, keys: readonly string[]): readonly string[] {
  const [group, clone] = crmResource(crm, key)?.within ?? [];
  if (clone === undefined || key.includes(':')) return [key];
  return keys.filter((other) => crmResource(crm, other)?.within?.[0] === group);
}

/** The value of `notify_key_operation` in a notification after each action. */
const postOperationNames = { start: 'running', stop: 'stopped', promote: 'promoted', demote: 'demoted' } as const;

const oldNames: Partial<Record<(typeof notificationKinds)[number], string>> = {
  promoted: 'master',
  unpromoted: 'slave',
};

/** In Pacemaker an empty list is one space, and the stock pgsql agent compares with exactly that. */
const listOf = (words: readonly string[]): string => words.join(' ') || ' ';

/**
 * Returns the variables as agents read them: for each kind, a list of instances and a parallel list of nodes. The roles
 * also appear under their old names, master and slave.
 */
function variablesOf(
  state: NodeState,
  key: string,
  notifications: Readonly<Record<string, CrmNotification>>,
): Record<string, string> {
  const members = keysListedFor(state, key, Object.keys(notifications)).flatMap((one) => findGroup(state, one) ?? []);
  const variables: Record<string, string> = {};
  for (const kind of notificationKinds) {
    // Each entry is `INSTANCE@NODE`. An instance that was renamed while running appears under the name that its agent
    // knows.
    const entries = (kind === 'available' ? members.slice(0, 1) : members)
      .flatMap((member) =>
        (notifications[member.key]?.[kind] ?? []).map((entry) => {
          const [instance = '', node = ''] = entry.split('@');
          return { instance: instanceNameForAgent(state, member, instance), node };
        }),
      )
      .sort((one, other) => compareText(one.instance, other.instance));
    for (const name of [kind, oldNames[kind] ?? kind]) {
      if (kind !== 'available') variables[`notify_${name}_resource`] = listOf(entries.map(({ instance }) => instance));
      if (kind !== 'inactive') variables[`notify_${name}_uname`] = listOf(entries.map(({ node }) => node));
    }
  }
  return variables;
}

/** Returns the notification data of the clones on which the peer has a task in progress. */
export function notificationsForPeer(
  state: NodeState,
  plan: RunningPlan | undefined,
): Readonly<Record<string, CrmNotification>> {
  const isFor = ({ node }: CrmTask, at: number): boolean =>
    node === state.options.peer && plan!.begun.has(at) && !plan!.done.has(at);
  const concerned = plan?.tasks.filter(isFor).map(({ resource }) => resource) ?? [];
  const keys = concerned.map((resource) => findGroup(state, resource)?.configuration.roleOf ?? resource);
  const all = plan?.notifications ?? {};
  const listed = new Set(keys.flatMap((key) => keysListedFor(state, key, Object.keys(all))));
  return Object.fromEntries(Object.entries(all).filter(([key]) => listed.has(key)));
}
