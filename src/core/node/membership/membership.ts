/**
 * Turns the transport's events and the peer's messages into the peer's presence (never seen, up, silent or left),
 * stores the peer's ownership reports, and decides when this node becomes a member. step.ts and peer-messages.ts call
 * it. Silence is never proof that the peer is off: the ownership gate decides what may be started.
 *
 * Terms:
 * - A report holds the group states that a node sends in every keepalive; the peer's is `fresh` if it was written for
 *   the current run of this daemon.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - A stall means that the daemon did not run for longer than the deadtime.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - The detour is a route to the peer's other addresses, used when the heartbeat links fail.
 * - `linkViewVersion` counts the transport's changes in the peer's liveness, so that an outdated event can be ignored.
 */

import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { type Message, textOf } from '../../transport/codec/message.ts';
import { isShortStatus } from '../../transport/codec/short-status.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeEvent } from '../events.ts';
import { isDepartureInherited, noteDeparture } from '../fencing/departure.ts';
import { readPhysical } from '../fencing/device-wait.ts';
import { endOrderOnPeerReturn } from '../fencing/order.ts';
import { readFencingRule } from '../fencing/pair-rule.ts';
import { forgetSbdAnnouncement } from '../fencing/sbd.ts';
import { hasListenedInVain, needsFullContact } from '../fencing/unheard-peer.ts';
import { resetFencing } from '../fencing/workflow.ts';
import { forgetPeerReports, peerStatementOf } from '../ownership/facts.ts';
import { decodeReport } from '../ownership/report.ts';
import type { Report } from '../ownership/report-state.ts';
import { addUnmanagedIn, noteUnmanagedIn, unmanagedAtPeer } from '../ownership/unmanaged-at-peer.ts';
import { isHeartbeat3Peer, type NodeState, needsProof, stageOf, waitsUntilUs } from '../state.ts';
import { followDifference } from './configuration-difference.ts';
import { readPeerVisibility } from './one-way-link.ts';
import { sendToMembership } from './stage.ts';
import { isRefusedHere } from './stale-incarnation.ts';

type EventOf<Type extends NodeEvent['type']> = Extract<NodeEvent, { type: Type }>;

/** Marks the peer as up when it is first heard, has restarted, or is heard again after a silence (`returning`). */
export function peerHeard(state: NodeState, event: EventOf<'peerHeard'>): void {
  const { peer } = state;
  peer.linkViewVersion = Math.max(peer.linkViewVersion, event.linkViewVersion);
  peer.lastHeardUs = event.nowUs;
  if (event.generation !== peer.generation || event.uuid !== peer.uuid) {
    forgetPeerReports(state);
    forgetSbdAnnouncement(state);
  }
  // Its report from before the silence may be outdated.
  peer.fresh = false;
  // A Heartbeat 3 peer must prove again, by answering a request for its node list, that it receives our packets.
  peer.heartbeat3 = { ...peer.heartbeat3, knowsUsSince: undefined, nodesAskedUs: undefined, firstAskedUs: undefined };
  // The peer is alive, so a pending order to fence it, a running attempt and a confirmation that it is off all end.
  endOrderOnPeerReturn(state);
  resetFencing(state);
  // An earlier reason to fence it has lapsed too, until its next report gives one: S6 (no fencing without a reason).
  state.fencing.mustFencePeer = false;
  // From now on, a silence of the peer is a failure that may be fenced, and not just a peer that has yet to boot.
  state.fencing.peerSeen ||=
    !needsFullContact(state) || state.fencing.inherited !== undefined || isDepartureInherited(state);
  // What the previous daemon knew about the peer is superseded.
  state.fencing.inherited = undefined;
  peer.generation = event.generation;
  peer.uuid = event.uuid;
  peer.presence = 'up';
  endAlarm(state, 'peer-does-not-hear-us');
  peer.returnedUs = event.returning ? event.nowUs : undefined;
  const code = event.returning ? 'peer-returned' : 'peer-heard';
  const fields = {
    peer: event.node,
    generation: event.generation,
    silentMs: event.returning ? (event.nowUs - peer.silentSinceUs) / usPerMs : 0,
  };
  state.effects.push({ type: 'log', level: event.returning ? 'warning' : 'notice', message: { code, fields } });
}

/** Handles the expiry of the peer's deadtime. Returns true if the peer has thereby become silent. */
export function peerSilent(state: NodeState, event: EventOf<'peerSilent'>, cause = 'peer-silent'): boolean {
  const { peer } = state;
  if (event.linkViewVersion < peer.linkViewVersion) return false;
  peer.linkViewVersion = event.linkViewVersion;
  // After a stall of this node, the silence says nothing about the peer.
  if (peer.presence === 'never') return false;
  // A fenced peer can be declared silent before the transport does so.
  if (peer.presence === 'silent' && state.fencing.proof?.by === 'device') return false;
  const wasLeft = peer.presence === 'left';
  peer.deadtimeMs = event.deadtimeMs;
  peer.silentSinceUs = event.lastHeardUs;
  if (wasLeft) return false;
  peer.presence = 'silent';
  state.effects.push({
    type: 'record',
    record: { kind: 'peerSilent', us: event.nowUs, node: event.node, lastHeardUs: event.lastHeardUs },
  });
  const silentMs = (event.nowUs - event.lastHeardUs) / usPerMs;
  const fields = { peer: event.node, silentMs, deadtimeMs: event.deadtimeMs };
  // `certain`: the peer's guardian has reported the end of its daemon, and that report cannot be a replay.
  const code = peer.guardian?.certain === true ? 'peer-daemon-gone' : cause;
  state.effects.push({ type: 'log', level: 'warning', message: { code, fields } });
  peer.notReceivingSinceUs = undefined;
  return true;
}

/**
 * Extends the wait for a peer that is alive but does not receive our packets. It may hold resources, so a start here
 * would knowingly cause a split brain.
 */
export function peerDoesNotHearUs(state: NodeState): void {
  if (isDepartureInherited(state)) state.peer.presence = 'never';
  if (state.peer.presence !== 'never') return;
  // If the peer rejects our generation, that is the cause, and it has its own alarm.
  if (!isRefusedHere(state)) raiseAlarm(state, { code: 'peer-does-not-hear-us', fields: { node: state.options.peer } });
  // With a witness, the vote and the end of the peer's lease permit a start, whether or not the peer is alive.
  if (state.lease !== undefined) return;
  const untilUs = state.nowUs + 2 * state.options.deadtimeMs * usPerMs;
  if (untilUs <= waitsUntilUs(state)) return;
  state.waitMs = (untilUs - state.waitingSinceUs) / usPerMs;
  arm(state.timers, 'wait', waitsUntilUs(state));
}

/**
 * Raises or ends the alarm that all heartbeat links are down while the peer is still reachable by the detour. Nothing
 * is taken over. `alone` means that only the detour works.
 */
export function heardByDetour(state: NodeState, { node, links, alone }: EventOf<'detour'>): void {
  const fields = { peer: node, links: links.join(', ') };
  if (alone) raiseAlarm(state, { code: 'heartbeat-links-dead', fields });
  else endAlarm(state, 'heartbeat-links-dead');
  const isSilent = !alone && state.peer.presence !== 'up';
  if (isSilent) return;
  const code = alone ? 'heartbeat-links-dead' : 'heartbeat-links-back';
  state.effects.push({ type: 'log', level: alone ? 'error' : 'notice', message: { code, fields } });
}

/** Returns whether the message is from the known incarnation of a peer that is up. */
export function isOfPeer({ peer }: NodeState, { generation }: EventOf<'message'>): boolean {
  return generation === peer.generation && peer.presence === 'up';
}

/**
 * Reads the status and the report of a verified message. Returns false if the message must not be processed further.
 */
export function peerMessage(state: NodeState, event: EventOf<'message'>): boolean {
  const { peer } = state;
  if (event.generation !== peer.generation || peer.presence === 'left' || peer.presence === 'silent') return false;
  peer.linkViewVersion = Math.max(peer.linkViewVersion, event.linkViewVersion);
  peer.lastHeardUs = event.nowUs;
  if (peer.presence === 'never') {
    peer.presence = 'up';
    endAlarm(state, 'peer-does-not-hear-us');
  }
  readStatus(state, event);
  // A short status is a keepalive without the report.
  if (isShortStatus(event.message)) {
    // The peer is alive, but none of its reports has arrived complete for a deadtime.
    peer.fresh = false;
    readFencingRule(state, event.message);
    return false;
  }
  // A Heartbeat 3 peer sends no report. haresources/heartbeat3 derives one from its messages.
  if (!isHeartbeat3Peer(state)) readReport(state, event);
  return true;
}

/**
 * Handles `shutdone`, the end of the peer's graceful stop. Its groups are free at once, except for the unmanaged ones
 * that it lists. Returns true if the peer was up, and has thereby left.
 */
export function peerLeft(state: NodeState, shutdone: Message): boolean {
  if (state.peer.presence !== 'up') return false;
  // Remembers the unmanaged resources that keep running on the peer, so that they are not started here.
  noteUnmanagedIn(state, decodeReport(shutdone));
  state.peer.presence = 'left';
  // An attempt may be due in this very step, before the crm manager withdraws its demand.
  state.fencing.mustFencePeer = false;
  noteDeparture(state);
  state.peer.silentSinceUs = state.nowUs;
  const [{ peer }, groups] = [state.options, unmanagedAtPeer(state).join(' ')];
  const message =
    groups === '' ? { code: 'peer-left', fields: { peer } } : { code: 'peer-left-running', fields: { peer, groups } };
  state.effects.push({ type: 'log', level: 'notice', message });
  state.peer.notReceivingSinceUs = undefined;
  return true;
}

/**
 * Makes this node a member once the peer's state is known, or the wait for the peer is over. An agent host, the process
 * that runs agents, must be connected (`hostReady`).
 */
export function settleMembership(state: NodeState): void {
  const { peer } = state;
  // With a witness, a peer that is up also grants the first lease.
  const isReady = peer.fresh && peer.report !== undefined && state.lease?.isValid !== false;
  if (needsFullContact(state) && peer.presence === 'up' && isReady) state.fencing.peerSeen = true;
  if (stageOf(state) !== 'joining' || !state.hostReady) return;
  const waited = state.nowUs >= waitsUntilUs(state);
  // A confirmation that the peer is off, by an administrator or a device, ends the wait.
  const { proof } = state.fencing;
  if (proof !== undefined && proof.confirmedUs >= state.waitingSinceUs) return join(state);
  // So does the previous daemon's evidence, unless the peer has returned during the restart.
  if (proof !== undefined || isDepartureInherited(state)) {
    if (waited || hasListenedInVain(state)) join(state);
    return;
  }
  const known = peer.presence === 'up' ? isReady : peer.presence !== 'never' || waited;
  if (known) join(state);
}

function join(state: NodeState): void {
  const alone = state.peer.presence !== 'up';
  sendToMembership(state, { type: 'joined' });
  // With fencing, joining alone starts nothing, and the fencing rules log what the node waits for.
  if (alone && (needsProof(state) || isDepartureInherited(state))) return;
  state.effects.push({
    type: 'log',
    level: alone ? 'warning' : 'notice',
    message: { code: alone ? 'joined-alone' : 'joined', fields: { peer: state.options.peer } },
  });
}

function readStatus(state: NodeState, event: EventOf<'message'>): void {
  const { peer } = state;
  // Heartbeat's fields: `t` is the message type, `st` the sender's status, and `dt` its deadtime in hexadecimal.
  const status = textOf(event.message, 'st');
  if (textOf(event.message, 't') !== 'status') return;
  if (status !== undefined) peer.status = status;
  const deadtime = Number.parseInt(textOf(event.message, 'dt') ?? '', 16);
  if (deadtime > 0) peer.deadtimeMs = deadtime;
  // Only Pairbeat sends `pbver`. `pbdig` is the digest of its configuration, and `pbsees` how it sees this node.
  const isHeartbeat = textOf(event.message, 'pbver') === undefined;
  readProduct(state, isHeartbeat ? 'heartbeat' : 'pairbeat');
  peer.configurationDigest = textOf(event.message, 'pbdig') ?? (isHeartbeat ? undefined : peer.configurationDigest);
  compareConfigurations(state, event.message);
  readPhysical(state, event.message);
  // This sets `notReceivingSinceUs` while the peer says that it does not receive our packets.
  readPeerVisibility(state, textOf(event.message, 'pbsees'));
}

/**
 * Records that the peer is shutting down. It offers its groups as they stop, and their outage is measured from here.
 */
function peerIsLeaving(state: NodeState): void {
  const { self, peer } = state.options;
  state.effects.push({
    type: 'record',
    record: { kind: 'handoverRequested', us: state.nowUs, reason: 'stop', from: peer, to: self },
  });
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'peer-leaving', fields: { peer } } });
}

/**
 * Raises an alarm while the configuration digests differ. A group that only one node has is not started while the other
 * is up.
 */
function compareConfigurations(state: NodeState, status: Message): void {
  const { configurationDigest: theirs } = state.peer;
  const differs = theirs !== undefined && theirs !== state.options.configurationDigest.slice(0, theirs.length);
  // Fetches the peer's configuration, so that the differing lines can be shown.
  followDifference(state, theirs ?? '', differs, status);
  if (!differs) return configurationsAgree(state);
  if (hasAlarm(state, 'configuration-differs')) return;
  const problem = { code: 'configuration-differs', fields: { peer: state.options.peer } };
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'error', message: problem });
}

function configurationsAgree(state: NodeState): void {
  if (!hasAlarm(state, 'configuration-differs')) return;
  endAlarm(state, 'configuration-differs');
  const message = { code: 'configuration-agrees', fields: { peer: state.options.peer } };
  state.effects.push({ type: 'log', level: 'notice', message });
}

/** Notes whether the peer runs Pairbeat or Heartbeat 3, which claims classes instead of sending reports. */
function readProduct(state: NodeState, product: 'heartbeat' | 'pairbeat'): void {
  if (state.peer.product === product) return;
  state.peer.product = product;
  forgetPeerReports(state);
  if (product === 'pairbeat') return;
  const fields = { peer: state.options.peer };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'peer-is-heartbeat', fields } });
}

/**
 * Accepts the peer's report if it is current. Reports can be reordered, so an older version is ignored. A report may
 * also have been built before the peer's node machine knew our current incarnation, although its header already names
 * it. It then acknowledges versions of our previous incarnation, and is ignored too.
 */
function readReport(state: NodeState, event: EventOf<'message'>): void {
  const { peer } = state;
  const report = decodeReport(event.message);
  if (report === undefined) return;
  const wasLatestAccepted = peer.latestReport === peer.report;
  // `latestReport` is kept even if it is not current. It can make this node give up a group, but never start one.
  if (peer.latestReport === undefined || report.version >= peer.latestReport.version) peer.latestReport = report;
  // `pbto` is the generation of this node that the peer addresses.
  const knowsUs = Number.parseInt(textOf(event.message, 'pbto') ?? '0', 16) === state.generation;
  const last = peer.report;
  if (last !== undefined && report.version < last.version) return;
  // `ack` is the version of our report that the peer has read, and `ackGeneration` the incarnation of ours that wrote
  // it.
  if (!knowsUs || report.ackGeneration !== state.generation || report.ack < (last?.ack ?? 0)) {
    if (report === peer.latestReport) addUnmanagedIn(state, report);
    // The peer no longer reads our packets, for example after a manual confirmation that we are off. Its last report to
    // us is outdated.
    if (peer.notReceivingSinceUs !== undefined && report.version > (last?.version ?? 0)) peer.fresh = false;
    return;
  }
  if (beginsToLeave(last, report)) peerIsLeaving(state);
  // Unchanged group states are decoded to the same list object, so the work for changes can be skipped.
  const ranBefore = last?.groups === report.groups ? [] : state.groups.filter((group) => runsAtPeer(state, group));
  if (report === peer.latestReport && (last?.groups !== report.groups || !wasLatestAccepted))
    noteUnmanagedIn(state, report);
  peer.report = report;
  // A group that has just run has waiting clients, so its next start skips the check for a duplicate address.
  for (const group of ranBefore) if (!runsAtPeer(state, group)) group.ranUntilUs = state.nowUs;
  for (const group of state.groups) {
    group.stopFailedAtPeer = peerStatementOf(state, group)?.ownership === 'stopFailed';
    // A report of the peer supersedes an administrator's confirmation about the silent peer.
    group.confirmedStoppedBy = undefined;
  }
  peer.reportUs = state.nowUs;
  peer.fresh = true;
}

/** A peer that only had addresses to release may skip `leaving` and report `left` directly (publish.ts). */
function beginsToLeave(last: Report | undefined, { stage }: Report): boolean {
  if (stage === 'leaving') return last?.stage !== 'leaving';
  return stage === 'left' && last?.stage === 'member' && last.groups.some(({ ownership }) => ownership === 'running');
}

const runsAtPeer = (state: NodeState, group: NodeState['groups'][number]): boolean =>
  peerStatementOf(state, group)?.ownership === 'running';
