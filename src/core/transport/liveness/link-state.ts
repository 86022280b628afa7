/**
 * Tracks which heartbeat links are up, and reports changes to the rest of the daemon. A link is up while it delivers
 * the peer's packets with sequence numbers that are new for that link. A copy that another link delivered first counts,
 * but a replay does not. silence.ts marks links as down.
 *
 * A generation is the increasing number of one run of a daemon. The detour is a route to the peer's other addresses,
 * used when the heartbeat links fail.
 */
import { type Microseconds, usPerMs } from '../../base/types.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { detourLink } from '../detour-state.ts';
import type { PeerLink, StepContext, TransportPeer } from '../state.ts';
import { endDetour } from './detour.ts';

/**
 * Returns whether the packet's sequence number is new for its link. If so, it restarts the link's deadtime and marks a
 * heartbeat link as up.
 */
export function noteLinkHeard(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  const link = packet.link === detourLink ? peer.detour : peer.links.get(packet.link);
  if (link === undefined || packet.sequence <= link.highestSequence) return false;
  link.highestSequence = packet.sequence;
  link.lastHeardUs = context.nowUs;
  // The detour is never reported as a link. A packet on a real link stops the sending on the detour.
  if (link === peer.detour) return true;
  endDetour(context);
  if (!link.up) changeLink(context, peer, link, true);
  return true;
}

/** Returns the earliest time at which a link that is up will have been quiet for the peer's deadtime. */
export function linkDeadline(peer: TransportPeer): Microseconds | undefined {
  let earliest: Microseconds | undefined;
  for (const link of peer.links.values()) {
    if (!link.up) continue;
    const deadline = link.lastHeardUs + peer.deadtimeMs * usPerMs;
    if (earliest === undefined || deadline < earliest) earliest = deadline;
  }
  return earliest;
}

/** Marks the links that have been quiet for the peer's deadtime as down. The sockets must have been drained first. */
export function markQuietLinks(context: StepContext, peer: TransportPeer): void {
  for (const link of peer.links.values()) {
    if (link.up && context.nowUs - link.lastHeardUs >= peer.deadtimeMs * usPerMs)
      changeLink(context, peer, link, false);
  }
}

export function markAllLinksDown(context: StepContext, peer: TransportPeer): void {
  for (const link of peer.links.values()) if (link.up) changeLink(context, peer, link, false);
}

/** Forgets a link that a reload has removed, after reporting it as down. */
export function markLinkGone(context: StepContext, peer: TransportPeer, link: PeerLink): void {
  if (link.up) changeLink(context, peer, link, false);
  peer.links.delete(link.link);
}

/** Sequence numbers restart with each generation. */
export function forgetLinkSequences(peer: TransportPeer): void {
  for (const link of [...peer.links.values(), peer.detour]) link.highestSequence = 0;
}

function changeLink(context: StepContext, peer: TransportPeer, link: PeerLink, up: boolean): void {
  link.up = up;
  // Events carry this counter, so that one from before this change can be recognized as outdated.
  context.state.linkViewVersion++;
  context.effects.push({
    type: 'toNode',
    event: { type: 'linkState', nowUs: context.nowUs, node: peer.name, link: link.link, up },
  });
}
