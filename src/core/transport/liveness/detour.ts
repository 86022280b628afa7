/**
 * A cut heartbeat cable is no death. Every status of a Pairbeat node tells its own addresses on all devices (`pbaddr`).
 * Once no configured link has brought anything of the peer for a while, whatever is sent goes to each of these addresses
 * as well, by unicast and over whatever route there is: the detour. It ends when a configured link carries again, not when
 * the peer answers, or else the side that is still heard would never be answered.
 *
 *   pbdetour  on all that went this way: `ask` wants an answer, `answer` and `also` do not
 *   pbpad     fills an `ask` up, so that the answer is never the larger of the two
 */
import { type Microseconds, usPerMs } from '../../base/types.ts';
import { wireLimits } from '../codec/limits.ts';
import { type Field, type Message, textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { decodeAddresses } from '../codec/peer-addresses.ts';
import { isShortStatus } from '../codec/short-status.ts';
import { smallestLimit } from '../reliability/datagram-size.ts';
import type { StepContext, TransportPeer, TransportState } from '../state.ts';

/** Silence counts for the configured links alone. */
export function detourDeadline(state: TransportState): Microseconds | undefined {
  const { peer, detour, options, ownDeadtime } = state;
  if (peer === undefined || detour.active || options.detour !== true || peer.addresses.length === 0) return undefined;
  let heardUs = state.startedUs;
  for (const { lastHeardUs } of peer.links.values()) heardUs = Math.max(heardUs, lastHeardUs);
  const { warntimeMs, keepaliveMs } = options.timing;
  const halfMs = Math.floor(Math.min(peer.deadtimeMs, ownDeadtime.deadtimeMs) / 2);
  // Whoever warns of every keepalive is not looked for after each.
  return heardUs + Math.min(Math.max(warntimeMs, 1.5 * keepaliveMs), halfMs) * usPerMs;
}

/** Where a message goes besides the links. */
export function detourAddresses({ detour, options, peer }: TransportState): readonly string[] {
  return detour.active && options.detour === true && peer !== undefined ? peer.addresses : [];
}

/** As it goes there. `linkBytes`: how large it was on the links. */
export function forDetour(state: TransportState, message: Message, linkBytes: number): Message {
  const { peer } = state;
  const isRequest = textOf(message, 't') === 'status';
  // A short status must stay within one datagram. The complete one that follows makes room for a complete answer.
  const maxBytes = isShortStatus(message)
    ? smallestLimit(state) - detourFieldsBytes
    : wireLimits.sentBytes - detourFieldsBytes;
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

/** By how much the peer's next status may be longer than its last one and still be an answer. */
const answerMarginBytes = 128;
/** Room for `pbdetour` and the frame of `pbpad`. */
const detourFieldsBytes = 48;

export const answerField: Field = { name: 'pbdetour', value: 'answer' };

/** Where the detour is turned off, nothing that came by it keeps anybody alive. */
export function isRefusedDetour({ state }: StepContext, packet: VerifiedPacket): boolean {
  return packet.detour !== undefined && state.options.detour !== true;
}

/** A configured link carries again. */
export function endDetour({ state }: StepContext): void {
  state.detour.active = false;
}

/** The node is told when the detour is all that is left, and when it is not any more. */
export function reportDetour(context: StepContext, peer: TransportPeer): void {
  const { state, nowUs } = context;
  const { detour } = state;
  let isAnyLinkUp = false;
  for (const { up } of peer.links.values()) isAnyLinkUp ||= up;
  // A peer that has just come may answer here before its links bring anything.
  const isSettled = detour.isReported || nowUs - peer.contactSinceUs >= peer.deadtimeMs * usPerMs;
  const alone = peer.heard === 'up' && !isAnyLinkUp && isSettled;
  if (alone === detour.isReported) return;
  detour.isReported = alone;
  const links = [...peer.links.keys()];
  context.effects.push({ type: 'toNode', event: { type: 'detour', nowUs, node: peer.name, links, alone } });
}

/** The last status says where the peer is; one without addresses is of a node that does not take part. */
export function noteAddresses(peer: TransportPeer, packet: VerifiedPacket): void {
  if (isShortStatus(packet.message) && textOf(packet.message, 'pbaddr') === undefined) return;
  // If the padding counted, the questions of two nodes that both ask would grow with every keepalive.
  if (!isShortStatus(packet.message)) peer.statusBytes = packet.bytes - (textOf(packet.message, 'pbpad')?.length ?? 0);
  const addressesText = packet.forPairbeat === undefined ? '' : (textOf(packet.message, 'pbaddr') ?? '');
  if (addressesText === peer.addressesText) return;
  peer.addressesText = addressesText;
  peer.addresses = decodeAddresses(addressesText);
}
