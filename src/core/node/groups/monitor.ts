/**
 * Monitoring: every running resource is asked for its status now and then, and what has died is started again here,
 * with everything to the right of it in its group. After so many failures within a time the group is given up: stopped
 * here, and offered to the peer. The rules in a few words (docs/configure/resource-monitoring.md):
 *
 * - Only a clear answer counts. No answer, a timeout, an answer that means nothing: not "not running".
 * - The first answer after a start is never acted upon: a service may take its time. A script whose status says "stopped"
 *   there and has never said "running" is unreliable: shown, logged once, never acted upon.
 * - An address that somebody removed is put back in its place, and nothing else is touched.
 * - Nothing is started beside a neighbour to its left that has died too: those are asked first, and the restart begins with
 *   the leftmost that is down. The same before a reload adds something.
 * - A restart in place does not let go of the group: no report says that it is free (ownership.ts, `evidenceForPart`).
 * - An unmanaged group is not asked, and nothing is done to it.
 */

import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import { isDegraded, type OperationOutcome, type OperationResult } from '../agents.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { Manager } from '../manager.ts';
import { mayRunAtPeer, peerStatementOf } from '../ownership/facts.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { isMissing } from '../ping/carrier-view.ts';
import type { NodeState } from '../state.ts';
import { changeGroup, stopGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isGivingAway } from './handover-phase.ts';
import { runDueChecks } from './monitor-schedule.ts';
import { intervalOf, type Recheck, syncWatches, type Watch, type WatchState } from './monitor-state.ts';
import { checkRoleFromExitCode } from './roles.ts';

/** How soon a "stopped" that came right after a start is asked about again, where the interval is longer. */
const recheckDelayUs = usPerSecond;

/** Called after every event: begins the checks that are due and draws the consequences of what is known. */
export function settleMonitoring(state: NodeState): void {
  for (const group of state.groups) {
    updateMonitoring(state, group);
    updateRunsNowhereAlarm(state, group);
  }
  runDueChecks(state);
}

/** False: not the answer to a check. Answers to checks that no longer matter are dropped by their id. */
export function handleCheckResult(state: NodeState, result: OperationResult, manager: Manager): boolean {
  for (const group of state.groups) {
    const index = group.monitor.watches.findIndex((watch) => watch.check?.id === result.id);
    if (index < 0) continue;
    // Results that arrive together are taken before the rules run (pace.ts): an earlier one may have ended the monitoring.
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

/** After `manage`: nobody knows what happened meanwhile, so everything is asked at once, also where monitoring is off. */
export function checkAllNow(state: NodeState, group: GroupState): void {
  group.monitor.failures = [];
  for (const watch of group.monitor.watches) {
    watch.dueUs = state.nowUs;
    watch.resultCount = Math.max(watch.resultCount, 1);
  }
}

/** The network says that an address of a running group is gone: asked about at once, also where monitoring is off. */
export function checkResourceNow(state: NodeState, group: GroupState, index: number): void {
  const watch = group.monitor.watches[index];
  if (group.ownership !== 'running' || group.unmanaged !== undefined || watch === undefined) return;
  watch.dueUs = state.nowUs;
  watch.resultCount = Math.max(watch.resultCount, 1);
}

export function clearMonitorFailures(state: NodeState, group: GroupState): void {
  group.monitor.failures = [];
  group.monitor.lastFailed = undefined;
  for (const code of ['monitor-gave-up', 'monitor-nobody-else']) endAlarm(state, code, group.configuration.key);
}

/** S10: whether these run, which stand to the left of what a reload is about to start: asked anew. */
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

/** Only where its status is asked at all, and is known to mean something. */
function hasReliableStatus(state: NodeState, { monitor, configuration }: GroupState, at: number): boolean {
  const { proven, unreliable } = monitor.watches[at]!;
  return proven && !unreliable && intervalOf(state.options.monitoring, configuration, at) > 0;
}

const isDown = ({ lastResult }: Watch): boolean => lastResult === 'stopped' || lastResult === 'failed';

/** An answer that is on its way is as good as a new one. */
function startRecheck(state: NodeState, { monitor }: GroupState, recheck: Recheck): void {
  monitor.recheck = recheck;
  for (const at of recheck.indexes)
    if (monitor.watches[at]!.check === undefined) monitor.watches[at]!.dueUs = state.nowUs;
}

function updateMonitoring(state: NodeState, group: GroupState): void {
  const { monitor } = group;
  const ownership = group.ownership;
  if (ownership !== 'running' || group.unmanaged !== undefined) {
    for (const watch of monitor.watches) {
      watch.check = undefined;
      watch.dueUs = undefined;
      if (ownership !== 'running') watch.degraded = undefined;
    }
    monitor.recheck = undefined;
    if (ownership !== 'running') monitor.watching = false;
    if (!isHeld(ownership)) {
      if (monitor.failures.length > 0) monitor.failures = [];
      monitor.waitUntilUs = undefined;
      monitor.restartedFrom = undefined;
    }
    return;
  }
  if (!monitor.watching) beginWatching(state, group);
  scheduleUnscheduled(state, group);
  if (monitor.waitUntilUs !== undefined && peerCanTake(state, group)) giveUp(state, group);
}

function beginWatching(state: NodeState, group: GroupState): void {
  const { monitor } = group;
  syncWatches(monitor, group.configuration.resources);
  const adopted = group.evidence === undefined;
  const from = monitor.restartedFrom ?? 0;
  if (monitor.restartedFrom === undefined) clearMonitorFailures(state, group);
  else {
    const tookMs = (state.nowUs - monitor.restartedUs) / usPerMs;
    log(state, 'notice', 'group-restarted', { group: group.configuration.key, tookMs });
  }
  monitor.watching = true;
  monitor.restartedFrom = undefined;
  for (const [index, watch] of monitor.watches.entries()) {
    const started = index >= from && !adopted;
    if (started) {
      watch.resultCount = 0;
      watch.lastResult = undefined;
    } else watch.resultCount = Math.max(watch.resultCount, 1);
    const intervalMs = intervalOf(state.options.monitoring, group.configuration, index);
    const delayMs = crmResource(state.options.crm, group.key)?.monitors?.[0]?.startDelayMs ?? 0;
    if (intervalMs > 0)
      watch.dueUs = state.nowUs + (started ? delayMs * usPerMs : staggeredDelayUs(group, index, intervalMs));
  }
}

/** A reload may have given an interval to what had none. */
function scheduleUnscheduled(state: NodeState, group: GroupState): void {
  const { watches } = group.monitor;
  for (let index = 0; index < watches.length; index++) {
    const watch = watches[index]!;
    if (watch.dueUs !== undefined || watch.check !== undefined) continue;
    const intervalMs = intervalOf(state.options.monitoring, group.configuration, index);
    if (intervalMs > 0) watch.dueUs = state.nowUs + staggeredDelayUs(group, index, intervalMs);
  }
}

/** Resources take turns within the interval instead of being asked all at the same moment. From a tenth to all of it. */
function staggeredDelayUs(group: GroupState, index: number, intervalMs: number): Microseconds {
  const percent = 10 + (((group.configuration.index * 7 + index) * 61) % 91);
  return Math.round((intervalMs * usPerMs * percent) / 100);
}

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
  const lastResult = watchStateOf(result.outcome, manager);
  watch.check = undefined;
  watch.lastResult = lastResult;
  watch.lastResultUs = state.nowUs;
  watch.resultCount += 1;
  const pauseUs = isFirstResult ? staggeredDelayUs(group, index, intervalMs) : intervalMs * usPerMs;
  watch.dueUs = intervalMs > 0 ? Math.max(state.nowUs, watch.checkedUs + pauseUs) : undefined;
  const fields = fieldsOf(group, index, result);
  const role = checkRoleFromExitCode(state, group, result.exitCode);
  if (role !== undefined)
    manager.handleMonitorFailure(state, role, 0, { ...fields, group: role.key, said: 'not-running' });
  if (lastResult === 'running') {
    manager.seenRunning(state, group, check?.intervalMs ?? 0);
    noteDegraded(state, watch, check?.intervalMs ?? 0, result, fields);
    return noteRunning(state, watch, previousResult, fields);
  }
  if (lastResult === 'unknown') {
    if (previousResult !== 'unknown') log(state, 'warning', 'status-unknown', fields);
  } else if (!watch.proven && !isMissing(state, group, index)) {
    if (!watch.unreliable) log(state, 'warning', 'status-unreliable', fields);
    watch.unreliable = true;
  } else if (isFirstResult) {
    watch.dueUs = state.nowUs + Math.min(intervalMs * usPerMs, recheckDelayUs);
  } else if (!manager.handleMonitorFailure(state, group, check?.intervalMs ?? 0, fields)) {
    handleFailure(state, group, index, fields);
  }
}

function watchStateOf(outcome: OperationOutcome, { isTimeoutFailure }: Manager): WatchState {
  if (outcome === 'running') return 'running';
  if (outcome === 'not-running') return 'stopped';
  if (outcome === 'timeout' && isTimeoutFailure) return 'failed';
  return outcome === 'failed' ? 'failed' : 'unknown';
}

function noteRunning(state: NodeState, watch: Watch, previousResult: WatchState | undefined, fields: Fields): void {
  if (watch.unreliable) log(state, 'notice', 'status-reliable', fields);
  else if (previousResult === 'unknown') log(state, 'notice', 'status-known-again', fields);
  watch.proven = true;
  watch.unreliable = false;
}

/** What one monitor has found only the same one can find to be over. */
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

function handleFailure(state: NodeState, group: GroupState, index: number, fields: Fields): void {
  // On its way to the peer, or claimed by both: that is settled first, and the next check asks again.
  if (isGivingAway(state, group) || group.disputedSinceUs !== undefined || mayRunAtPeer(state, group)) return;
  const { monitor } = group;
  // A restart is about to begin, and will begin with this one if it stands to the left.
  if (monitor.recheck?.failed !== undefined) return;
  if (monitor.waitUntilUs !== undefined) return waitOrRestart(state, group, index, monitor.waitUntilUs);
  const { failuresMax, failureWindowMs } = state.options.monitoring;
  const windowUs = failureWindowMs * usPerMs;
  const restarted = monitor.failures.filter((us) => state.nowUs - us < windowUs);
  monitor.failures = [...restarted, state.nowUs].slice(-failuresMax);
  monitor.lastFailed = `${fields['resource']}: ${fields['said']}${fields['reason'] === '' ? '' : ` (${fields['reason']})`}`;
  const count = { failures: monitor.failures.length, failuresMax };
  log(state, 'error', 'resource-failed', { ...fields, ...count });
  if (monitor.failures.length < failuresMax) return restart(state, group, index);
  if (peerCanTake(state, group)) return giveUp(state, group);
  monitor.waitUntilUs = Math.max(monitor.failures[0]! + windowUs, state.nowUs + recheckDelayUs);
  monitor.watches[index]!.dueUs = monitor.waitUntilUs;
  raiseMonitorAlarm(state, group, 'monitor-nobody-else', 'error');
}

/** Nobody else can run it: restarted here all the same, but no more often than the window allows. */
function waitOrRestart(state: NodeState, group: GroupState, index: number, untilUs: Microseconds): void {
  if (state.nowUs < untilUs) group.monitor.watches[index]!.dueUs = untilUs;
  else restart(state, group, index);
}

function restart(state: NodeState, group: GroupState, index: number): void {
  const indexes = group.monitor.watches
    .map((_, at) => at)
    .filter((at) => at < index && hasReliableStatus(state, group, at));
  startRecheck(state, group, { sinceUs: state.nowUs, indexes, failed: index });
}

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
  // Somebody removed it: what stands to the right goes on running without it, and finds it again.
  const starts = isMissing(state, group, index)
    ? [index]
    : group.configuration.resources.map((_, at) => at).slice(index);
  changeGroup(state, group, { stops: starts.toReversed(), starts, optional: [] });
}

/** Stopped here, and free for the peer: the letter is that of a failed start. */
function giveUp(state: NodeState, group: GroupState): void {
  group.lastFailure = group.monitor.lastFailed;
  endAlarm(state, 'monitor-nobody-else', group.configuration.key);
  raiseMonitorAlarm(state, group, 'monitor-gave-up', 'error');
  stopGroup(state, group, 'failed');
}

/** It is there, hears us, and has not failed with this group itself. */
export function peerCanTake(state: NodeState, group: GroupState): boolean {
  const { peer } = state;
  if (peer.presence !== 'up' || !peer.fresh || peer.notReceivingSinceUs !== undefined) return false;
  const ownership = peerStatementOf(state, group)?.ownership;
  return peer.report?.stage === 'member' && (ownership === 'stopped' || ownership === 'offered');
}

/** Both nodes have failed with it: nothing starts it any more before somebody mends it. */
function updateRunsNowhereAlarm(state: NodeState, group: GroupState): void {
  const { peer } = state;
  const isPeerCurrent = peer.presence === 'up' && peer.fresh;
  const nowhere =
    group.ownership === 'startFailed' && isPeerCurrent && peerStatementOf(state, group)?.ownership === 'startFailed';
  const key = group.configuration.key;
  if (!nowhere) endAlarm(state, 'group-runs-nowhere', key);
  else if (!hasAlarm(state, 'group-runs-nowhere', key))
    raiseMonitorAlarm(state, group, 'group-runs-nowhere', 'critical');
}

type Fields = Readonly<Record<string, string | number>>;

function fieldsOf(group: GroupState, index: number, result: OperationResult): Fields {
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
