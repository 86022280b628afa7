/**
 * Starts the lost addresses and routes of a running group again (network-loss.ts), as soon as their device is usable.
 * Nothing is stopped, and each start passes the gate. A loss that cannot be repaired here becomes an ordinary failure.
 */
import { arm, disarm } from '../../base/timers.ts';
import { type Microseconds, usPerSecond } from '../../base/types.ts';
import { heldStoppingBefore } from '../../config/resources/stop-order.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import { knownStopOrder } from '../known-stop-order.ts';
import { mayRunAtPeer, peerStatementOf } from '../ownership/facts.ts';
import { reachabilityFor } from '../ping/carrier-view.ts';
import { type NodeState, stageOf } from '../state.ts';
import { sendToGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isGivingAway } from './handover-phase.ts';
import { isUnmanaged } from './maintenance.ts';
import { checkResourceNow, peerCanTake } from './monitor.ts';
import { runDueChecks } from './monitor-schedule.ts';
import type { Loss, Watch } from './monitor-state.ts';
import { lacksAddress, mayBeLost, networkKindOf, readinessOf } from './network-loss.ts';

/** The least time between two attempts for one group. */
const pauseUs: Microseconds = 300_000;
/** Attempts are in a row if each follows the end of the previous one within this time. */
const inRowUs: Microseconds = usPerSecond;
const attemptsInRowMax = 20;
/** After this wait for a device, an alarm is raised, and the peer may get the group. */
const deviceWaitUs: Microseconds = 5 * usPerSecond;
const alarmCode = 'network-resource-waits';
const timerName = 'restore';

/** Returns whether the time has come. If not, the rules run again then. */
type IsDue = (atUs: Microseconds) => boolean;

const needsAttention = ({ loss, verifyUs }: Watch): boolean => loss !== undefined || verifyUs !== undefined;

export function settleRestores(state: NodeState): void {
  let nextUs = Number.POSITIVE_INFINITY;
  const isDue: IsDue = (atUs) => {
    if (state.nowUs < atUs) nextUs = Math.min(nextUs, atUs);
    return state.nowUs >= atUs;
  };
  let hasWork = false;
  for (const group of state.groups) {
    if (!group.monitor.watches.some(needsAttention) || group.snapshot.value === 'restoring') continue;
    if (group.ownership !== 'running' || group.unmanaged !== undefined || isUnmanaged(state, group)) {
      for (const watch of group.monitor.watches) Object.assign(watch, { loss: undefined, verifyUs: undefined });
      group.monitor.restores = undefined;
      endAlarm(state, alarmCode, group.key);
    } else {
      hasWork = true;
      verify(state, group, isDue);
      if (mayRestore(state, group)) restore(state, group, isDue);
    }
  }
  if (hasWork) runDueChecks(state);
  if (nextUs === Number.POSITIVE_INFINITY) disarm(state.timers, timerName);
  else arm(state.timers, timerName, nextUs);
}

function verify(state: NodeState, group: GroupState, isDue: IsDue): void {
  for (const [index, watch] of group.monitor.watches.entries()) {
    if (watch.verifyUs === undefined) continue;
    const isAnswered = watch.loss !== undefined || watch.checkedUs >= watch.verifyUs || !mayBeLost(state, group, index);
    if (!isAnswered && (!isDue(watch.verifyUs) || watch.check !== undefined)) continue;
    if (!isAnswered) checkResourceNow(state, group, index);
    watch.verifyUs = undefined;
  }
}

function mayRestore(state: NodeState, group: GroupState): boolean {
  if (stageOf(state) !== 'member' || !state.hostReady || isGivingAway(state, group)) return false;
  return group.disputedSinceUs === undefined && !mayRunAtPeer(state, group);
}

function restore(state: NodeState, group: GroupState, isDue: IsDue): void {
  const { monitor } = group;
  const { count = 0, endedUs = Number.NEGATIVE_INFINITY } = monitor.restores ?? {};
  const inRow = isDue(endedUs + inRowUs) ? 0 : count;
  const starts: number[] = [];
  const overdue: string[] = [];
  for (const [index, { loss, written, check, dueUs = Number.POSITIVE_INFINITY }] of monitor.watches.entries()) {
    if (loss === undefined) continue;
    if (readinessOf(state, group, index) === 'unusable') {
      if (!isDue(loss.sinceUs + deviceWaitUs)) continue;
      overdue.push(written);
      // The loss of an address before it decides for both.
      if (!lacksAddress(state, group, index) && needsFailureToMove(state, group))
        treatAsFailure(state, group, index, loss);
    } else if (inRow >= attemptsInRowMax) treatAsFailure(state, group, index, loss);
    else if (loss.isFailure && (check !== undefined || dueUs <= state.nowUs)) continue;
    else if (
      starts.length > 0 ||
      networkKindOf(state, group, index) === 'address' ||
      !lacksAddress(state, group, index)
    )
      starts.push(index);
  }
  updateAlarm(state, group, overdue);
  if (starts.length === 0 || monitor.recheck?.failed !== undefined || !isDue(endedUs + pauseUs)) return;
  if (awaitsEarlierRestore(state, group)) return;
  monitor.restores = { count: inRow + 1, endedUs: state.nowUs };
  // The checks in flight may still see the loss, so they are repeated afterwards.
  for (const watch of monitor.watches)
    if (watch.check !== undefined) Object.assign(watch, { check: undefined, dueUs: state.nowUs });
  sendToGroup(state, group, { type: 'restore', starts });
}

/** In crm mode each address is a group of its own, and their orders apply. One that lacks its device holds up no other. */
function awaitsEarlierRestore(state: NodeState, { key }: GroupState): boolean {
  const dependent = new Set<string>([key]);
  const isReturning = (other: GroupState): boolean =>
    other.snapshot.value === 'restoring' ||
    (other.monitor.watches[0]?.loss?.isFailure === false && readinessOf(state, other, 0) !== 'unusable');
  return state.groups.some(
    (other) =>
      other.key !== key &&
      isReturning(other) &&
      heldStoppingBefore(other.key, dependent, knownStopOrder(state)).length > 0,
  );
}

/** The rules for a lost carrier move an address without a failure, unless the peer does not report its carrier. */
function needsFailureToMove(state: NodeState, group: GroupState): boolean {
  const served = peerStatementOf(state, group)?.served;
  if (!peerCanTake(state, group) || served === false) return false;
  return served === undefined || reachabilityFor(state, group.key)?.cable !== 'lost';
}

function treatAsFailure(state: NodeState, group: GroupState, index: number, loss: Loss): void {
  if (loss.isFailure) return;
  loss.isFailure = true;
  checkResourceNow(state, group, index);
}

function updateAlarm(state: NodeState, { key }: GroupState, overdue: readonly string[]): void {
  // `address-unreachable` already reports a lost carrier.
  if (overdue.length === 0 || reachabilityFor(state, key)?.cable === 'lost') return endAlarm(state, alarmCode, key);
  if (hasAlarm(state, alarmCode, key)) return;
  const problem = { code: alarmCode, fields: { group: key, resources: overdue.join(' ') } };
  raiseAlarm(state, problem, key);
  state.effects.push({ type: 'log', level: 'error', message: problem });
}
