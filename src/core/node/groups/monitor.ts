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
import { mayRunAtPeer, statementOf } from '../holdings/facts.ts';
import { isHeld } from '../holdings/letters.ts';
import type { Manager } from '../manager.ts';
import { isMissing } from '../ping/carrier-view.ts';
import type { NodeState } from '../state.ts';
import { askWhatIsDue } from './checks.ts';
import type { GroupState } from './group-state.ts';
import { changeGroup, stopGroup } from './groups.ts';
import { isGiving } from './handover-phase.ts';
import { roleBeside } from './roles.ts';
import { type Asking, followResources, intervalOf, type Watch, type WatchState } from './watch.ts';

/** How soon a "stopped" that came right after a start is asked about again, where the interval is longer. */
const secondLookUs = usPerSecond;

/** Called after every event: begins the checks that are due and draws the consequences of what is known. */
export function settleMonitoring(state: NodeState): void {
  for (const group of state.groups) {
    watchOrNot(state, group);
    sayNowhere(state, group);
  }
  askWhatIsDue(state);
}

/** False: not the answer to a check. Answers to checks that no longer matter are dropped by their id. */
export function checkResult(state: NodeState, result: OperationResult, manager: Manager): boolean {
  for (const group of state.groups) {
    const index = group.monitor.watches.findIndex((watch) => watch.check?.id === result.id);
    if (index < 0) continue;
    // Results that arrive together are taken before the rules run (pace.ts): an earlier one may have ended the monitoring.
    if (group.ownership !== 'running') {
      for (const watch of group.monitor.watches) watch.check = undefined;
      return true;
    }
    answered(state, group, index, result, manager);
    restartWhatWasAsked(state, group);
    return true;
  }
  return false;
}

/** After `manage`: nobody knows what happened meanwhile, so everything is asked at once, also where monitoring is off. */
export function probeGroup(state: NodeState, group: GroupState): void {
  group.monitor.failures = [];
  for (const watch of group.monitor.watches) {
    watch.dueUs = state.nowUs;
    watch.answers = Math.max(watch.answers, 1);
  }
}

/** The network says that an address of a running group is gone: asked about at once, also where monitoring is off. */
export function lookAgain(state: NodeState, group: GroupState, index: number): void {
  const watch = group.monitor.watches[index];
  if (group.ownership !== 'running' || group.unmanaged !== undefined || watch === undefined) return;
  watch.dueUs = state.nowUs;
  watch.answers = Math.max(watch.answers, 1);
}

export function forgetFailures(state: NodeState, group: GroupState): void {
  group.monitor.failures = [];
  group.monitor.lastFailed = undefined;
  for (const code of ['monitor-gave-up', 'monitor-nobody-else']) endAlarm(state, code, group.configuration.key);
}

/** S10: whether these run, which stand to the left of what a reload is about to start: asked anew. */
export function isFoundRunning(state: NodeState, group: GroupState, before: readonly number[]): boolean {
  const { monitor } = group;
  const { asking, watches, waitUntilUs } = monitor;
  if (waitUntilUs !== undefined || asking?.failed !== undefined) return false;
  const of = before.filter((at) => canTell(state, group, at));
  if (asking !== undefined && of.every((at) => asking.of.includes(at))) {
    const run = of.every((at) => watches[at]!.saidUs >= asking.sinceUs && !isDown(watches[at]!));
    if (run) monitor.asking = undefined;
    return run;
  }
  if (of.length > 0) askAnew(state, group, { sinceUs: state.nowUs, of });
  return of.length === 0;
}

/** Only where its status is asked at all, and is known to mean something. */
function canTell(state: NodeState, { monitor, configuration }: GroupState, at: number): boolean {
  const { proven, unreliable } = monitor.watches[at]!;
  return proven && !unreliable && intervalOf(state.options.monitoring, configuration, at) > 0;
}

const isDown = ({ said }: Watch): boolean => said === 'stopped' || said === 'failed';

/** An answer that is on its way is as good as a new one. */
function askAnew(state: NodeState, { monitor }: GroupState, asking: Asking): void {
  monitor.asking = asking;
  for (const at of asking.of) if (monitor.watches[at]!.check === undefined) monitor.watches[at]!.dueUs = state.nowUs;
}

function watchOrNot(state: NodeState, group: GroupState): void {
  const { monitor } = group;
  const ownership = group.ownership;
  if (ownership !== 'running' || group.unmanaged !== undefined) {
    for (const watch of monitor.watches) {
      watch.check = undefined;
      watch.dueUs = undefined;
      if (ownership !== 'running') watch.degraded = undefined;
    }
    monitor.asking = undefined;
    if (ownership !== 'running') monitor.watching = false;
    if (!isHeld(ownership)) {
      if (monitor.failures.length > 0) monitor.failures = [];
      monitor.waitUntilUs = undefined;
      monitor.restartedFrom = undefined;
    }
    return;
  }
  if (!monitor.watching) beginWatching(state, group);
  watchAnew(state, group);
  if (monitor.waitUntilUs !== undefined && peerCanTake(state, group)) giveUp(state, group);
}

function beginWatching(state: NodeState, group: GroupState): void {
  const { monitor } = group;
  followResources(monitor, group.configuration.resources);
  const adopted = group.evidence === undefined;
  const from = monitor.restartedFrom ?? 0;
  if (monitor.restartedFrom === undefined) forgetFailures(state, group);
  else {
    const tookMs = (state.nowUs - monitor.restartedUs) / usPerMs;
    log(state, 'notice', 'group-restarted', { group: group.configuration.key, tookMs });
  }
  monitor.watching = true;
  monitor.restartedFrom = undefined;
  for (const [index, watch] of monitor.watches.entries()) {
    const started = index >= from && !adopted;
    if (started) Object.assign(watch, { answers: 0, said: undefined });
    else watch.answers = Math.max(watch.answers, 1);
    const intervalMs = intervalOf(state.options.monitoring, group.configuration, index);
    const delayMs = crmResource(state.options.crm, group.key)?.monitors?.[0]?.startDelayMs ?? 0;
    if (intervalMs > 0) watch.dueUs = state.nowUs + (started ? delayMs * usPerMs : shareOf(group, index, intervalMs));
  }
}

/** A reload may have given an interval to what had none. */
function watchAnew(state: NodeState, group: GroupState): void {
  const { watches } = group.monitor;
  for (let index = 0; index < watches.length; index++) {
    const watch = watches[index]!;
    if (watch.dueUs !== undefined || watch.check !== undefined) continue;
    const intervalMs = intervalOf(state.options.monitoring, group.configuration, index);
    if (intervalMs > 0) watch.dueUs = state.nowUs + shareOf(group, index, intervalMs);
  }
}

/** Resources take turns within the interval instead of being asked all at the same moment. From a tenth to all of it. */
function shareOf(group: GroupState, index: number, intervalMs: number): Microseconds {
  const percent = 10 + (((group.configuration.index * 7 + index) * 61) % 91);
  return Math.round((intervalMs * usPerMs * percent) / 100);
}

function answered(state: NodeState, group: GroupState, index: number, result: OperationResult, manager: Manager): void {
  const watch = group.monitor.watches[index]!;
  const { said: former, check } = watch;
  const first = watch.answers === 0;
  const intervalMs = intervalOf(state.options.monitoring, group.configuration, index);
  const said = stateSaid(result.outcome, manager);
  Object.assign(watch, { check: undefined, said, saidUs: state.nowUs, answers: watch.answers + 1 });
  const pauseUs = first ? shareOf(group, index, intervalMs) : intervalMs * usPerMs;
  watch.dueUs = intervalMs > 0 ? Math.max(state.nowUs, watch.askedUs + pauseUs) : undefined;
  const fields = fieldsOf(group, index, result);
  const role = roleBeside(state, group, result.exitCode);
  if (role !== undefined) manager.takesFailure(state, role, 0, { ...fields, group: role.key, said: 'not-running' });
  if (said === 'running') {
    manager.seenRunning(state, group, check?.intervalMs ?? 0);
    noteDegraded(state, watch, check?.intervalMs ?? 0, result, fields);
    return saidRunning(state, watch, former, fields);
  }
  if (said === 'unknown') {
    if (former !== 'unknown') log(state, 'warning', 'status-unknown', fields);
  } else if (!watch.proven && !isMissing(state, group, index)) {
    if (!watch.unreliable) log(state, 'warning', 'status-unreliable', fields);
    watch.unreliable = true;
  } else if (first) {
    watch.dueUs = state.nowUs + Math.min(intervalMs * usPerMs, secondLookUs);
  } else if (!manager.takesFailure(state, group, check?.intervalMs ?? 0, fields)) {
    failed(state, group, index, fields);
  }
}

function stateSaid(outcome: OperationOutcome, { isTimeoutFailure }: Manager): WatchState {
  if (outcome === 'running') return 'running';
  if (outcome === 'not-running') return 'stopped';
  if (outcome === 'timeout' && isTimeoutFailure) return 'failed';
  return outcome === 'failed' ? 'failed' : 'unknown';
}

function saidRunning(state: NodeState, watch: Watch, former: WatchState | undefined, fields: Fields): void {
  if (watch.unreliable) log(state, 'notice', 'status-reliable', fields);
  else if (former === 'unknown') log(state, 'notice', 'status-known-again', fields);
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

function failed(state: NodeState, group: GroupState, index: number, fields: Fields): void {
  // On its way to the peer, or claimed by both: that is settled first, and the next check asks again.
  if (isGiving(state, group) || group.disputedSinceUs !== undefined || mayRunAtPeer(state, group)) return;
  const { monitor } = group;
  // A restart is about to begin, and will begin with this one if it stands to the left.
  if (monitor.asking?.failed !== undefined) return;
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
  monitor.waitUntilUs = Math.max(monitor.failures[0]! + windowUs, state.nowUs + secondLookUs);
  monitor.watches[index]!.dueUs = monitor.waitUntilUs;
  alarm(state, group, 'monitor-nobody-else', 'error');
}

/** Nobody else can run it: restarted here all the same, but no more often than the window allows. */
function waitOrRestart(state: NodeState, group: GroupState, index: number, untilUs: Microseconds): void {
  if (state.nowUs < untilUs) group.monitor.watches[index]!.dueUs = untilUs;
  else restart(state, group, index);
}

function restart(state: NodeState, group: GroupState, index: number): void {
  const of = group.monitor.watches.map((_, at) => at).filter((at) => at < index && canTell(state, group, at));
  askAnew(state, group, { sinceUs: state.nowUs, of, failed: index });
}

function restartWhatWasAsked(state: NodeState, group: GroupState): void {
  const { asking, watches } = group.monitor;
  if (asking?.failed === undefined || asking.of.some((at) => watches[at]!.saidUs < asking.sinceUs)) return;
  restartFrom(state, group, asking.of.find((at) => isDown(watches[at]!)) ?? asking.failed);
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
  alarm(state, group, 'monitor-gave-up', 'error');
  stopGroup(state, group, 'failed');
}

/** It is there, hears us, and has not failed with this group itself. */
export function peerCanTake(state: NodeState, group: GroupState): boolean {
  const { peer } = state;
  if (peer.presence !== 'up' || !peer.fresh || peer.deafSinceUs !== undefined) return false;
  const ownership = statementOf(state, group)?.ownership;
  return peer.report?.stage === 'member' && (ownership === 'stopped' || ownership === 'offered');
}

/** Both nodes have failed with it: nothing starts it any more before somebody mends it. */
function sayNowhere(state: NodeState, group: GroupState): void {
  const { peer } = state;
  const known = peer.presence === 'up' && peer.fresh;
  const nowhere = group.ownership === 'startFailed' && known && statementOf(state, group)?.ownership === 'startFailed';
  const key = group.configuration.key;
  if (!nowhere) endAlarm(state, 'group-runs-nowhere', key);
  else if (!hasAlarm(state, 'group-runs-nowhere', key)) alarm(state, group, 'group-runs-nowhere', 'critical');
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

function alarm(state: NodeState, group: GroupState, code: string, level: 'error' | 'critical'): void {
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
