/**
 * Builds the events that a simulated daemon (`daemon.ts`) feeds to the node state machine: boot, network changes,
 * operation results and scheduler plans. They mirror the events that the real daemon in `src/daemon` builds. The file
 * also has the check that the simulated operator makes before a cleanup.
 *
 * The node state machine is the daemon's pure logic for membership, fencing and resources. The agent host is the
 * separate process that runs resource agents, and the planner is the one that runs the scheduler.
 */

import { crmResource } from '../../core/config/crm-configuration.ts';
import { ledgerAttribute } from '../../core/health/report.ts';
import { isAddressResource } from '../../core/network/view.ts';
import type { CrmPlan } from '../../core/node/crm-plan.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import type { Predecessor } from '../../core/node/fencing/predecessor-state.ts';
import { stageOf } from '../../core/node/state.ts';
import type { HostHello, OperationResult } from '../../ports/agents.ts';
import type { Daemon } from './daemon.ts';
import type { Machine } from './machine.ts';

/**
 * Builds a daemon's first event. `written` holds the records that earlier daemons stored on disk, such as failed stops.
 * `hello` is the agent host's greeting, with the resources that it still holds. `generation` numbers the runs of the
 * daemon from 1.
 */
export function bootEvent({ machine, engine, written }: Daemon, hello: HostHello): NodeEvent {
  const { generation } = engine.transport;
  // Only the runs with complaints inherit an attribute.
  const ledger = machine.world.complaints && machine.lastBooted?.engine.node.attributes.hidden.get(ledgerAttribute);
  return {
    type: 'boot',
    nowUs: machine.clock(),
    generation,
    hello,
    firstStart: generation === 1,
    peerNeverHeard: machine.disk.peers.length === 0,
    storedPeerGeneration: written.persistedPeers.at(-1)?.generation ?? 0,
    // Groups whose stop failed here, that were taken over without fencing, whose stop failed on the peer, and that were
    // in a split brain which no administrator has acknowledged.
    stickyStopFailures: written.stickyStopFailures,
    takenUnfenced: written.takenUnfenced,
    stopFailedAtPeer: written.stopFailedAtPeer,
    splitGroups: written.splitGroups,
    ...(written.standby && { standby: true }),
    ...(written.awaitingFailback === undefined ? {} : { awaitingFailback: written.awaitingFailback }),
    // The groups that were unmanaged here and on the peer, and the resource failures of crm mode.
    unmanaged: written.unmanaged,
    ...(written.unmanagedAtPeer === undefined ? {} : { unmanagedAtPeer: written.unmanagedAtPeer }),
    crmFailures: written.crmFailures,
    // A confirmation that the peer is off, whether the pair requires fencing, and the last contact with the peer.
    ...(written.fencedPeer === undefined ? {} : { fencedPeer: written.fencedPeer }),
    ...(written.fencingRule === undefined ? {} : { fencingRule: written.fencingRule }),
    ...(written.peerContact === undefined ? {} : { peerContact: written.peerContact }),
    ...(written.departure && { departure: written.departure }),
    ...(written.leaseRecord === undefined ? {} : { leaseRecord: written.leaseRecord }),
    // `lastBooted` is the previous daemon since the machine was powered on, if there was one.
    ...(machine.lastBooted === undefined ? {} : { predecessor: predecessorOf(machine.lastBooted) }),
    ...(ledger !== undefined && { attributes: [{ name: ledgerAttribute, value: ledger, isHidden: true }] }),
  };
}

/**
 * Describes how the previous daemon ended, as `src/daemon/state/run-record.ts` does. `followedUs` is the start of the
 * new daemon.
 */
function predecessorOf({ machine, engine: { node }, restart, aliveUs }: Daemon): Predecessor {
  if (restart === 'done')
    return { beganUs: node.bootUs, end: { kind: 'restart', atUs: node.nowUs }, followedUs: machine.clock() };
  // The stage `left` means that the daemon completed a clean shutdown.
  const end =
    stageOf(node) === 'left'
      ? { kind: 'stop' as const, atUs: node.nowUs }
      : { kind: 'crash' as const, ...(aliveUs > 0 && { aliveUs }) };
  return { beganUs: node.bootUs, end, followedUs: machine.clock() };
}

/**
 * Builds the event that reports the carrier of the device that has the service addresses. `isOut` means that its cable
 * is unplugged. `missing` has only the addresses that have ended with a lease or with their device.
 */
export function cableEvent(machine: Machine, isOut: boolean): NodeEvent {
  const crm = machine.files.daemonSettings?.[machine.index]?.crm;
  const withAddress = machine.files.groups.filter(
    ({ key, resources }) => resources.some(isAddressResource) || crmResource(crm, key)?.watchedAddress !== undefined,
  );
  const groups = withAddress.map(({ key, resources }) => ({
    key,
    device: 'eth9',
    cable: isOut ? ('lost' as const) : ('connected' as const),
    missing: resources.flatMap(({ written }, index) => (machine.kernel.missing.has(written) ? [index] : [])),
  }));
  const { hasOneCable, lacksDevice } = machine.world.network;
  const cutOff = isOut && hasOneCable && !lacksDevice[machine.index] ? ['eth9'] : [];
  return { type: 'network', nowUs: machine.clock(), reachability: { groups, cutOff } };
}

export function describeBoot(generation: number, { inventory }: HostHello): string {
  const held = inventory.map((entry) => `${entry.group}#${entry.index}:${entry.state}`).join(' ');
  return `generation ${generation}${held === '' ? '' : `, host holds ${held}`}`;
}

/**
 * Returns whether a cleanup would falsely confirm that a group is stopped on the peer. The simulated operator checks
 * first and never does that.
 */
export function wouldConfirmFalsely({ machine, engine }: Daemon, group: string | undefined): boolean {
  const { world, other } = machine;
  // A cleanup counts as such a confirmation only while the peer is offline.
  if (engine.node.peer.presence === 'up') return false;
  return engine.node.groups.some(
    ({ configuration: { key }, stopFailedAtPeer }) =>
      stopFailedAtPeer && (group === undefined || group === key) && world.truth.ofGroup(other.index, key).length > 0,
  );
}

/** Delivers the planner's answer in crm mode. `undefined` means that the planner died. */
export function planAnswered(daemon: Daemon, plan: CrmPlan | undefined): void {
  // The answer is queued like a request on the control socket, so a stalled daemon handles it only when it resumes.
  daemon.deliver('control', () => {
    const nowUs = daemon.machine.clock();
    const event =
      plan === undefined ? { type: 'plannerLost' as const, nowUs } : { type: 'planned' as const, nowUs, plan };
    daemon.feed({ to: 'node', event });
  });
}

/**
 * Builds the event for an agent's result. `isFollowed` tells the node that another result comes at once, so that it may
 * postpone its decisions. If the simulation's setup has `answersTogether`, every third result claims that, whether
 * or not it is true. This tests that the node still decides if the announced result never comes.
 */
export function resultEvent(machine: Machine, result: OperationResult): NodeEvent {
  const isFollowed = machine.world.setup.answersTogether === true && result.id % 3 === 0;
  return { type: 'operationResult', nowUs: machine.clock(), result, ...(isFollowed ? { isFollowed } : {}) };
}
