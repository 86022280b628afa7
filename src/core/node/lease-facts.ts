/**
 * Collects from the node machine's state the facts that the lease machine (core/lease) needs. The engine calls it for
 * each step of that machine, so the facts cannot be stale.
 */
import { firstService } from '../config/resources/services.ts';
import { isTooSickForVote, rescuerAttribute } from '../health/report.ts';
import type { LeaseFacts } from '../lease/events.ts';
import { deviceFitness } from './device-fitness.ts';
import { skipsDeviceWait } from './fencing/device-wait.ts';
import { hasOnlyHeardPeer } from './fencing/unheard-peer.ts';
import { acceptsUnenforced } from './fencing/witness.ts';
import type { GroupState } from './groups/group-state.ts';
import { isKnownToRun, staysRunning } from './groups/maintenance.ts';
import { hasWaitedForPeer, isPeerUnresponsive } from './membership/unresponsive-peer.ts';
import { isHeld } from './ownership/ownership-state.ts';
import { isCutOff, servedHere } from './ping/carrier-view.ts';
import { reachReport } from './ping/reach.ts';
import { serviceFacts } from './service-facts.ts';
import { type NodeState, stageOf } from './state.ts';

/** `hasPeerLeases` says whether the peer's release answers lease messages. */
export function leaseFacts(state: NodeState, hasPeerLeases: boolean): LeaseFacts {
  const { options, peer, fencing, attributes } = state;
  const served = state.groups.filter(
    (group) => isHeld(group.ownership) && !group.isShared && !staysRunning(state, group),
  );
  const proof = fencing.proof?.by;
  return {
    self: options.self,
    peer: options.peer,
    witness: options.witness,
    deadtimeMs: Math.max(options.deadtimeMs, peer.deadtimeMs),
    peerIs: peerPresence(state, hasPeerLeases),
    peerGeneration: peer.generation,
    isPeerLeaving: peer.report?.stage === 'leaving' || peer.report?.stage === 'left',
    isPeerUnresponsive: isPeerUnresponsive(state),
    peerConfirmedOffBy: proof === 'witness' ? undefined : proof,
    hasSeenPeer:
      fencing.peerSeen || fencing.inherited !== undefined || (peer.presence === 'left' && !hasOnlyHeardPeer(state)),
    hasWaitedForPeer: hasWaitedForPeer(state),
    waitsForAll: options.fencing?.waitForAll !== false,
    isLeaving: stageOf(state) === 'leaving' || stageOf(state) === 'left',
    serves: served.length,
    servesUnmanaged: state.groups.some((group) => !group.isShared && isKnownToRun(group) && staysRunning(state, group)),
    service: serviceFacts(state),
    devices: deviceFitness(state),
    skipsDeviceWait: skipsDeviceWait(state),
    isCutOff: hasLostClients(state, served),
    isSick: isTooSickForVote(attributes.hidden) && isStopEnforced(state),
    canRescue: attributes.hidden.has(rescuerAttribute),
    ...(options.awaitsCib === true ? {} : { resources: resourceFacts(state) }),
  };
}

function peerPresence({ peer }: NodeState, hasPeerLeases: boolean): LeaseFacts['peerIs'] {
  if (peer.presence === 'up') return hasPeerLeases ? 'up' : 'older';
  // `certain` means that the report of the peer's guardian, which acts when its daemon has died, cannot be a replay.
  return peer.presence === 'left' || peer.guardian?.certain === true ? 'ended' : 'absent';
}

/** Returns whether this node has lost its carrier, or all of the ping nodes while the peer last reached some. */
function hasLostClients(state: NodeState, served: readonly GroupState[]): boolean {
  if (isCutOff(state) || served.some((group) => servedHere(state, group) === false)) return true;
  return reachReport(state)?.live === 0 && (state.peer.report?.pings?.live ?? 0) > 0;
}

/** The stops of a sick host may hang. Unless something ends them, its peer must not get the vote in its place. */
const isStopEnforced = (state: NodeState): boolean =>
  !acceptsUnenforced(state) || state.lease?.peerAbility === 'watchdog' || state.lease?.peerAbility === 'lifetime';

export function areAllAddresses({ groups }: NodeState): boolean {
  const exclusive = groups.filter(({ isShared }) => !isShared);
  // A service counts before it is active, because it starts only when the peer has stored terms that allow for it.
  const lists = exclusive.flatMap(({ configuration, wanted }) => [configuration, wanted ?? configuration]);
  return firstService(lists) === undefined;
}

function resourceFacts(state: NodeState): NonNullable<LeaseFacts['resources']> {
  const { peer, groups } = state;
  return {
    areAllAddresses: areAllAddresses(state),
    unmanaged: groups.filter((group) => staysRunning(state, group)).map(({ key }) => key),
    isKnownToPeer: peer.presence === 'up' && peer.report?.ack === state.reportVersion,
  };
}
