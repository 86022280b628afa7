/**
 * Implements the graceful stop of the daemon (SIGTERM). The resource manager releases all groups, then the node sends
 * `shutdone` and exits.
 *
 * A group whose stop fails keeps the node in the cluster, because the peer would otherwise start it a second time: S9
 * (a failed stop blocks every start). Unmanaged resources and their dependencies keep running, and `shutdone`
 * carries a report that lists them: S21 (unmanaged means untouched).
 *
 * A group is a line of haresources, or one resource or Promoted role in crm mode. A manager holds the rules of one
 * mode, haresources or crm. A report holds the group states that a node sends in every keepalive.
 */

import { advance } from '../base/machine.ts';
import { arm } from '../base/timers.ts';
import { usPerMs } from '../base/types.ts';
import type { TakeoverAbility } from '../lease/view.ts';
import { messageOf } from '../transport/codec/message.ts';
import { hasAlarm, raiseAlarm } from './alarms.ts';
import type { GroupState } from './groups/group-state.ts';
import { staysRunning } from './groups/maintenance.ts';
import { mayRunHere } from './groups/migration.ts';
import { pinsHere } from './groups/pins.ts';
import type { Manager } from './manager.ts';
import { membershipMachine } from './membership/membership-machine.ts';
import { presentReport } from './publish.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from './state.ts';

/**
 * The delays after which `shutdone` is repeated. The peer cannot request a retransmission once this process has exited.
 */
const lingerMs: readonly number[] = [15, 40];
/** A Heartbeat 3 peer gets `shutdone` only once. The daemon waits this long for a retransmission request. */
const lingerWithHeartbeat3Ms: readonly number[] = [1000];
const lastLinger = 'linger last';
/** The longest wait for the peer to take this node's vote. A slow disk must not hold up a shutdown. */
const cedingLimitMs = 1000;
/** The limit if the peer cannot use the witness. It would stop serving without the vote. */
const neededVoteLimitMs = 15_000;
const needingVote: readonly TakeoverAbility[] = ['ceded', 'unreachable', 'outvoted', 'unrecorded', 'unconfirmed'];

/**
 * Handles SIGTERM: moves the node to the stage `leaving`, and records the time from which the journal measures the
 * handover.
 */
export function stopRequested(state: NodeState): void {
  if (stageOf(state) === 'leaving' || stageOf(state) === 'left') return;
  const { self, peer } = state.options;
  state.effects.push({
    type: 'record',
    record: { kind: 'handoverRequested', us: state.nowUs, reason: 'stop', from: self, to: peer },
  });
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'leaving', fields: {} } });
  state.membership = advance(membershipMachine, state.membership, {
    type: 'stopRequested',
  }).snapshot;
}

/**
 * Runs after every event while the node is leaving. Once no managed group may still run here, the stage becomes `left`
 * (the event `emptied`), and `shutdone` is sent.
 */
export function settleLeaving(state: NodeState, manager: Manager): void {
  if (stageOf(state) !== 'leaving') return;
  manager.leave(state);
  // `mayRunHere` also covers a group in an unknown state, and one that is migrating here.
  const held = state.groups.filter((group) => mayRunHere(group) && !isLeftRunning(state, group));
  if (held.length > 0) {
    const failed = held.filter((group) => group.ownership === 'stopFailed');
    const pins = pinsHere(state, failed);
    if (held.every((group) => failed.includes(group) || pins.has(group.key)))
      refuseToLeave(state, failed[0]?.key ?? '');
    return;
  }
  if (isCedingVote(state)) return;
  state.membership = advance(membershipMachine, state.membership, {
    type: 'emptied',
  }).snapshot;
  const groups = state.groups.filter(mayRunHere).map(({ key }) => key);
  if (groups.length > 0) {
    const message = { code: 'left-running', fields: { groups: groups.join(' ') } };
    state.effects.push({ type: 'log', level: 'notice', message });
  }
  sendShutdone(state, manager);
  const hasHeartbeat3Peer = isHeartbeat3Peer(state) && state.peer.presence === 'up';
  const pausesMs = hasHeartbeat3Peer ? lingerWithHeartbeat3Ms : lingerMs;
  for (const [index, afterMs] of pausesMs.entries()) {
    const name = index + 1 === pausesMs.length ? lastLinger : `linger ${index}`;
    arm(state.timers, name, state.nowUs + afterMs * usPerMs);
  }
}

/** With a witness, waits a moment until the peer has this node's vote, so that it needs no witness afterwards. */
function isCedingVote(state: NodeState): boolean {
  const { lease, peer } = state;
  if (lease === undefined) return false;
  const stays = peer.presence === 'up' && peer.notReceivingSinceUs === undefined && peer.report?.stage === 'member';
  // The message that returns the peer's own vote may be lost, so only the peer's answer counts.
  if (!lease.canCede && !(stays && lease.peerAbility === 'ceded')) return false;
  state.cedingSinceUs ??= state.nowUs;
  const limitMs = needingVote.includes(lease.peerAbility) ? neededVoteLimitMs : cedingLimitMs;
  const untilUs = state.cedingSinceUs + limitMs * usPerMs;
  if (state.nowUs >= untilUs) return false;
  arm(state.timers, 'ceding', untilUs);
  return true;
}

/**
 * Returns whether the group is unmanaged and keeps running after the exit. A probe whose result is not known yet
 * (`isReported`) is awaited, because the resource may turn out not to run here.
 */
const isLeftRunning = (state: NodeState, group: GroupState): boolean =>
  staysRunning(state, group) && (group.probe === undefined || group.probe.isReported);

/** Repeats `shutdone` when a timer of `lingerMs` expires, and exits after the last one. */
export function linger(state: NodeState, name: string, manager: Manager): void {
  if (!isHeartbeat3Peer(state)) sendShutdone(state, manager);
  // With `keepHost: false`, the process that runs the agents ends with the daemon.
  if (name === lastLinger) state.effects.push({ type: 'exit', code: 0, keepHost: false });
}

function sendShutdone(state: NodeState, manager: Manager): void {
  const { fields } = messageOf('shutdone', { st: 'dead' });
  // Whatever still runs here is unmanaged. The peer needs the current report so that it does not start those groups.
  const report = state.groups.some(mayRunHere) ? presentReport(state, manager) : [];
  state.effects.push({ type: 'send', message: { fields: [...fields, ...report] } });
}

/** Raises the alarm, once, that a failed stop keeps the daemon from exiting. The node stays in the stage `leaving`. */
function refuseToLeave(state: NodeState, group: string): void {
  if (hasAlarm(state, 'leave-refused')) return;
  raiseAlarm(state, { code: 'leave-refused', fields: { group } });
  state.effects.push({ type: 'log', level: 'critical', message: { code: 'leave-refused', fields: { group } } });
}
