/**
 * Which links bring news from the peer. A link is up while it delivers messages with numbers that this link has not
 * delivered before; copies that another link was faster with count, recordings do not.
 */
import { type Microseconds, usPerMs } from '../../base/types.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { detourLink } from '../detour-state.ts';
import type { PeerLink, StepContext, TransportPeer } from '../state.ts';
import { endDetour } from './detour.ts';

/** Returns whether the packet was news from its link. */
export function noteLinkHeard(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  const link = packet.link === detourLink ? peer.detour : peer.links.get(packet.link);
  if (link === undefined || packet.sequence <= link.highestSequence) return false;
  link.highestSequence = packet.sequence;
  link.lastHeardUs = context.nowUs;
  if (link === peer.detour) return true;
  endDetour(context);
  if (!link.up) changeLink(context, peer, link, true);
  return true;
}

export function linkDeadline(peer: TransportPeer): Microseconds | undefined {
  let earliest: Microseconds | undefined;
  for (const link of peer.links.values()) {
    if (!link.up) continue;
    const deadline = link.lastHeardUs + peer.deadtimeMs * usPerMs;
    if (earliest === undefined || deadline < earliest) earliest = deadline;
  }
  return earliest;
}

/** After the sockets were read empty: links without news for the peer's deadtime are down. */
export function markQuietLinks(context: StepContext, peer: TransportPeer): void {
  for (const link of peer.links.values()) {
    if (link.up && context.nowUs - link.lastHeardUs >= peer.deadtimeMs * usPerMs)
      changeLink(context, peer, link, false);
  }
}

export function markAllLinksDown(context: StepContext, peer: TransportPeer): void {
  for (const link of peer.links.values()) if (link.up) changeLink(context, peer, link, false);
}

/** Taken out of the configuration: nothing is heard from it any more, and nothing is said about it. */
export function markLinkGone(context: StepContext, peer: TransportPeer, link: PeerLink): void {
  if (link.up) changeLink(context, peer, link, false);
  peer.links.delete(link.link);
}

/** Numbers start again with a new generation. */
export function forgetLinkSequences(peer: TransportPeer): void {
  for (const link of [...peer.links.values(), peer.detour]) link.highestSequence = 0;
}

function changeLink(context: StepContext, peer: TransportPeer, link: PeerLink, up: boolean): void {
  link.up = up;
  context.state.linkViewVersion++;
  context.effects.push({
    type: 'toNode',
    event: { type: 'linkState', nowUs: context.nowUs, node: peer.name, link: link.link, up },
  });
}
