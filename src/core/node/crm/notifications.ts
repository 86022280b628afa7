/**
 * Notifications of clones with notify=true. A call of an agent that leaves no trace in any letter: the coordinator names it in every
 * report until the other node says that it is over; one that comes twice is carried out once. What agents are told of the other
 * instances goes with it, and with whatever else happens to the clone.
 */

import { compareText } from '../../base/types.ts';
import type { OperationResult } from '../agents.ts';
import { type CrmNotification, type CrmTask, notificationKinds } from '../crm-plan.ts';
import { findGroup } from '../groups/find-group.ts';
import { operationFor, postponeChecks } from '../groups/group-driver.ts';
import type { GroupState } from '../groups/group-state.ts';
import { instanceNameForAgent } from '../groups/renaming/identity.ts';
import type { CrmReport, NotifyCall } from '../ownership/report-state.ts';
import type { NodeState } from '../state.ts';
import type { CrmState, RunningPlan } from './crm-state.ts';

const callOf = (plan: RunningPlan, at: number): NotifyCall | undefined => {
  const { resource, notify } = plan.tasks[at]!;
  return notify === undefined ? undefined : { id: `${plan.id}.${at}`, resource, ...notify };
};

/** What the other node is to call now. */
export function callsAtPeer(state: NodeState, plan: RunningPlan | undefined): NotifyCall[] {
  return [...(plan?.begun ?? [])].flatMap((at) => {
    if (plan!.done.has(at) || plan!.tasks[at]!.node !== state.options.peer) return [];
    return callOf(plan!, at) ?? [];
  });
}

export function beginCall(state: NodeState, crm: CrmState, plan: RunningPlan, at: number): void {
  if (plan.tasks[at]!.node === state.options.self) carryOutCall(state, crm, callOf(plan, at)!);
}

/** Of another plan or coordinator, whose numbers say nothing now. What an agent is being told, the next plan may want as well. */
export function forgetCalls(crm: CrmState): void {
  const underWay = new Set([...crm.calls.values()].filter((call) => call !== undefined));
  crm.calls.clear();
  for (const call of underWay) crm.calls.set(`earlier ${call.operation}`, call);
}

/** Whatever came of it: an agent that does not want to know is no reason to stop. */
export function isCallOver(state: NodeState, crm: CrmState, plan: RunningPlan, at: number): boolean {
  const { id } = callOf(plan, at)!;
  if (plan.tasks[at]!.node === state.options.self) return isFinished(crm, id);
  return state.peer.report?.crm?.answered.includes(id) === true;
}

/** What its agents are being told at the other node belongs to an earlier plan: this one leaves the clone alone until then. */
export function hasPendingNotifications(
  { groups }: NodeState,
  { plansToNotify = [] }: CrmState,
  resource: string,
): boolean {
  if (plansToNotify.length === 0) return false;
  const instance = groups.find(({ key }) => key === resource)?.configuration.roleOf ?? resource;
  return plansToNotify.some(({ tasks, begun }) => [...begun].some((at) => tasks[at]!.resource === instance));
}

/** As the one that does not coordinate. Another incarnation of the peer counts anew. */
export function followCalls(state: NodeState, crm: CrmState, { calls }: CrmReport): void {
  if (crm.callsGeneration !== state.peer.generation) forgetCalls(crm);
  crm.callsGeneration = state.peer.generation;
  for (const id of [...crm.calls.keys()])
    if (isFinished(crm, id) && !calls.some((call) => call.id === id)) crm.calls.delete(id);
  for (const call of calls) carryOutCall(state, crm, call);
}

function carryOutCall(state: NodeState, crm: CrmState, { id, resource, type, operation }: NotifyCall): void {
  if (crm.calls.has(id)) return;
  const group = findGroup(state, resource);
  if (group?.ownership !== 'running' || group.unmanaged !== undefined || !state.hostReady) {
    crm.calls.set(id, undefined);
    return;
  }
  const notify = operationFor(state, group, 0, 'notify');
  const variables = {
    ...notify.told,
    notify_type: type,
    notify_operation: operation,
    notify_key_type: type,
    notify_key_operation: type === 'pre' ? operation : postOperationNames[operation],
  };
  const signature = JSON.stringify([resource, variables]);
  // Agents set attributes all the time, and each makes another plan: what one is being told already it is not told again.
  const same = [...crm.calls.values()].find((call) => call?.words === signature);
  crm.calls.set(id, same ?? { operation: notify.id, words: signature });
  if (same !== undefined) return;
  postponeChecks(state, group.configuration.key);
  state.effects.push({ type: 'operation', operation: { ...notify, told: variables } });
}

export const finishedCalls = (crm: CrmState): string[] => [...crm.calls.keys()].filter((id) => isFinished(crm, id));

const isFinished = (crm: CrmState, id: string): boolean => crm.calls.has(id) && crm.calls.get(id) === undefined;

/** False: it was no such call. */
export function handleNotifyResult({ crm }: NodeState, { id }: Pick<OperationResult, 'id'>): boolean {
  const ended = [...(crm?.calls ?? [])].filter(([, call]) => call?.operation === id);
  for (const [key] of ended) crm!.calls.set(key, undefined);
  return ended.length > 0;
}

/** The lists as agents read them: by instance and, in the same order, by node. Old and new names of the roles. */
export function setNotifyVariables(state: NodeState, notices: Readonly<Record<string, CrmNotification>>): void {
  const { self, peer } = state.options;
  const allNodes = [self, peer].sort(compareText).join(' ');
  for (const group of state.groups) {
    const notification = notices[group.configuration.roleOf ?? group.key];
    group.notifyVariables =
      notification === undefined
        ? undefined
        : { ...variablesOf(state, group, notification), notify_all_uname: allNodes };
  }
}

/** What a notification after it is called for. */
const postOperationNames = { start: 'running', stop: 'stopped', promote: 'promoted', demote: 'demoted' } as const;

const oldNames: Partial<Record<(typeof notificationKinds)[number], string>> = {
  promoted: 'master',
  unpromoted: 'slave',
};

/** An agent that is called by a former name hears that of the other instances too. */
function variablesOf(state: NodeState, group: GroupState, notification: CrmNotification): Record<string, string> {
  const nameOf = (instance = ''): string => instanceNameForAgent(state, group, instance);
  const variables: Record<string, string> = {};
  for (const kind of notificationKinds) {
    const entries = (notification[kind] ?? []).map((entry) => entry.split('@'));
    for (const name of [kind, oldNames[kind] ?? kind]) {
      variables[`notify_${name}_resource`] = entries.map(([instance]) => nameOf(instance)).join(' ');
      variables[`notify_${name}_uname`] = entries.map(([, node]) => node).join(' ');
    }
  }
  return variables;
}

/** Of the clones that anything is done to at the other node. */
export function notificationsForPeer(
  state: NodeState,
  plan: RunningPlan | undefined,
): Readonly<Record<string, CrmNotification>> {
  const isFor = ({ node }: CrmTask, at: number): boolean =>
    node === state.options.peer && plan!.begun.has(at) && !plan!.done.has(at);
  const concerned = plan?.tasks.filter(isFor).map(({ resource }) => resource) ?? [];
  const keys = concerned.map((resource) => findGroup(state, resource)?.configuration.roleOf ?? resource);
  return Object.fromEntries(
    Object.entries(plan?.notices ?? {}).filter(([key]) => keys.some((concernedKey) => concernedKey === key)),
  );
}
