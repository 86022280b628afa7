/**
 * Whose packet is it? Broadcast and multicast bring our own packets back to us; those are ignored. A packet that bears
 * our name or our uuid without being one that we sent is an alarm and nothing else (S17).
 */
import { count, logLimited } from '../accounts.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import type { StepContext, TransportPeer } from '../state.ts';

/** The peer when the packet is the peer's, else `undefined` after counting what it was. */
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

function noteOwnName(context: StepContext, packet: VerifiedPacket): void {
  const { state } = context;
  if (isReflection(context, packet)) {
    count(context, 'reflection');
    return;
  }
  count(context, 'cloned-machine');
  // Either another machine runs with our name or uuid, or somebody sends recordings of an earlier life of ours.
  logLimited(context, 'cloned-machine', 'critical', 'cloned-machine', {
    link: packet.link,
    sameName: packet.node === state.options.localNode,
    sameUuid: packet.uuid === state.options.localUuid,
    generation: packet.generation,
    ownGeneration: state.generation,
  });
}

/** Sent by this process: our name, our uuid, a generation of ours, and not a number that we have yet to use. */
function isReflection(context: StepContext, packet: VerifiedPacket): boolean {
  const { options, generation, firstGeneration, sequence } = context.state;
  if (packet.node !== options.localNode || packet.uuid !== options.localUuid) return false;
  if (packet.generation < firstGeneration || packet.generation > generation) return false;
  return packet.generation < generation || packet.sequence <= sequence;
}
