/**
 * Ends the state `startFailed` without a command: after a pause if the group runs nowhere, and at once if a missing
 * device was the cause and has returned, or if the peer that runs it has become sick. That only withdraws an offer, so
 * the gate still decides on the start.
 */

import { pauseAfter } from '../../base/back-off.ts';
import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { countTry, isPeerSick, nextTryUs } from '../common-fault.ts';
import { skipDelay } from '../groups/back-off.ts';
import { sendToGroup } from '../groups/group-driver.ts';
import type { GroupRetry, GroupState } from '../groups/group-state.ts';
import { clearMonitorFailures } from '../groups/monitor.ts';
import { hasDeviceReturned } from '../groups/network-loss.ts';
import { failedGroupDelays } from '../groups/retry-delay.ts';
import { dataSideOf } from '../groups/withheld.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isPeerInStandby } from '../standby-state.ts';
import { type NodeState, stageOf } from '../state.ts';

export function settleFailedGroup(state: NodeState, group: GroupState): void {
  if (group.wasTriedForSickPeer || group.ownership === 'starting')
    group.wasTriedForSickPeer = isPeerSick(state) || undefined;
  if (group.ownership !== 'startFailed') {
    if (group.retry !== undefined) group.retry.phase = 'over';
    return;
  }
  const retry = currentRetry(state, group);
  if (stageOf(state) !== 'member') return;
  const { peer } = state;
  const atPeer = peer.presence === 'up' && peer.fresh ? peerStatementOf(state, group)?.ownership : undefined;
  if (atPeer === 'running') recordTakeover(state, retry);
  const failedAt = group.configuration.resources.findIndex(({ written }) => written === group.failedResource);
  if (hasDeviceReturned(state, group, failedAt)) return forgetFailure(state, group, retry, 'device-returned');
  if (!group.wasTriedForSickPeer && isPeerSick(state)) {
    group.wasTriedForSickPeer = true;
    return forgetFailure(state, group, retry, 'failure-waived');
  }
  const canPeerServe = atPeer !== 'startFailed' && !isPeerInStandby(state) && dataSideOf(state, group) !== 'self';
  if (peer.presence === 'up' && canPeerServe) return;
  // Each return of the line to its data interrupts the services that the peer runs meanwhile.
  const isDamped = atPeer === 'running' && dataSideOf(state, group) === 'self' && retry.failures > 2;
  const dueUs = isDamped
    ? nextTryUs(state, group, retry.failedUs)
    : retry.failedUs + pauseAfter(retry.failures, failedGroupDelays);
  if (state.nowUs < dueUs) return arm(state.timers, `failed group ${group.key}`, dueUs);
  if (isDamped) countTry(state, group, retry.failedUs);
  forgetFailure(state, group, retry, 'group-retried');
}

function currentRetry({ nowUs, options }: NodeState, group: GroupState): GroupRetry {
  const { retry } = group;
  if (retry !== undefined && retry.phase !== 'over') return retry;
  const windowUs = options.monitoring.failureWindowMs * usPerMs + failedGroupDelays.longestUs;
  const earlier = retry !== undefined && nowUs - retry.failedUs < windowUs ? retry.failures : 0;
  group.retry = { phase: 'failed', failures: earlier + 1, failedUs: nowUs };
  return group.retry;
}

/** Lets the status of this node show the failover too. */
function recordTakeover({ effects, nowUs, options }: NodeState, retry: GroupRetry): void {
  if (retry.phase !== 'failed') return;
  retry.phase = 'takenOver';
  effects.push({
    type: 'record',
    record: { kind: 'givenUp', us: nowUs, from: options.self, failedUs: retry.failedUs },
  });
}

function forgetFailure(state: NodeState, group: GroupState, retry: GroupRetry, code: string): void {
  state.effects.push({ type: 'log', level: 'notice', message: { code, fields: { group: group.key } } });
  retry.phase = 'over';
  clearMonitorFailures(state, group);
  skipDelay(state, group, 'start');
  sendToGroup(state, group, { type: 'cleanup' });
}
