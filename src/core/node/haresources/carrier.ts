/**
 * Haresources mode: moves a group whose address clients cannot reach. If its device has had no carrier for two seconds,
 * and the peer has reported for as long that it could serve the group, this node hands it over. The peer never takes it
 * on its own, so a mistake on one side moves nothing. failback.ts decides when it returns.
 *
 * Terms:
 * - The carrier is the link signal of a network device.
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - A report holds the group states that a node sends in every keepalive; the peer's is `fresh` if it was written for
 *   the current run of this daemon.
 * - In a report, `served` says whether clients could reach a group's address on the sender.
 */

import { arm, disarm } from '../../base/timers.ts';
import { type Microseconds, usPerSecond } from '../../base/types.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { GroupState } from '../groups/group-state.ts';
import { isHandingOver } from '../groups/handover-phase.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { lostForUs } from '../ping/carrier-state.ts';
import { deadPortOf, faultyDeviceOf, servedHere } from '../ping/carrier-view.ts';
import { settleCutOff } from '../ping/cut-off.ts';
import { livePingNodes } from '../ping/ping-nodes.ts';
import { peerReach } from '../ping/reach.ts';
import { lacksReply } from '../ping/service-network.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import { rescue } from './handover.ts';

/** The least time between two requests. The field `carrier.askAgainUs` holds the time at which it ends. */
const askAgainUs = 10 * usPerSecond;

/** Hands over unreachable groups, or raises an alarm for them. Called in every settle round. */
export function settleCarrier(state: NodeState): void {
  const { carrier } = state;
  // Nothing is known about the devices until the first `network` event.
  if (carrier.reachability === undefined) return;
  noteTimes(state);
  // Maintains the separate alarm for a node whose devices have all lost their carrier.
  settleCutOff(state);
  const lost = state.groups.filter((group) => group.ownership === 'running' && carrier.lostSinceUs.has(keyOf(group)));
  const due = lost.filter((group) => state.nowUs >= dueUsOf(state, group));
  if (due.length > 0) give(state, due);
  for (const group of state.groups) updateUnreachableAlarm(state, group, lost.includes(group));
  armNext(state, lost);
}

const keyOf = (group: GroupState): string => group.configuration.key;

/**
 * Tracks for each group since when it has been unreachable here, and since when the peer has reported it as reachable
 * there.
 */
function noteTimes(state: NodeState): void {
  const { lostSinceUs, servedThereSinceUs } = state.carrier;
  const isHeard = isReady(state);
  for (const group of state.groups) {
    // `servedHere` is `undefined` for a group without an address or with an unknown carrier, which never counts as
    // lost.
    trackSince(lostSinceUs, keyOf(group), servedHere(state, group) === false, state.nowUs);
    trackSince(
      servedThereSinceUs,
      keyOf(group),
      isHeard && peerStatementOf(state, group)?.served === true && !lacksReply(state, group.key, 'peer'),
      state.nowUs,
    );
  }
}

function trackSince(since: Map<string, Microseconds>, key: string, isTrue: boolean, nowUs: Microseconds): void {
  if (!isTrue) since.delete(key);
  else if (!since.has(key)) since.set(key, nowUs);
}

/** Returns whether both nodes are members, and the peer receives our packets and has sent a fresh report. */
export function isReady(state: NodeState): boolean {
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

/** Returns the earliest time at which the group may be handed over, or infinity. */
function dueUsOf(state: NodeState, group: GroupState): Microseconds {
  const { lostSinceUs, servedThereSinceUs, askAgainUs: againUs } = state.carrier;
  const hereUs = lostSinceUs.get(keyOf(group)) ?? Number.POSITIVE_INFINITY;
  const thereUs = servedThereSinceUs.get(keyOf(group)) ?? Number.POSITIVE_INFINITY;
  // A group under `pairbeat unmanage` is never moved. `lostForUs` is the two seconds, which let a replugged cable pass.
  if (group.unmanaged !== undefined || !mayStayThere(state)) return Number.POSITIVE_INFINITY;
  return Math.max(hereUs + lostForUs, thereUs + lostForUs, againUs);
}

/** Arms the timer for the next handover or alarm. */
function armNext(state: NodeState, lost: readonly GroupState[]): void {
  const times = lost.flatMap((group) => [
    dueUsOf(state, group),
    (state.carrier.lostSinceUs.get(keyOf(group)) ?? 0) + lostForUs,
  ]);
  const nextUs = Math.min(...times.filter((us) => us > state.nowUs));
  // The timer only makes the rules run again.
  if (nextUs === Number.POSITIVE_INFINITY) disarm(state.timers, 'carrier');
  else arm(state.timers, 'carrier', nextUs);
}

/**
 * Returns false if ipfail would send the group straight back, because the peer reaches fewer ping nodes than this node.
 */
export function mayStayThere(state: NodeState): boolean {
  const theirs = peerReach(state);
  return !state.options.reach.ipfail || theirs === undefined || theirs >= livePingNodes(state.reach.nodes);
}

/**
 * Asks the peer to take these groups. If that handover fails, the next is not requested before `askAgainUs` has passed.
 */
function give(state: NodeState, groups: readonly GroupState[]): void {
  const keys = groups.map(keyOf);
  // If the groups cannot move now, a later round tries again.
  if (!rescue(state, 'carrier', keys)) return;
  state.carrier.askAgainUs = state.nowUs + askAgainUs;
  const [first = ''] = keys;
  const device = faultyDeviceOf(state, first);
  const code = deadPortOf(state, first) === undefined ? 'carrier-gives' : 'service-network-gives';
  const fields = { groups: keys.join(' '), device, peer: state.options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code, fields } });
}

/** Maintains the alarm for a group that runs here, is unreachable, and cannot move. */
function updateUnreachableAlarm(state: NodeState, group: GroupState, isLost: boolean): void {
  const key = keyOf(group);
  const sinceUs = state.carrier.lostSinceUs.get(key);
  const cannotMove = isLost && sinceUs !== undefined && state.nowUs >= sinceUs + lostForUs && !isHandingOver(state);
  if (!cannotMove) {
    if (!isLost) endAlarm(state, 'address-unreachable', key);
    return;
  }
  // No alarm is raised if the handover is about to become due.
  const dueUs = dueUsOf(state, group);
  if (state.nowUs < dueUs && dueUs <= state.nowUs + lostForUs) return;
  if (hasAlarm(state, 'address-unreachable', key)) return;
  const device = faultyDeviceOf(state, key);
  const problem = { code: 'address-unreachable', fields: { group: key, device, peer: state.options.peer } };
  raiseAlarm(state, problem, key);
  state.effects.push({ type: 'log', level: 'critical', message: problem });
}
