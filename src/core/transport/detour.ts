/**
 * A cut heartbeat cable is no death. Every status of a Pairbeat node tells its own addresses on all devices (`pbaddr`).
 * Once no configured link has brought anything of the peer for a while, whatever is sent goes to each of these addresses
 * as well, by unicast and over whatever route there is: the detour. It ends when a configured link carries again, not when
 * the peer answers, or else the side that is still heard would never be answered.
 *
 *   pbdetour  on all that went this way: `ask` wants an answer, `answer` and `also` do not
 *   pbpad     fills an `ask` up, so that the answer is never the larger of the two
 */
import { type Microseconds, usPerMs } from '../base/types.ts';
import { smallestLimit } from './datagram-size.ts';
import { wireLimits } from './limits.ts';
import { type Field, type Message, textOf } from './message.ts';
import type { VerifiedPacket } from './packet-header.ts';
import { readAddresses } from './peer-addresses.ts';
import { isShortStatus } from './short-status.ts';
import type { PeerState, TransportState, Turn } from './state.ts';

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
  const isQuestion = textOf(message, 't') === 'status';
  // A short status must stay within one datagram. The complete one that follows makes room for a complete answer.
  const mostBytes = isShortStatus(message)
    ? smallestLimit(state) - detourFieldsBytes
    : wireLimits.sentBytes - detourFieldsBytes;
  const missing = isQuestion && peer !== undefined ? Math.min(peer.statusBytes + answerRoom, mostBytes) - linkBytes : 0;
  return {
    fields: [
      ...message.fields,
      { name: 'pbdetour', value: isQuestion ? 'ask' : 'also' },
      ...(missing > 0 ? [{ name: 'pbpad', value: 'x'.repeat(missing) }] : []),
    ],
  };
}

/** By how much the peer's next status may be longer than its last one and still be an answer. */
const answerRoom = 128;
/** Room for `pbdetour` and the frame of `pbpad`. */
const detourFieldsBytes = 48;

export const answerField: Field = { name: 'pbdetour', value: 'answer' };

/** Where the detour is turned off, nothing that came by it keeps anybody alive. */
export function isRefusedDetour({ state }: Turn, packet: VerifiedPacket): boolean {
  return packet.detour !== undefined && state.options.detour !== true;
}

/** A configured link carries again. */
export function endDetour({ state }: Turn): void {
  state.detour.active = false;
}

/** The node is told when the detour is all that is left, and when it is not any more. */
export function tellDetour(turn: Turn, peer: PeerState): void {
  const { state, nowUs } = turn;
  const { detour } = state;
  let carries = false;
  for (const { up } of peer.links.values()) carries ||= up;
  // A peer that has just come may answer here before its links bring anything.
  const isSettled = detour.told || nowUs - peer.metUs >= peer.deadtimeMs * usPerMs;
  const alone = peer.heard === 'up' && !carries && isSettled;
  if (alone === detour.told) return;
  detour.told = alone;
  const links = [...peer.links.keys()];
  turn.effects.push({ type: 'toNode', event: { type: 'detour', nowUs, node: peer.name, links, alone } });
}

/** The last status says where the peer is; one without addresses is of a node that does not take part. */
export function noteAddresses(peer: PeerState, packet: VerifiedPacket): void {
  if (isShortStatus(packet.message) && textOf(packet.message, 'pbaddr') === undefined) return;
  // If the padding counted, the questions of two nodes that both ask would grow with every keepalive.
  if (!isShortStatus(packet.message)) peer.statusBytes = packet.bytes - (textOf(packet.message, 'pbpad')?.length ?? 0);
  const said = packet.forPairbeat === undefined ? '' : (textOf(packet.message, 'pbaddr') ?? '');
  if (said === peer.addressesSaid) return;
  peer.addressesSaid = said;
  peer.addresses = readAddresses(said);
}
