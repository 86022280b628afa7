/**
 * Carries the peer's clean shutdown over a restart of this node's daemon. Without it, the only node of the pair would
 * wait for a peer that it knows to run nothing. It passes on under the same conditions as a fencing confirmation.
 */
import { unmanagedAtPeer } from '../ownership/unmanaged-at-peer.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import type { Departure, Predecessor } from './predecessor-state.ts';

/** If both nodes shut down together, each may see the other leave. Only a node that stays may rely on that later. */
export function noteDeparture(state: NodeState): void {
  // The journal of an earlier release has no stored generation, and its replay must not gain a write.
  if (state.fencing.storedPeerGeneration === undefined) return;
  state.peer.departedUs = stageOf(state) === 'member' || stageOf(state) === 'joining' ? state.nowUs : undefined;
}

/** Returns the record for the next daemon. There is none if the peer's shutdown has not freed every resource. */
export function departureOf(state: NodeState): Departure | undefined {
  const { peer, options, bootUs } = state;
  if (peer.presence !== 'left' || peer.departedUs === undefined) return undefined;
  if (isHeartbeat3Peer(state) || unmanagedAtPeer(state).length > 0) return undefined;
  // The next daemon would not know which resources are locked to the peer.
  if (options.crm?.locksOnShutdown === true) return undefined;
  return { writerUs: bootUs, generation: peer.generation, atUs: peer.departedUs };
}

export function adoptDeparture({ peer }: NodeState, departure?: Departure, predecessor?: Predecessor): void {
  // An older record means that the previous daemon could not replace it, so nothing is known about what that one saw.
  if (departure === undefined || predecessor === undefined || departure.writerUs < predecessor.beganUs) return;
  peer.presence = 'left';
  peer.generation = departure.generation;
  peer.silentSinceUs = departure.atUs;
  peer.departedUs = departure.atUs;
}

/** Returns whether only an earlier daemon has seen the peer leave. The UUID is empty until the peer is heard. */
export const isDepartureInherited = ({ peer }: NodeState): boolean => peer.presence === 'left' && peer.uuid === '';
