/**
 * The entry point of the node machine: `stepNode` takes one event, changes the state in place and returns effects.
 * engine.ts calls it in the daemon and in the simulator.
 *
 * A step has three phases. The event updates the state, `settle` applies the rules until nothing changes, and the
 * result is published to the peer and written to disk. The rules depend only on the state, never on the event, so a
 * lost message or a restart cannot leave a decision unmade.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A manager holds the rules of one mode, haresources or crm.
 * - The agent host is the separate process that runs resource agents and outlives the daemon.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - The planner is the process that stores the CIB and runs the scheduler in crm mode.
 * - Hooks are the administrator's scripts that run on cluster events.
 */

import { assert, unreachable } from '../base/assert.ts';
import { arm, earliest, takeDue } from '../base/timers.ts';
import { type Microseconds, usPerSecond } from '../base/types.ts';
import type { NetworkReachability } from '../network/reachability.ts';
import { endAlarm, raiseAlarm } from './alarms.ts';
import { publishAttributes } from './attributes/attribute-exchange.ts';
import { settleAttributes } from './attributes/attributes.ts';
import { dopdHostLost, outdateDone, settleDopd } from './clients/dopd.ts';
import { emitLinkChange, emitOwnMessages, emitStatusChanges } from './cluster-events.ts';
import { runCommand } from './commands.ts';
import type { NodeEffect } from './effects.ts';
import type { NodeEvent } from './events.ts';
import { fenceDeviceProbed, fenceDevicesChanged, probeFenceDevices } from './fencing/devices.ts';
import { noteIntent } from './fencing/intent.ts';
import { askAboutLatePeer, askAboutLivePeer } from './fencing/late-peer.ts';
import { keepRule, liftRuleIfDisabled, recordRule } from './fencing/pair-rule.ts';
import { silenceOfPoweredOffPeer } from './fencing/powered-off-peer.ts';
import { recordContact } from './fencing/predecessor.ts';
import { heardFencedPeer, isOfFencedIncarnation, recordProof } from './fencing/proof.ts';
import { noteSbdObservation, settleSbd } from './fencing/sbd.ts';
import { ownDevicesChanged, settleUnfencing, silenceOfCutOffPeer, unfenceResult } from './fencing/unfencing.ts';
import { acceptLeaseEnd, fenceRecordWritten, fenceResult, settleFencing } from './fencing/workflow.ts';
import { doubtUnproven } from './fencing/wrong-outlet.ts';
import { announceAddresses, armPeriodicAnnounce } from './groups/addresses.ts';
import { findGroup } from './groups/find-group.ts';
import { sendToGroup } from './groups/group-driver.ts';
import { checkResourceNow, settleMonitoring } from './groups/monitor.ts';
import { cancelRemovedMonitors } from './groups/monitor-schedule.ts';
import { noteNetworkChange } from './groups/network-loss.ts';
import { persistGroupFlags, writeRecordsAgain } from './groups/persisted-flags.ts';
import { announceUncontested, settleReclaims, silentPeerTimer } from './groups/reclaim.ts';
import { reconfigure, settleResources } from './groups/reconfigure.ts';
import { resolveFailedStops, resolveGuardianHolds } from './groups/renaming/identity.ts';
import { reprobeManagedAgain } from './groups/reprobe.ts';
import { settleRestores } from './groups/restore.ts';
import { announceAfterReconnect, handlePeerGone, settleGroups } from './groups/settle.ts';
import { republishHolds, settleDisputes } from './groups/split-brain.ts';
import { settleStoppedMonitors } from './groups/stopped-monitor.ts';
import { noteStrayAddresses } from './groups/stray-addresses.ts';
import { noteAnnouncement, settleUnannounced } from './groups/unannounced.ts';
import { recordUnmanaged, settleUnmanaged } from './groups/unmanage.ts';
import { noteReturn } from './haresources/failback-due.ts';
import { handoverTimer, settleHeartbeat3Peer, settleHeartbeat3Split } from './heartbeat-protocol.ts';
import {
  addressConflict,
  boot,
  fencedFromStorage,
  guardianActed,
  handleStall,
  hostLost,
  hostReady,
  leaseChanged,
  operationResult,
  rejoined,
  sbdEndedUnannounced,
  settlePaused,
} from './host-events.ts';
import { handleWhileIdle, updateIdleState } from './idle.ts';
import { linger, settleLeaving, stopRequested } from './leave.ts';
import type { Manager } from './manager.ts';
import { managerOf } from './managers.ts';
import { heardByDetour, peerDoesNotHearUs, peerHeard, peerSilent, settleMembership } from './membership/membership.ts';
import { refusedHere, refusedPeer, settleRefusal } from './membership/stale-incarnation.ts';
import { lossOfUnresponsivePeer } from './membership/unresponsive-peer.ts';
import { noteOwnAddresses } from './own-addresses.ts';
import { handleGuardianReport, settleGuardian } from './ownership/peer-guardian.ts';
import { recordUnmanagedAtPeer } from './ownership/unmanaged-at-peer.ts';
import { cancelNextStep, scheduleNextStep, settleDelayUs } from './pace.ts';
import { handlePeerMessage } from './peer-messages.ts';
import { networkChanged } from './ping/carrier-view.ts';
import { publishIpfailCount } from './ping/ipfail-messages.ts';
import { pingDeadline } from './ping/ping-nodes.ts';
import { settlePingd } from './ping/pingd.ts';
import { askPingNodes, beginReach, pingNodeAnswered } from './ping/reach.ts';
import { noteLinkState, settleServiceNetworks } from './ping/service-network.ts';
import { publish } from './publish.ts';
import { settleRecovery } from './recovery/cases.ts';
import { endWaitsForMoves } from './recovery/placement.ts';
import { recordStandby } from './standby-state.ts';
import { type NodeState, stageOf } from './state.ts';
import { settleUnresponsiveFencing } from './unresponsive-fencing.ts';

/** The delay before a failed write to disk is retried. */
const writeAgainUs = usPerSecond;

/** The limit of settle rounds in one step. More would mean that two rules undo each other. */
const settleRoundsMax = 50;

export function stepNode(state: NodeState, event: NodeEvent): NodeEffect[] {
  assert(event.nowUs >= state.nowUs, `time must not run backwards: ${event.nowUs} after ${state.nowUs}`);
  state.nowUs = event.nowUs;
  state.effects = [];
  // A repeated keepalive of an idle pair updates only timestamps.
  if (handleWhileIdle(state, event)) return state.effects;
  // A successful agent result may be applied now and settled a little later, together with others.
  const waitUs = settleDelayUs(state, event);
  if (waitUs === undefined) return stepInFull(state, event);
  applyEvent(state, event, managerOf(state));
  state.idle = undefined;
  scheduleNextStep(state, waitUs);
  return state.effects;
}

/** Runs all three phases, without the shortcuts for repeated keepalives (idle.ts) and batched results (pace.ts). */
export function stepInFull(state: NodeState, event: NodeEvent): NodeEffect[] {
  const manager = managerOf(state);
  cancelNextStep(state);
  applyEvent(state, event, manager);
  askPingNodes(state);
  settleServiceNetworks(state);
  if (stageOf(state) !== 'left') settle(state, manager);
  settleReclaims(state);
  settleUnannounced(state);
  // These end unanswered requests to outdate the peer's DRBD data, turn ping results into node attributes, and apply
  // attribute changes whose delay has passed.
  settleDopd(state);
  settlePingd(state);
  settleAttributes(state);
  // The peer is sent what has changed: attributes, the ping count for Heartbeat's ipfail, and the group states.
  publishAttributes(state);
  publishIpfailCount(state);
  noteIntent(state);
  publish(state, manager);
  // These write what a restarted daemon must know: takeovers without fencing and failed stops on the peer, the groups
  // under `pairbeat unmanage`, and the unmanaged resources that the peer may have left running.
  persistGroupFlags(state);
  recordUnmanaged(state);
  recordStandby(state);
  recordUnmanagedAtPeer(state);
  manager.persist(state);
  // Three files for the next daemon: that the peer is off, whether fencing is required, and the last contact with the
  // peer.
  recordProof(state);
  recordRule(state);
  recordContact(state);
  // The hooks learn of changes in the peer's status, and of the messages that this step sends.
  emitStatusChanges(state);
  emitOwnMessages(state);
  updateIdleState(state, event);
  return state.effects;
}

/** Returns when the next `timer` event is due, if at all. */
export function nodeDeadline(state: NodeState): Microseconds | undefined {
  const timer = earliest(state.timers);
  const ping = pingDeadline(state.reach.nodes);
  return timer === undefined || ping === undefined ? (timer ?? ping) : Math.min(timer, ping);
}

function applyEvent(state: NodeState, event: NodeEvent, manager: Manager): void {
  // A paused node has hung for longer than the deadtime. It ignores the peer until it has released everything and
  // rejoined.
  if (stageOf(state) === 'paused' && isFromPeer(event)) return;
  switch (event.type) {
    case 'boot':
      boot(state, event);
      if (event.network !== undefined) networkChanged(state, event.network);
      // This sends the first pings to the ping nodes.
      return beginReach(state);
    case 'timer':
      return timer(state);
    case 'peerHeard':
      // Hearing a run of the peer's daemon that was confirmed to be off only raises an alarm.
      if (isOfFencedIncarnation(state, event.generation, event.uuid)) return heardFencedPeer(state);
      noteReturn(state);
      peerHeard(state, event);
      doubtUnproven(state);
      askAboutLivePeer(state);
      if (!event.returning) return;
      // The peer is back after a silence, in which it may have taken over. So this node reports again which groups it
      // holds, and announces their addresses.
      republishHolds(state);
      return announceAfterReconnect(state);
    case 'peerSilent':
      // As the only node left, this one retries the groups that it had failed to start.
      if (peerSilent(state, event)) handlePeerGone(state);
      return;
    case 'message': {
      const { report } = state.peer;
      handlePeerMessage(state, event, manager);
      // New group states have arrived. A stop that failed on the peer under a former name must block the renamed group
      // too.
      if (state.peer.report !== report) resolveFailedStops(state);
      return;
    }
    case 'guardianReport':
      // The peer's daemon is gone, and `holds` lists the groups that its guardian has not stopped yet.
      // `resolveGuardianHolds` adds those of our groups that it may be listing under another name.
      return handleGuardianReport(state, { ...event, holds: resolveGuardianHolds(state, event.holds) });
    case 'peerDoesNotHearUs':
      return peerDoesNotHearUs(state);
    case 'stall':
      return handleStall(state, event);
    case 'peerLate':
      return askAboutLatePeer(state);
    // A keepalive that has arrived late changes no decision.
    case 'lateHeartbeat':
      return;
    case 'linkState':
      noteLinkState(state, event.link, event.up);
      return linkState(state, event);
    case 'detour':
      // All heartbeat links are down but the peer is heard at its other addresses, or that has ended.
      return heardByDetour(state, event);
    case 'refusedPeer':
      // In this case and the next, one node rejects the other as outdated, as after a restore from backup.
      return refusedPeer(state, event);
    case 'refusedHere':
      return refusedHere(state, event);
    case 'lease':
      return leaseChanged(state, event);
    case 'ownAddresses':
      return noteOwnAddresses(state, event);
    case 'operationResult':
      noteAnnouncement(state, event.result);
      return operationResult(state, event.result, manager);
    case 'hostLost':
      // The agent host is gone, so the commands that it was running to outdate DRBD data count as failed.
      dopdHostLost(state);
      return hostLost(state, event.reason);
    case 'hostReady':
      return hostReady(state, event.hello);
    case 'guardianActed':
      // Our own guardian found this daemon hanging and is stopping its resources, so this node pauses.
      return guardianActed(state, event.inventory);
    case 'addressConflict':
      // Another host answers for an address that this node has taken over, which raises an alarm.
      return addressConflict(state, event.conflict);
    case 'outdateDone':
      return outdateDone(state, event);
    case 'fenceResult':
      return fenceResult(state, event);
    case 'fenceDeviceProbed':
      return fenceDeviceProbed(state, event);
    case 'sbdObserved':
      return noteSbdObservation(state, event.observation);
    case 'unfenceResult':
      if (unfenceResult(state, event)) fencedFromStorage(state);
      return;
    case 'pingAnswer':
      return pingNodeAnswered(state, event);
    case 'planned':
    case 'plannerLost':
      return manager.plannerEvent(state, event);
    case 'network':
      noteStrayAddresses(state, event.reachability);
      noteNetworkChange(state, () => networkChanged(state, event.reachability));
      return recheckMissingAddresses(state, event.reachability);
    case 'recordPersisted':
      // A successful fencing takes effect only after the attempt to write it to disk has ended.
      fenceRecordWritten(state, event.recordId);
      return recordPersisted(state, event.ok);
    case 'rejoined':
      return rejoined(state, event.generation);
    case 'command':
      return runCommand(state, event, manager);
    case 'reconfigure': {
      const former = state.options;
      const before = former.crm;
      // A reload must not lift the requirement to fence a peer that is silent.
      keepRule(state);
      reconfigure(state, event.settings);
      liftRuleIfDisabled(state, former);
      ownDevicesChanged(state, /* isFirstConfiguration */ former.awaitsCib === true);
      manager.reconfigured(state);
      endWaitsForMoves(state, former);
      cancelRemovedMonitors(state, before);
      // A resource that is no longer unmanaged may have been started or stopped by hand, so it is probed.
      reprobeManagedAgain(state, before);
      return fenceDevicesChanged(state, /* isFirstCib */ former.awaitsCib === true);
    }
    case 'stopRequested':
      return stopRequested(state);
    default:
      unreachable(event, 'stepNode');
  }
}

function settle(state: NodeState, manager: Manager): void {
  for (let round = 0; ; round++) {
    assert(round < settleRoundsMax, 'the rules must settle within the round limit');
    const before = outlineOf(state, manager);
    // In this order, the rules derive a Heartbeat 3 peer's group states, end an expired rejection of an outdated node,
    // let this node join, expire the last report of the peer's guardian, fence, apply configuration changes to the
    // groups, start and stop groups, and run the monitors that are due.
    settleHeartbeat3Peer(state);
    settleRefusal(state);
    settleUnresponsivePeer(state);
    settleMembership(state);
    settleGuardian(state);
    settleUnresponsiveFencing(state);
    settleRecovery(state, manager);
    settleFencing(state);
    settleDiskFencing(state);
    settlePoweredOffPeer(state);
    settleResources(state);
    settleGroups(state, manager);
    settleMonitoring(state);
    settleRestores(state);
    settleStoppedMonitors(state);
    // A dispute is a group that both nodes hold after a split brain. With Heartbeat 3, the whole node may have to yield
    // instead.
    if (!settleHeartbeat3Split(state)) settleDisputes(state);
    manager.settle(state);
    // These complete a shutdown or request a rejoin once the groups have stopped, and end `pairbeat unmanage` for a
    // group that no longer runs here.
    settleLeaving(state, manager);
    settlePaused(state);
    settleUnmanaged(state);
    if (outlineOf(state, manager) === before) return;
  }
}

function settleUnresponsivePeer(state: NodeState): void {
  const loss = lossOfUnresponsivePeer(state);
  if (loss === undefined || !peerSilent(state, loss, 'peer-unresponsive')) return;
  handlePeerGone(state);
  // A peer whose packets arrive is not paused, so no device has to end it.
  acceptLeaseEnd(state);
}

function settlePoweredOffPeer(state: NodeState): void {
  const silence = silenceOfPoweredOffPeer(state);
  if (silence !== undefined && peerSilent(state, silence, 'fenced-peer-silent')) handlePeerGone(state);
}

/** Applies the rules of SBD and of storage fencing, both of which can leave a fenced node running. */
function settleDiskFencing(state: NodeState): void {
  if (settleSbd(state)) sbdEndedUnannounced(state);
  settleUnfencing(state);
  const silence = silenceOfCutOffPeer(state);
  if (silence !== undefined && peerSilent(state, silence)) handlePeerGone(state);
}

/** Summarizes the decisions on which other rules depend. If the summary changes, another round follows. */
function outlineOf(state: NodeState, manager: Manager): string {
  let states = '';
  // `ownership` is a group's state on this node, and `?` marks a probe that is running or not yet acted on.
  for (const { ownership, probe } of state.groups) states += probe === undefined ? ownership : `${ownership}?`;
  return `${states} ${stageOf(state)} ${manager.decisionSummary(state)}`;
}

function timer(state: NodeState): void {
  for (const name of takeDue(state.timers, state.nowUs)) {
    if (name.startsWith('handover')) handoverTimer(state, name);
    else if (name === 'announce') {
      // Service addresses are announced periodically, to refresh the neighbours' ARP caches.
      announceAddresses(state, state.groups);
      armPeriodicAnnounce(state);
    } else if (name === silentPeerTimer) {
      announceUncontested(state);
    } else if (name === 'fence devices') {
      probeFenceDevices(state);
    } else if (name === 'write again') {
      writeRecordsAgain(state);
    } else if (name.startsWith('linger')) {
      // After a clean shutdown the daemon stays briefly to repeat its farewell (`shutdone`), which may be lost. It
      // exits at the last of these timers.
      linger(state, name, managerOf(state));
    } else if (name.startsWith('retry ')) {
      const group = findGroup(state, name.slice('retry '.length));
      if (group !== undefined) sendToGroup(state, group, { type: 'retry' });
    }
    // All other timers only cause a step. Their rules compare the time themselves while settling.
  }
}

/**
 * Runs the monitor at once for each address that has vanished from its device. `missing` holds their positions in the
 * group.
 */
function recheckMissingAddresses(state: NodeState, { groups }: NetworkReachability): void {
  for (const { key, missing } of groups) {
    const group = findGroup(state, key);
    if (group !== undefined) for (const at of missing) checkResourceNow(state, group, at);
  }
}

function linkState(state: NodeState, event: Extract<NodeEvent, { type: 'linkState' }>): void {
  const fields = { link: event.link, peer: event.node };
  state.effects.push({
    type: 'log',
    level: event.up ? 'notice' : 'warning',
    message: { code: event.up ? 'link-up' : 'link-dead', fields },
  });
  emitLinkChange(state, event.node, event.link, event.up);
}

function recordPersisted(state: NodeState, ok: boolean): void {
  if (ok) {
    endAlarm(state, 'disk-failed');
    return;
  }
  raiseAlarm(state, { code: 'disk-failed', fields: {} });
  arm(state.timers, 'write again', state.nowUs + writeAgainUs);
}

/**
 * Returns whether the event tells of the peer's liveness, or carries a message of the peer or its guardian.
 */
function isFromPeer(event: NodeEvent): boolean {
  return (
    event.type === 'message' ||
    event.type === 'peerHeard' ||
    event.type === 'peerSilent' ||
    event.type === 'guardianReport'
  );
}
