/**
 * Derives the health of the pair from the node's state, as a list of problems. The daemon uses it for the first line
 * and the exit code of `pairbeat status`, and for monitoring. It reports failures that have happened; protection.ts
 * reports whether the next one would be survived.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A report holds the group states that a node sends in every keepalive; the peer's is `fresh` if it was written for
 *   the current run of this daemon.
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 * - A statement is what the peer's report says about one group; `served` there means that clients could reach its
 *   address.
 */

import type { Problem } from '../../base/result.ts';
import { crmResource, instanceOf } from '../../config/crm-configuration.ts';
import type { GroupState } from '../groups/group-state.ts';
import { runsUnconfirmed } from '../groups/maintenance.ts';
import { isAbsent } from '../groups/network-loss.ts';
import { runningUnderName } from '../groups/renaming/identity.ts';
import { awaitsRejoin } from '../membership/one-way-link.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import { mayRunUnmanagedAtPeer } from '../ownership/unmanaged-at-peer.ts';
import { serviceFacts } from '../service-facts.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { removedProblems } from './removed.ts';
import { commandToManage, waitOf } from './waits.ts';

/**
 * `down`: at least one group is not serving, as far as this node knows. `degraded`: all groups are serving, but
 * something is wrong.
 */
export type ConditionState = 'healthy' | 'degraded' | 'down';

export interface ConditionProblem {
  readonly state: Exclude<ConditionState, 'healthy'>;
  readonly problem: Problem;
}

/** What the planner knows about a group in crm mode. */
export interface GroupKnowledge {
  /** It is stopped on purpose, perhaps through a resource on which it depends. */
  isUnwanted(key: string): boolean;
  /** Another instance of its clone serves the clients. */
  isCovered(key: string): boolean;
  whyIdle(key: string): string | undefined;
  /** What ends the reason that `whyIdle` returns. */
  adviceFor(key: string): string | undefined;
}

/** Without the planner, only a resource's own `target-role` and the coordinator's last plan are known. */
const ownKnowledge = (state: NodeState): GroupKnowledge => ({
  isUnwanted: (key) => crmResource(state.options.crm, key)?.isDisabled === true,
  isCovered: () => false,
  whyIdle: (key) => whyIdle(state, key),
  adviceFor: (key) => idleAdvice(state, key),
});

/** Returns the problems, worst first. The daemon adds its own alarms. */
export function conditionProblems(state: NodeState, knowledge = ownKnowledge(state)): ConditionProblem[] {
  // In crm mode without a CIB, there are no resources to judge.
  if (state.options.awaitsCib === true) return [];
  // `wanted` is unset for a group that has been removed from the configuration.
  const wanted = state.groups.filter((group) => group.wanted !== undefined);
  const found = new Map<string, ConditionProblem | undefined>(
    wanted.map((group) => [group.key, weighed(groupProblem(state, group, knowledge), group.key, knowledge)]),
  );
  // A role cannot run without its instance, so only the instance is reported. `roleOf` is the key of the clone instance
  // to which a Promoted role belongs.
  const groups = wanted
    .filter(({ configuration: { roleOf = '' } }) => found.get(roleOf)?.state !== 'down')
    .map(({ key }) => found.get(key));
  const removed = removedProblems(state).map((problem): ConditionProblem => ({ state: 'degraded', problem }));
  const problems = [...groups, ...removed, peerProblem(state)].filter((problem) => problem !== undefined);
  return problems.sort((left, right) => Number(right.state === 'down') - Number(left.state === 'down'));
}

/** The problems that only say that a group is not running, without any failure. */
const absences: ReadonlySet<string> = new Set([
  'condition-nowhere',
  'condition-starting',
  'condition-stopping',
  'condition-checking',
]);

/** A group on which no client depends is no outage, and its mere absence is no problem. */
function weighed(
  found: ConditionProblem | undefined,
  key: string,
  { isUnwanted, isCovered }: GroupKnowledge,
): ConditionProblem | undefined {
  if (found === undefined || !(isUnwanted(key) || isCovered(key))) return found;
  return absences.has(found.problem.code) ? undefined : { ...found, state: 'degraded' };
}

function groupProblem(state: NodeState, group: GroupState, knowledge: GroupKnowledge): ConditionProblem | undefined {
  const { self, peer } = state.options;
  const key = group.configuration.key;
  const problemOf = (
    severity: ConditionProblem['state'],
    code: string,
    fields: Problem['fields'] = {},
  ): ConditionProblem => ({
    state: severity,
    problem: { code, fields: { group: key, ...fields } },
  });
  // `ownership` is the group's state on a node. A group is held if it runs or may run there.
  const ownership = group.ownership;
  const statement = state.peer.presence === 'up' && state.peer.fresh ? peerStatementOf(state, group) : undefined;
  if (group.partial !== undefined && (ownership === 'running' || ownership === 'starting'))
    return problemOf('down', 'group-runs-in-part', { node: self, resource: group.partial.resource });
  // An unmanaged resource that a probe found running counts too, although the peer has not confirmed that it may stay.
  if (ownership === 'running' || runsUnconfirmed(state, group)) return localGroupProblem(state, group, problemOf);
  // A Heartbeat 3 peer reports only which classes it holds, never a start or a stop in progress.
  if (statement?.ownership === 'running')
    return statement.served === false ? problemOf('down', 'condition-unreachable', { node: peer }) : undefined;
  const reason = group.lastFailure ?? '';
  if (ownership === 'stopFailed') return problemOf('down', 'condition-stop-failed', { node: self, reason });
  if (statement?.ownership === 'stopFailed')
    return problemOf('down', 'condition-stop-failed', { node: peer, reason: '' });
  // The group is restarting in part or arriving by migration, and not starting from scratch. `snapshot` is the group's
  // own state machine, which tells these apart.
  if (ownership === 'starting' && group.snapshot.value !== 'starting')
    return problemOf('degraded', 'condition-changing', { node: self });
  if (ownership === 'stopping' && group.snapshot.context.attempts > 0)
    return problemOf('down', 'condition-stop-fails', {
      node: self,
      reason,
      attempts: group.snapshot.context.attempts,
      attemptsMax: group.snapshot.context.stopRetryMax,
    });
  // A resource that was unmanaged has been found running, and the decision on it waits for the peer.
  if (group.probe?.wasUnmanaged === true && group.probe.running.length > 0 && state.peer.presence !== 'up')
    return problemOf('degraded', 'condition-found-waiting', { node: self, peer });
  if (isHeld(ownership)) return problemOf('down', transitionCode(ownership), { node: self });
  if (statement !== undefined && isHeld(statement.ownership))
    return problemOf('down', transitionCode(statement.ownership), { node: peer });
  // The absent peer left this resource running as unmanaged, so it probably still serves there, unless the peer failed.
  if (mayRunUnmanagedAtPeer(state, group))
    return problemOf(state.peer.presence === 'silent' ? 'down' : 'degraded', 'condition-left-running', { peer });
  // After a reload, the group's resources may still run in a group with another name.
  const former = runningUnderName(state, group);
  if (former !== undefined) return problemOf('degraded', 'condition-other-name', { former });
  const wait = waitOf(state, group);
  if (wait !== undefined) return problemOf('down', 'condition-nowhere', { ...wait });
  // `traitsOf` returns the properties of the current mode. `explainsIdleResources` is set in crm mode, where the
  // scheduler can say why a resource is stopped. In haresources mode, only a failed start gives a reason.
  const why =
    knowledge.whyIdle(key) ?? (ownership === 'startFailed' || traitsOf(state).explainsIdleResources ? reason : '');
  // These fields select the advice in the message: `crm explain`, a cleanup, or a look at both nodes.
  const nextStep = why === '' ? { node: self, other: peer } : { toCleanUp: key };
  const next = traitsOf(state).explainsIdleResources
    ? { advice: knowledge.adviceFor(key) ?? '', toExplain: instanceOf(key) }
    : nextStep;
  const keepsVote = state.lease?.hasVote === true && state.peer.presence !== 'up' && !serviceFacts(state).isIdle;
  const vote = keepsVote ? { outvoted: peer } : {};
  return problemOf('down', 'condition-nowhere', { reason: why.replace(/\.$/, ''), ...next, ...vote });
}

/** Returns the problem code for a group that a node holds without running it. `unknown` is the state during a probe. */
function transitionCode(ownership: OwnershipState): string {
  if (ownership === 'unknown') return 'condition-checking';
  return ownership === 'starting' ? 'condition-starting' : 'condition-stopping';
}

/** Returns the problems of the groups that run on this node, which the peer cannot see. */
export function localProblems(state: NodeState): ConditionProblem[] {
  const running = state.groups.filter(({ ownership, partial }) => ownership === 'running' || partial !== undefined);
  return running.flatMap((group) => groupProblem(state, group, ownKnowledge(state)) ?? []);
}

/** Returns the scheduler's reason why the resource is not running. Only the coordinator has it. */
export function whyIdle(state: NodeState, key: string): string | undefined {
  return traitsOf(state).idleReason(state, key)?.why;
}

export const idleAdvice = (state: NodeState, key: string): string | undefined =>
  traitsOf(state).idleReason(state, key)?.advice;

type ProblemFactory = (
  severity: ConditionProblem['state'],
  code: string,
  fields?: Problem['fields'],
) => ConditionProblem;

/** Checks a group that runs on this node: all of its resources must be running and reachable. */
function localGroupProblem(
  state: NodeState,
  group: GroupState,
  problemOf: ProblemFactory,
): ConditionProblem | undefined {
  const node = state.options.self;
  if (state.alarms.has(`address-unreachable ${group.configuration.key}`))
    return problemOf('down', 'condition-unreachable', { node });
  // A watch is the monitor of one resource. Its "stopped" counts only if the agent's status is known to work (`proven`,
  // and not `unreliable`).
  const dead = group.monitor.watches.find(
    ({ lastResult, proven, unreliable }) =>
      proven && !unreliable && (lastResult === 'stopped' || lastResult === 'failed'),
  );
  const command = commandToManage(state, group);
  // Without a failed monitor it is no certain outage, because the administrator may have moved the address by hand.
  if (command !== undefined && group.configuration.resources.some((_, index) => isAbsent(state, group, index)))
    return problemOf(dead === undefined ? 'degraded' : 'down', 'condition-unmanaged-lost', { node, command });
  // Under `pairbeat unmanage`, the administrator may stop a resource on purpose. `written` is its configured text.
  if (dead !== undefined && group.unmanaged === undefined)
    return !traitsOf(state).explainsIdleResources
      ? problemOf('down', 'condition-resource-dead', { node, resource: dead.written })
      : problemOf('down', 'condition-monitor-failed', { node });
  // `leftOut` are resources that a reload added, but that did not start.
  if (group.leftOut.length > 0)
    return problemOf('degraded', 'condition-incomplete', { node, missing: group.leftOut.join(' ') });
  const degradedResource = group.monitor.watches.find(({ degraded }) => degraded !== undefined);
  if (degradedResource?.degraded !== undefined)
    return problemOf('degraded', 'condition-resource-degraded', {
      node,
      resource: degradedResource.written,
      reason: degradedResource.degraded.reason,
    });
  return undefined;
}

function peerProblem(state: NodeState): ConditionProblem | undefined {
  const { peer, options } = state;
  const fields = { node: options.self, peer: options.peer };
  const because = (code: string): ConditionProblem => ({ state: 'degraded', problem: { code, fields } });
  if (peer.presence === 'left') return because('condition-peer-left');
  // `inherited`: the previous daemon of this boot knew the peer.
  if (peer.presence === 'never')
    return because(state.fencing.inherited === undefined ? 'condition-peer-never' : 'condition-peer-lost');
  if (peer.presence === 'silent') return because('condition-peer-dead');
  if (awaitsRejoin(state)) return because('condition-peer-paused');
  // The peer is heard, but does not receive our packets.
  if (peer.notReceivingSinceUs !== undefined) return because('condition-peer-deaf');
  const joined = stageOf(state) === 'member' && (isHeartbeat3Peer(state) || peer.report?.stage === 'member');
  return joined ? undefined : because('condition-joining');
}
