/**
 * The detour keeps a cut heartbeat cable from being mistaken for a dead peer. Every Pairbeat status lists the sender's
 * addresses (`pbaddr`). When no configured link has delivered anything for a while, send.ts also sends each packet to
 * those addresses, by unicast over any route.
 *
 * The detour ends when a configured link works again. It does not end when the peer replies, because after a one-way
 * failure the peer would then get no more replies.
 *
 *  pbdetour  marks every packet on the detour: `ask` on a status, which requests a reply; `answer` on that reply;
 *            `also` on any other message
 *  pbpad     pads an `ask`, so that the reply is never larger than the request
 *
 * A status is a keepalive message. A short status is one without the resource states, sent just before a full status
 * that needs several datagrams. A reply is never larger than its request, so that a forged source address cannot
 * amplify traffic.
 */
import { type Microseconds, usPerMs } from '../../base/types.ts';
import { wireLimits } from '../codec/limits.ts';
import { type Field, type Message, textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { decodeAddresses } from '../codec/peer-addresses.ts';
import { isShortStatus } from '../codec/short-status.ts';
import { smallestLimit } from '../reliability/datagram-size.ts';
import type { StepContext, TransportPeer, TransportState } from '../state.ts';
import { lateAfterUs } from './lateness.ts';

/**
 * Returns when the detour must begin. Only silence on the configured links counts. It begins after warntime, and at the
 * latest after half of the shorter of the two nodes' deadtimes.
 */
export function detourDeadline(state: TransportState): Microseconds | undefined {
  const { peer, detour, options } = state;
  if (peer === undefined || detour.active || options.detour !== true || peer.addresses.length === 0) return undefined;
  let heardUs = state.startedUs;
  for (const { lastHeardUs } of peer.links.values()) heardUs = Math.max(heardUs, lastHeardUs);
  return heardUs + lateAfterUs(state, peer);
}

/** Returns the addresses to which a message is sent in addition to the links. */
export function detourAddresses({ detour, options, peer }: TransportState): readonly string[] {
  return detour.active && options.detour === true && peer !== undefined ? peer.addresses : [];
}

/** Adds the detour's fields to a message. `linkBytes` is its size on the links. */
export function forDetour(state: TransportState, message: Message, linkBytes: number): Message {
  const { peer } = state;
  const isRequest = textOf(message, 't') === 'status';
  // A short status must fit into one datagram. The full status that follows is padded for a full reply.
  const maxBytes = isShortStatus(message)
    ? smallestLimit(state) - detourFieldsBytes
    : wireLimits.sentBytes - detourFieldsBytes;
  // The padding that makes the request as large as the expected reply. `statusBytes` is the size of the peer's last
  // full status.
  const missing =
    isRequest && peer !== undefined ? Math.min(peer.statusBytes + answerMarginBytes, maxBytes) - linkBytes : 0;
  return {
    fields: [
      ...message.fields,
      { name: 'pbdetour', value: isRequest ? 'ask' : 'also' },
      ...(missing > 0 ? [{ name: 'pbpad', value: 'x'.repeat(missing) }] : []),
    ],
  };
}

/** Removes the detour's fields, so that the node machine recognizes a repeated keepalive on any path. */
export function withoutDetourFields({ message, detour }: VerifiedPacket): Message {
  if (detour === undefined) return message;
  return { fields: message.fields.filter(({ name }) => name !== 'pbdetour' && name !== 'pbpad') };
}

/** The peer's reply may be this much larger than its last status. */
const answerMarginBytes = 128;
/** The space for `pbdetour` and the framing of `pbpad`. */
const detourFieldsBytes = 48;

export const answerField: Field = { name: 'pbdetour', value: 'answer' };

/** If the detour is turned off, packets that arrive on it are ignored. */
export function isRefusedDetour({ state }: StepContext, packet: VerifiedPacket): boolean {
  return packet.detour !== undefined && state.options.detour !== true;
}

/** Called when a configured link delivers a new packet. */
export function endDetour({ state }: StepContext): void {
  state.detour.active = false;
}

/** Notifies the rest of the daemon when the detour becomes, or ceases to be, the only path to the peer. */
export function reportDetour(context: StepContext, peer: TransportPeer): void {
  const { state, nowUs } = context;
  const { detour } = state;
  let isAnyLinkUp = false;
  // Just after first contact, the peer may reply on the detour before its links deliver anything.
  let quietSinceUs = peer.contactSinceUs;
  for (const { up, lastHeardUs } of peer.links.values()) {
    isAnyLinkUp ||= up;
    quietSinceUs = Math.max(quietSinceUs, lastHeardUs);
  }
  // Only a packet that arrives after the links' deadline shows a living peer. One that ends or restarts sends none.
  const isSettled = detour.isReported || peer.detour.lastHeardUs - quietSinceUs >= peer.deadtimeMs * usPerMs;
  const alone = peer.heard === 'up' && !isAnyLinkUp && isSettled;
  if (alone === detour.isReported) return;
  detour.isReported = alone;
  const links = [...peer.links.keys()];
  context.effects.push({ type: 'toNode', event: { type: 'detour', nowUs, node: peer.name, links, alone } });
}

/** Stores the peer's addresses from its status. A peer that lists none does not use the detour. */
export function noteAddresses(peer: TransportPeer, packet: VerifiedPacket): void {
  // A short status may omit the addresses, which does not withdraw them.
  if (isShortStatus(packet.message) && textOf(packet.message, 'pbaddr') === undefined) return;
  // If the padding counted, the requests of two nodes that both ask would grow with every keepalive.
  if (!isShortStatus(packet.message)) peer.statusBytes = packet.bytes - (textOf(packet.message, 'pbpad')?.length ?? 0);
  // `forPairbeat` is undefined if the sender runs Heartbeat 3, which has no detour.
  const addressesText = packet.forPairbeat === undefined ? '' : (textOf(packet.message, 'pbaddr') ?? '');
  if (addressesText === peer.addressesText) return;
  peer.addressesText = addressesText;
  peer.addresses = decodeAddresses(addressesText);
}
