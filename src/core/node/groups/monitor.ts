/**
 * Monitors running resources, and recovers from failures. monitor-schedule.ts issues the status checks, and this file
 * acts on their results. In crm mode a failure goes to the manager, which lets the scheduler decide. In haresources
 * mode the failed resource is restarted here, with everything to its right in the group. After too many failures within
 * the window, the group is stopped and offered to the peer. docs/configure/resource-monitoring.md describes this for
 * users.
 *
 * - Only a clear result counts. A lost or meaningless result is not a failure, and in haresources mode neither is a
 *   timeout. unclear-monitor.ts limits how long that lasts.
 * - A "stopped" or failed first result after a start is only rechecked, as a service may need time. A script whose
 *   status has never reported "running" is unreliable: that is shown and logged once, and its "stopped" is ignored.
 * - An address or route that has vanished is not a failure (network-loss.ts).
 * - Before a restart, the resources to the left are checked again, and the restart begins with the leftmost one that is
 *   down. The same check precedes a start that a reload adds.
 * - A restart in place keeps the group held, so the peer cannot start it (`evidenceForPart` in ownership/gate.ts).
 * - A group under `pairbeat unmanage` is neither checked nor restarted.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A manager holds the rules of one mode, haresources or crm.
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - A `Watch` holds the schedule and the last result of one resource. It is `proven` once its "stopped" can be trusted.
 * - A check's outcome is `running`, `not-running`, `failed`, `timeout` or `unknown`. The log field `said` holds it.
 * - `monitor.waitUntilUs` is set once the failure limit is reached and the peer cannot take the group. No restart
 *   happens before that time.
 * - A `recheck` is the set of checks that a start within the group waits for. Its `failed` is the index of the failed
 *   resource, and is absent if a reload adds a resource.
 * - A node holds a group that runs or may run there.
 * - A statement is what the peer's last keepalive reported about one group.
 * - The peer's report is `fresh` if it was written for the current run of this daemon, and received since the last
 *   silence.
 */

import { pauseAfter } from '../../base/back-off.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import { isDegraded, type OperationOutcome, type OperationResult } from '../agents.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import { countTry } from '../common-fault.ts';
import type { Manager } from '../manager.ts';
import { mayRunAtPeer, peerStatementOf } from '../ownership/facts.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { isMissing } from '../ping/carrier-view.ts';
import { isPeerInStandby } from '../standby-state.ts';
import type { NodeState } from '../state.ts';
import { changeGroup, stopGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isGivingAway } from './handover-phase.ts';
import { keepsHealthyPart } from './healthy-part.ts';
import { postPromoteDelayUs, runDueChecks } from './monitor-schedule.ts';
import { intervalOf, type Recheck, syncWatches, type Watch, type WatchState } from './monitor-state.ts';
import { isExplainedByNetwork, verifyAfterStart } from './network-loss.ts';
import { failedGroupDelays } from './retry-delay.ts';
import { checkRoleFromExitCode, isMonitoredAsPromoted } from './roles.ts';
import { weighResult } from './unclear-monitor.ts';

/** The longest delay before a "stopped" that came right after a start is checked again. */
const recheckDelayUs = usPerSecond;
/** After this many delayed restarts, a peer on which the group has failed earlier gets another try. */
const delayedRestartsMax = 2;

/**
 * Starts or ends the monitoring of each group as its state requires, and issues the checks that are due. This runs in
 * every round of the rules.
 */
export function settleMonitoring(state: NodeState): void {
  for (const group of state.groups) {
    updateMonitoring(state, group);
    updateRunsNowhereAlarm(state, group);
  }
  runDueChecks(state);
}

/**
 * Applies the result of a status check. Returns false if no check with this ID is pending, which includes checks that
 * were cancelled.
 */
export function handleCheckResult(state: NodeState, result: OperationResult, manager: Manager): boolean {
  for (const group of state.groups) {
    const index = group.monitor.watches.findIndex((watch) => watch.check?.id === result.id);
    if (index < 0) continue;
    // Results that arrive together are applied before the rules run (pace.ts), so an earlier one may have ended the
    // monitoring.
    if (group.ownership !== 'running') {
      for (const watch of group.monitor.watches) watch.check = undefined;
      return true;
    }
    applyCheckResult(state, group, index, result, manager);
    restartAfterRecheck(state, group);
    return true;
  }
  return false;
}

/**
 * Checks every resource of the group at once, even where monitoring is off. This is used when its state is in doubt,
 * for example after `pairbeat manage`. `resultCount` is raised to 1 so that the result is acted on, and not treated as
 * the first one after a start.
 */
export function checkAllNow(state: NodeState, group: GroupState): void {
  group.monitor.failures = [];
  for (const watch of group.monitor.watches) {
    watch.dueUs = state.nowUs;
    watch.resultCount = Math.max(watch.resultCount, 1);
  }
}

/**
 * Checks one resource of a running group at once, even where monitoring is off, for example because its address has
 * vanished.
 */
export function checkResourceNow(state: NodeState, group: GroupState, index: number): void {
  const watch = group.monitor.watches[index];
  if (group.ownership !== 'running' || group.unmanaged !== undefined || watch === undefined) return;
  watch.dueUs = state.nowUs;
  watch.resultCount = Math.max(watch.resultCount, 1);
}

/** Treats a running resource as if its monitor had failed, so that it is restarted and the failure counts. */
export function failResource(
  state: NodeState,
  group: GroupState,
  index: number,
  reason: string,
  manager: Manager,
): void {
  const intervalMs = intervalOf(state.options.monitoring, group.configuration, index);
  const fields = fieldsOf(group, index, { outcome: 'failed', exitCode: 1, reason });
  // The success of a monitor would cancel the recovery before it is planned.
  const dueUs = intervalMs > 0 ? state.nowUs + intervalMs * usPerMs : undefined;
  Object.assign(group.monitor.watches[index]!, { check: undefined, dueUs });
  if (!manager.handleMonitorFailure(state, group, intervalMs, fields)) handleFailure(state, group, index, fields);
  restartAfterRecheck(state, group);
}

/** Forgets the group's failures, and ends the alarms that it was given up or that the peer cannot take it. */
export function clearMonitorFailures(state: NodeState, group: GroupState): void {
  group.monitor.failures = [];
  group.monitor.lastFailed = undefined;
  for (const code of ['monitor-gave-up', 'monitor-nobody-else']) endAlarm(state, code, group.configuration.key);
}

/**
 * Returns whether a fresh check has shown that the resources at the indexes `before` run, and requests that check if
 * needed. By S10 (order), a reload starts a resource only if those to its left run.
 */
export function confirmRunning(state: NodeState, group: GroupState, before: readonly number[]): boolean {
  const { monitor } = group;
  const { recheck, watches, waitUntilUs } = monitor;
  if (waitUntilUs !== undefined || recheck?.failed !== undefined) return false;
  const indexes = before.filter((at) => hasReliableStatus(state, group, at));
  if (recheck !== undefined && indexes.every((at) => recheck.indexes.includes(at))) {
    const allRun = indexes.every((at) => watches[at]!.lastResultUs >= recheck.sinceUs && !isDown(watches[at]!));
    if (allRun) monitor.recheck = undefined;
    return allRun;
  }
  if (indexes.length > 0) startRecheck(state, group, { sinceUs: state.nowUs, indexes });
  return indexes.length === 0;
}

/** Returns whether the resource is monitored, and its status is known to be meaningful. */
function hasReliableStatus(state: NodeState, { monitor, configuration }: GroupState, at: number): boolean {
  const { proven, unreliable } = monitor.watches[at]!;
  return proven && !unreliable && intervalOf(state.options.monitoring, configuration, at) > 0;
}

const isDown = ({ lastResult }: Watch): boolean => lastResult === 'stopped' || lastResult === 'failed';

/** Requests new results for the resources of `recheck`. A check that is already in flight counts as a new one. */
function startRecheck(state: NodeState, { monitor }: GroupState, recheck: Recheck): void {
  monitor.recheck = recheck;
  for (const at of recheck.indexes)
    if (monitor.watches[at]!.check === undefined) monitor.watches[at]!.dueUs = state.nowUs;
}

function updateMonitoring(state: NodeState, group: GroupState): void {
  // The services keep running meanwhile, so their schedules stay as they are.
  if (group.snapshot.value === 'restoring') return;
  const { monitor } = group;
  const ownership = group.ownership;
  // After a demotion, the monitors of the instance begin again as they do after a start.
  const hasOwnMonitors = ownership === 'running' && !isMonitoredAsPromoted(state, group);
  if (!hasOwnMonitors || group.unmanaged !== undefined) {
    for (const watch of monitor.watches) {
      watch.check = undefined;
      watch.dueUs = undefined;
      if (!hasOwnMonitors) watch.degraded = undefined;
    }
    monitor.recheck = undefined;
    if (!hasOwnMonitors) monitor.watching = false;
    if (!isHeld(ownership)) {
      if (monitor.failures.length > 0) monitor.failures = [];
      monitor.waitUntilUs = undefined;
      monitor.restartedFrom = undefined;
    }
    return;
  }
  // `watching` is false in the first round after a start or restart, and after the adoption at boot.
  if (!monitor.watching) beginWatching(state, group);
  scheduleUnscheduled(state, group);
  // The failure limit was reached while the peer could not take the group. It moves as soon as the peer can.
  if (monitor.waitUntilUs !== undefined && peerCanTake(state, group)) giveUp(state, group);
}

/**
 * Schedules the first checks of a group that has just reached `running`. After a restart in place, `restartedFrom` is
 * the index of the leftmost restarted resource, and the results of those to its left stay valid.
 */
function beginWatching(state: NodeState, group: GroupState): void {
  const { monitor } = group;
  syncWatches(monitor, group.configuration.resources);
  // A group without a reason for its start (`evidence`) was taken over from the previous daemon, and not just started.
  const adopted = group.evidence === undefined;
  const from = monitor.restartedFrom ?? 0;
  if (monitor.restartedFrom === undefined) clearMonitorFailures(state, group);
  else {
    const tookMs = (state.nowUs - monitor.restartedUs) / usPerMs;
    log(state, 'notice', 'group-restarted', { group: group.configuration.key, tookMs });
  }
  monitor.watching = true;
  verifyAfterStart(state, group);
  monitor.restartedFrom = undefined;
  for (const [index, watch] of monitor.watches.entries()) {
    const started = index >= from && !adopted;
    if (started) {
      watch.resultCount = 0;
      watch.lastResult = undefined;
    } else watch.resultCount = Math.max(watch.resultCount, 1);
    const intervalMs = intervalOf(state.options.monitoring, group.configuration, index);
    if (intervalMs > 0)
      watch.dueUs = state.nowUs + (started ? firstDelayUs(state, group) : staggeredDelayUs(group, index, intervalMs));
  }
}

/** Returns the delay between a start and the first check: the monitor's `start-delay`, or time for a notification. */
function firstDelayUs(state: NodeState, { key, configuration, notifyVariables }: GroupState): Microseconds {
  const startDelayMs = crmResource(state.options.crm, key)?.monitors?.[0]?.startDelayMs ?? 0;
  const isNotified = configuration.roleOf !== undefined && notifyVariables !== undefined;
  return Math.max(startDelayMs * usPerMs, isNotified ? postPromoteDelayUs : 0);
}

/** Schedules resources that have no check due, because a reload may have given them an interval. */
function scheduleUnscheduled(state: NodeState, group: GroupState): void {
  const { watches } = group.monitor;
  for (let index = 0; index < watches.length; index++) {
    const watch = watches[index]!;
    if (watch.dueUs !== undefined || watch.check !== undefined) continue;
    const intervalMs = intervalOf(state.options.monitoring, group.configuration, index);
    if (intervalMs > 0) watch.dueUs = state.nowUs + staggeredDelayUs(group, index, intervalMs);
  }
}

/**
 * Returns a delay between a tenth and the whole of the interval, which differs by resource so that the checks are
 * spread out.
 */
function staggeredDelayUs(group: GroupState, index: number, intervalMs: number): Microseconds {
  // The factors 7 and 61 only scatter neighbouring groups and resources over the 91 possible values.
  const percent = 10 + (((group.configuration.index * 7 + index) * 61) % 91);
  return Math.round((intervalMs * usPerMs * percent) / 100);
}

/** Records a result, schedules the next check, and acts if the resource has failed. */
function applyCheckResult(
  state: NodeState,
  group: GroupState,
  index: number,
  result: OperationResult,
  manager: Manager,
): void {
  const watch = group.monitor.watches[index]!;
  const { lastResult: previousResult, check } = watch;
  const isFirstResult = watch.resultCount === 0;
  const intervalMs = intervalOf(state.options.monitoring, group.configuration, index);
  const { type } = group.configuration.resources[index]!;
  const lastResult = weighResult(state, watch, watchStateOf(result.outcome, manager), result.outcome, type);
  watch.check = undefined;
  watch.lastResult = lastResult;
  watch.lastResultUs = state.nowUs;
  watch.resultCount += 1;
  // The first checks of a group all run right after its start, so the pause after them spreads the later ones out.
  const pauseUs = isFirstResult ? staggeredDelayUs(group, index, intervalMs) : intervalMs * usPerMs;
  watch.dueUs = intervalMs > 0 ? Math.max(state.nowUs, watch.checkedUs + pauseUs) : undefined;
  const fields = fieldsOf(group, index, result);
  // In crm mode the Promoted role is a group of its own. If the instance runs but is no longer promoted, the role has
  // failed. That is read from the exit code, so even a first result counts. The call also has an instance demoted that
  // was promoted outside the cluster.
  const role = checkRoleFromExitCode(state, group, result.exitCode);
  if (role !== undefined)
    manager.handleMonitorFailure(state, role, 0, { ...fields, group: role.key, said: 'not-running' });
  if (lastResult === 'running') {
    // In crm mode, this marks an earlier failure of the resource as recovered.
    manager.seenRunning(state, group, check?.intervalMs ?? 0);
    noteDegraded(state, watch, check?.intervalMs ?? 0, result, fields);
    return noteRunning(state, watch, previousResult, fields);
  }
  if (isExplainedByNetwork(state, group, index, watch)) return;
  // `isMissing` means that the kernel reports the address as gone, which confirms a "stopped" even from an unproven
  // script. `handleMonitorFailure` returns true in crm mode, where the manager takes the failure over.
  if (lastResult === 'unknown') {
    if (previousResult !== 'unknown') log(state, 'warning', 'status-unknown', fields);
  } else if (!watch.proven && !isMissing(state, group, index)) {
    if (!watch.unreliable) log(state, 'warning', 'status-unreliable', fields);
    watch.unreliable = true;
  } else if (isFirstResult) {
    watch.dueUs = state.nowUs + Math.min(intervalMs * usPerMs, recheckDelayUs);
  } else if (manager.handleMonitorFailure(state, group, check?.intervalMs ?? 0, fields)) {
    // After a slow check the next one is due at once, and its success could cancel the recovery before it is planned.
    if (intervalMs > 0) watch.dueUs = state.nowUs + intervalMs * usPerMs;
  } else handleFailure(state, group, index, fields);
}

function watchStateOf(outcome: OperationOutcome, { isTimeoutFailure }: Manager): WatchState {
  if (outcome === 'running') return 'running';
  if (outcome === 'not-running') return 'stopped';
  if (outcome === 'timeout' && isTimeoutFailure) return 'failed';
  return outcome === 'failed' ? 'failed' : 'unknown';
}

/** Marks the status as trustworthy now that it has reported "running", and logs that if it was in doubt. */
function noteRunning(state: NodeState, watch: Watch, previousResult: WatchState | undefined, fields: Fields): void {
  if (watch.unreliable) log(state, 'notice', 'status-reliable', fields);
  else if (previousResult === 'unknown') log(state, 'notice', 'status-known-again', fields);
  watch.proven = true;
  watch.unreliable = false;
}

/** Tracks the OCF "degraded" result. Only the monitor with the same interval can clear it. */
function noteDegraded(
  { nowUs, effects }: NodeState,
  watch: Watch,
  intervalMs: number,
  result: OperationResult,
  fields: Fields,
): void {
  const { degraded } = watch;
  if (isDegraded(result)) {
    const { exitCode = 0, reason = '' } = result;
    watch.degraded = { sinceUs: degraded?.sinceUs ?? nowUs, intervalMs, exitCode, reason };
    if (degraded !== undefined) return;
    effects.push({ type: 'log', level: 'warning', message: { code: 'resource-degraded', fields } });
  } else if (degraded?.intervalMs === intervalMs) {
    watch.degraded = undefined;
    effects.push({ type: 'log', level: 'notice', message: { code: 'resource-well-again', fields } });
  }
}

/** Counts a failure, and restarts the resource or, at the limit, gives the group to the peer. */
function handleFailure(state: NodeState, group: GroupState, index: number, fields: Fields): void {
  // The group is being handed over, or both nodes may hold it. That is settled first, and the next check finds the
  // failure again.
  if (isGivingAway(state, group) || group.disputedSinceUs !== undefined || mayRunAtPeer(state, group)) return;
  const { monitor } = group;
  // A restart is about to begin, and it includes this resource.
  if (monitor.recheck?.failed !== undefined) return;
  if (monitor.waitUntilUs !== undefined) return waitOrRestart(state, group, index, monitor.waitUntilUs);
  const { failuresMax, failureWindowMs } = state.options.monitoring;
  const windowUs = failureWindowMs * usPerMs;
  const restarted = monitor.failures.filter((us) => state.nowUs - us < windowUs);
  monitor.failures = [...restarted, state.nowUs].slice(-failuresMax);
  monitor.lastFailed = `${fields['resource']}: ${fields['said']}${fields['reason'] === '' ? '' : ` (${fields['reason']})`}`;
  const count = { failures: monitor.failures.length, failuresMax };
  log(state, 'error', 'resource-failed', { ...fields, ...count });
  if (restarted.length === 0) Object.assign(monitor, { waits: 0, failingSinceUs: state.nowUs });
  if (monitor.failures.length < failuresMax) return restart(state, group, index);
  monitor.waits = (monitor.waits ?? 0) + 1;
  const isPeersTurn =
    monitor.waits > delayedRestartsMax && hasFailedAtPeer(state, group) && !keepsHealthyPart(state, group, index);
  if (isPeersTurn) countTry(state, group, group.startedUs);
  if (peerCanTake(state, group) || isPeersTurn) return giveUp(state, group);
  monitor.waitUntilUs = state.nowUs + pauseAfter(monitor.waits, failedGroupDelays);
  monitor.watches[index]!.dueUs = monitor.waitUntilUs;
  raiseMonitorAlarm(state, group, 'monitor-nobody-else', 'error');
}

/** Restarts a group that the peer cannot take, once its pause is over. */
function waitOrRestart(state: NodeState, group: GroupState, index: number, untilUs: Microseconds): void {
  if (state.nowUs < untilUs) group.monitor.watches[index]!.dueUs = untilUs;
  else restart(state, group, index);
}

/**
 * Begins a restart of the resource at `index` by checking those to its left again. `restartAfterRecheck` continues it.
 */
function restart(state: NodeState, group: GroupState, index: number): void {
  const indexes = group.monitor.watches
    .map((_, at) => at)
    .filter((at) => at < index && hasReliableStatus(state, group, at));
  startRecheck(state, group, { sinceUs: state.nowUs, indexes, failed: index });
}

/** Once all rechecks have answered, restarts from the leftmost resource that is down. */
function restartAfterRecheck(state: NodeState, group: GroupState): void {
  const { recheck, watches } = group.monitor;
  if (recheck?.failed === undefined || recheck.indexes.some((at) => watches[at]!.lastResultUs < recheck.sinceUs))
    return;
  restartFrom(state, group, recheck.indexes.find((at) => isDown(watches[at]!)) ?? recheck.failed);
}

function restartFrom(state: NodeState, group: GroupState, index: number): void {
  const { monitor } = group;
  Object.assign(monitor, { waitUntilUs: undefined, restartedFrom: index, restarts: monitor.restarts + 1 });
  endAlarm(state, 'monitor-nobody-else', group.configuration.key);
  const fields = { group: group.configuration.key, resource: group.configuration.resources[index]!.written };
  log(state, 'notice', 'group-restarting', fields);
  monitor.restartedUs = state.nowUs;
  // A removed address is restored alone. The resources to its right keep running, and use it again once it is back.
  const starts = isMissing(state, group, index)
    ? [index]
    : group.configuration.resources.map((_, at) => at).slice(index);
  // No start is `optional`: if one fails, the whole group has failed.
  changeGroup(state, group, { stops: starts.toReversed(), starts, optional: [] });
}

/** Stops the group and leaves it to the peer. It ends in the state `startFailed`, which lets the peer start it. */
function giveUp(state: NodeState, group: GroupState): void {
  group.lastFailure = group.monitor.lastFailed;
  endAlarm(state, 'monitor-nobody-else', group.configuration.key);
  raiseMonitorAlarm(state, group, 'monitor-gave-up', 'error');
  stopGroup(state, group, 'failed');
}

/**
 * Returns whether the peer is a member, receives our packets, and neither holds the group nor has failed to start it.
 */
export function peerCanTake(state: NodeState, group: GroupState): boolean {
  const { peer } = state;
  // `notReceivingSinceUs` is set while the peer reports that it does not receive our packets.
  if (peer.presence !== 'up' || !peer.fresh || peer.notReceivingSinceUs !== undefined) return false;
  if (isPeerInStandby(state)) return false;
  // `offered` means that the group is stopped on the peer, which also permits this node to start it.
  const ownership = peerStatementOf(state, group)?.ownership;
  return peer.report?.stage === 'member' && (ownership === 'stopped' || ownership === 'offered');
}

export const hasFailedAtPeer = (state: NodeState, group: GroupState): boolean =>
  state.peer.presence === 'up' && state.peer.fresh && peerStatementOf(state, group)?.ownership === 'startFailed';

/** Raises an alarm when the group has failed on both nodes. It lasts through the retries, so that it is sent once. */
function updateRunsNowhereAlarm(state: NodeState, group: GroupState): void {
  const nowhere = group.ownership === 'startFailed' && hasFailedAtPeer(state, group);
  const isRetried = group.retry !== undefined && group.wanted !== undefined && group.ownership !== 'running';
  if (!nowhere && isRetried && peerStatementOf(state, group)?.ownership !== 'running') return;
  const key = group.configuration.key;
  if (!nowhere) endAlarm(state, 'group-runs-nowhere', key);
  else if (!hasAlarm(state, 'group-runs-nowhere', key))
    raiseMonitorAlarm(state, group, 'group-runs-nowhere', 'critical');
}

type Fields = Readonly<Record<string, string | number>>;

/** Returns the fields of a log message about a check. `said` is the outcome. */
function fieldsOf(
  group: GroupState,
  index: number,
  result: Pick<OperationResult, 'outcome' | 'exitCode' | 'reason'>,
): Fields {
  const resource = group.configuration.resources[index]!.written;
  return {
    group: group.configuration.key,
    resource,
    said: result.outcome,
    reason: result.reason ?? '',
    exitCode: result.exitCode ?? -1,
  };
}

function raiseMonitorAlarm(state: NodeState, group: GroupState, code: string, level: 'error' | 'critical'): void {
  const { failuresMax, failureWindowMs } = state.options.monitoring;
  const fields = {
    group: group.configuration.key,
    peer: state.options.peer,
    failures: failuresMax,
    windowMs: failureWindowMs,
    reason: group.monitor.lastFailed ?? group.lastFailure ?? '',
  };
  raiseAlarm(state, { code, fields }, group.configuration.key);
  log(state, level, code, fields);
}

function log(state: NodeState, level: 'notice' | 'warning' | 'error' | 'critical', code: string, fields: Fields): void {
  state.effects.push({ type: 'log', level, message: { code, fields } });
}
