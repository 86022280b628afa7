/**
 * The address is where clients can reach it. A group whose device has had no carrier for two seconds is given to the peer
 * if that has said for as long that clients could reach it there: given, never taken, so that a mistake on one side moves
 * nothing. Home by the rule of ipfail.
 */

import { arm, disarm } from '../../base/timers.ts';
import { type Microseconds, usPerSecond } from '../../base/types.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { GroupState } from '../groups/group-state.ts';
import { isHandingOver } from '../groups/handover-phase.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { lostForUs } from '../ping/carrier-state.ts';
import { reachabilityFor, servedHere } from '../ping/carrier-view.ts';
import { settleCutOff } from '../ping/cut-off.ts';
import { livePingNodes } from '../ping/ping-nodes.ts';
import { peerReach } from '../ping/reach.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import { askStandby } from './handover.ts';

const askAgainUs = 10 * usPerSecond;

/** Called after every event. */
export function settleCarrier(state: NodeState): void {
  const { carrier } = state;
  if (carrier.reachability === undefined) return;
  noteTimes(state);
  settleCutOff(state);
  const lost = state.groups.filter((group) => group.ownership === 'running' && carrier.lostSinceUs.has(keyOf(group)));
  const due = lost.filter((group) => state.nowUs >= dueUsOf(state, group));
  if (due.length > 0 && !isHandingOver(state)) give(state, due);
  for (const group of state.groups) updateUnreachableAlarm(state, group, lost.includes(group));
  armNext(state, lost);
}

const keyOf = (group: GroupState): string => group.configuration.key;

function noteTimes(state: NodeState): void {
  const { lostSinceUs, servedThereSinceUs } = state.carrier;
  const isHeard = isReady(state);
  for (const group of state.groups) {
    note(lostSinceUs, keyOf(group), servedHere(state, group) === false, state.nowUs);
    note(servedThereSinceUs, keyOf(group), isHeard && peerStatementOf(state, group)?.served === true, state.nowUs);
  }
}

function note(since: Map<string, Microseconds>, key: string, isSo: boolean, nowUs: Microseconds): void {
  if (!isSo) since.delete(key);
  else if (!since.has(key)) since.set(key, nowUs);
}

/** A member that hears us and has said so to us as we are now. */
function isReady(state: NodeState): boolean {
  const { peer } = state;
  return (
    stageOf(state) === 'member' &&
    !isHeartbeat3Peer(state) &&
    peer.presence === 'up' &&
    peer.fresh &&
    peer.notReceivingSinceUs === undefined &&
    peer.report?.stage === 'member'
  );
}

/** When the group may go: both have lasted then, and nothing speaks against it. */
function dueUsOf(state: NodeState, group: GroupState): Microseconds {
  const { lostSinceUs, servedThereSinceUs, askAgainUs: againUs } = state.carrier;
  const hereUs = lostSinceUs.get(keyOf(group)) ?? Number.POSITIVE_INFINITY;
  const thereUs = servedThereSinceUs.get(keyOf(group)) ?? Number.POSITIVE_INFINITY;
  if (group.unmanaged !== undefined || !mayStayThere(state)) return Number.POSITIVE_INFINITY;
  return Math.max(hereUs + lostForUs, thereUs + lostForUs, againUs);
}

/** For the next group that may go, or that has to be called out of reach. */
function armNext(state: NodeState, lost: readonly GroupState[]): void {
  const times = lost.flatMap((group) => [
    dueUsOf(state, group),
    (state.carrier.lostSinceUs.get(keyOf(group)) ?? 0) + lostForUs,
  ]);
  const nextUs = Math.min(...times.filter((us) => us > state.nowUs));
  if (nextUs === Number.POSITIVE_INFINITY) disarm(state.timers, 'carrier');
  else arm(state.timers, 'carrier', nextUs);
}

/** ipfail would send it straight back. */
function mayStayThere(state: NodeState): boolean {
  const theirs = peerReach(state);
  return !state.options.reach.ipfail || theirs === undefined || theirs >= livePingNodes(state.reach.nodes);
}

function give(state: NodeState, groups: readonly GroupState[]): void {
  const keys = groups.map(keyOf);
  askStandby(state, 'all', 'carrier', undefined, keys);
  if (!isHandingOver(state)) return;
  state.carrier.askAgainUs = state.nowUs + askAgainUs;
  const { device } = reachabilityFor(state, keys[0]!)!;
  const fields = { groups: keys.join(' '), device, peer: state.options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'carrier-gives', fields } });
}

/** It runs here, no client reaches it, and it goes nowhere. */
function updateUnreachableAlarm(state: NodeState, group: GroupState, isLost: boolean): void {
  const key = keyOf(group);
  const sinceUs = state.carrier.lostSinceUs.get(key);
  const isStuck = isLost && sinceUs !== undefined && state.nowUs >= sinceUs + lostForUs && !isHandingOver(state);
  if (!isStuck) {
    if (!isLost) endAlarm(state, 'address-unreachable', key);
    return;
  }
  // About to go: the peer has not said for long enough that it can serve it.
  const dueUs = dueUsOf(state, group);
  if (state.nowUs < dueUs && dueUs <= state.nowUs + lostForUs) return;
  if (hasAlarm(state, 'address-unreachable', key)) return;
  const { device } = reachabilityFor(state, key)!;
  const problem = { code: 'address-unreachable', fields: { group: key, device, peer: state.options.peer } };
  raiseAlarm(state, problem, key);
  state.effects.push({ type: 'log', level: 'critical', message: problem });
}
