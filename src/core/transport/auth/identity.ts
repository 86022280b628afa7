/**
 * Determines whether a verified packet is from the peer, for receive.ts. Broadcast and multicast return this node's own
 * packets, which are ignored. Any other packet with this node's name or UUID is logged as a cloned machine and has no
 * further effect: S17 (no impostor).
 *
 * A generation is the increasing number of one run of a daemon.
 */
import { count, logLimited } from '../accounts.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import type { StepContext, TransportPeer } from '../state.ts';

/** Returns the peer if the packet is from it. Otherwise counts the packet and returns `undefined`. */
export function identifySender(context: StepContext, packet: VerifiedPacket): TransportPeer | undefined {
  const { options, peer } = context.state;
  if (packet.node === options.localNode || packet.uuid === options.localUuid) {
    noteOwnName(context, packet);
    return undefined;
  }
  if (peer !== undefined && packet.node === peer.name) return peer;
  count(context, 'unknown-node');
  const node = packet.node.replaceAll(/[^\x21-\x7e]/g, '?').slice(0, 100);
  logLimited(context, 'unknown-node', 'warning', 'unknown-node', { node, link: packet.link });
  return undefined;
}

/** Counts a packet with this node's name or UUID, and logs it as critical unless this process sent it. */
function noteOwnName(context: StepContext, packet: VerifiedPacket): void {
  const { state } = context;
  if (isReflection(context, packet)) {
    count(context, 'reflection');
    return;
  }
  count(context, 'cloned-machine');
  // Either another machine uses our name or UUID, or packets of an earlier daemon are being replayed.
  logLimited(context, 'cloned-machine', 'critical', 'cloned-machine', {
    link: packet.link,
    sameName: packet.node === state.options.localNode,
    sameUuid: packet.uuid === state.options.localUuid,
    generation: packet.generation,
    ownGeneration: state.generation,
  });
}

/**
 * Returns whether this process sent the packet: it has our name and UUID, and a generation and sequence number that we
 * have used.
 */
function isReflection(context: StepContext, packet: VerifiedPacket): boolean {
  const { options, generation, firstGeneration, sequence } = context.state;
  if (packet.node !== options.localNode || packet.uuid !== options.localUuid) return false;
  // One process can go through several generations, from `firstGeneration` to the current one. Only the last sequence
  // number of the current one is known.
  if (packet.generation < firstGeneration || packet.generation > generation) return false;
  return packet.generation < generation || packet.sequence <= sequence;
}
