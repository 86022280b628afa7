/**
 * Everything this node puts on the wire. A message gets its sender, number, generation and time here, is signed, kept
 * for retransmission, and leaves on every link at once. docs/internals/wire-protocol.md has the order of the fields.
 */

import { success } from '../base/result.ts';
import type { LinkId, NodeName } from '../base/types.ts';
import { usPerMs } from '../base/types.ts';
import { count, logLimited } from './accounts.ts';
import { bytesFromHex, hasMark } from './bytes.ts';
import { compressMessage } from './compression.ts';
import {
  datagramLimit,
  type LargeMessages,
  largeMessages,
  mayNeedSmallDatagrams,
  needsShortStatus,
  smallestLimit,
} from './datagram-size.ts';
import { answerField, detourAddresses, forDetour } from './detour.ts';
import { detourLink } from './detour-state.ts';
import { keepaliveAgain } from './keepalive-again.ts';
import { keepaliveFields, keepaliveHead, pairbeatFields, senderFields, withoutStamped } from './keepalive-head.ts';
import { wireLimits } from './limits.ts';
import { type Field, type Message, textOf } from './message.ts';
import type { EncodedHead } from './netstring.ts';
import { deadtimeWasSaid } from './own-deadtime.ts';
import { envelopeBytes, type PacketFormat, sealPacket } from './packet.ts';
import { isTransportType } from './packet-header.ts';
import { cutIntoParts } from './parts.ts';
import { nextNonce, sealedStart } from './sealed.ts';
import { frameForSerial } from './serial-framing.ts';
import { isShortStatus, shortened, shortField } from './short-status.ts';
import { historyLength, type KeepaliveHead, type TransportState, type Turn } from './state.ts';

/** Says that this node is alive. The only message that keeps the peer from declaring it dead. */
export function sendKeepalive(turn: Turn): void {
  sendStatus(turn, true);
}

/** A status ahead of schedule. It is sent for the sake of its report, so it needs no short status. */
export function sendChangedStatus(turn: Turn): void {
  sendStatus(turn, false);
}

function sendStatus(turn: Turn, isKeepalive: boolean): void {
  const { state } = turn;
  const head = keepaliveHead(state);
  const bytes = head.bytes + stampBytes(turn) + envelopeBytes(state.authentication, formatFor(state));
  const isWithheld = bytes > wireLimits.datagramBytes && largeMessages(state) === 'withheld';
  const isShortSent =
    (isKeepalive || isWithheld) && needsShortStatus(state, bytes) && sendNumbered(turn, shortened(head.fields));
  // Whatever the node wants to add, a keepalive that does not fit must not be missing.
  const isSent =
    !isWithheld && (sendAgain(turn, head) || sendHead(turn, head) || sendNumbered(turn, keepaliveFields(state, [])));
  if (!isSent && !isShortSent) return;
  state.outbox.isStatusDue = false;
  state.lastKeepaliveUs = turn.nowUs;
  deadtimeWasSaid(turn);
  count(turn, 'keepalives');
  turn.effects.push({ type: 'keepaliveSent', sentUs: turn.nowUs });
}

/** An upper bound of the size of `stamp`, whose fields but `ld` have at most 12 digits. */
const stampBytes = ({ state }: Turn): number => 90 + state.environment.loadAverage.length;

/** It says what the last one said. */
function sendAgain(turn: Turn, head: KeepaliveHead): boolean {
  const { state } = turn;
  const again = formatFor(state) === 'netstring' ? keepaliveAgain(state, head, state.sequence + 1) : undefined;
  if (again === undefined) return false;
  leave(turn, again.message, again.message, again.bytes, state.options.links);
  noteSent(state, again.message);
  return true;
}

function sendHead(turn: Turn, head: KeepaliveHead): boolean {
  const { state } = turn;
  if (!sendNumbered(turn, head.fields, head.encoded)) return false;
  const { fields } = state.history[state.sequence % historyLength]!.message;
  state.keepaliveSaid = { head, environment: state.environment, fields, body: undefined };
  return true;
}

/** When the keepalive is due: sends one and sets the next on the grid, however many were missed. Returns whether it was due. */
export function sendDueKeepalive(turn: Turn): boolean {
  const { state } = turn;
  if (turn.nowUs < state.nextKeepaliveUs) return false;
  const intervalUs = keepaliveIntervalUs(state);
  const missed = Math.floor((turn.nowUs - state.nextKeepaliveUs) / intervalUs);
  state.nextKeepaliveUs += (missed + 1) * intervalUs;
  sendKeepalive(turn);
  return true;
}

/** As long as the peer counts by a shorter deadtime than the configured one, keepalives are as frequent as that needs. */
export function keepaliveIntervalUs({ options, ownDeadtime }: TransportState): number {
  const { keepaliveMs, deadtimeMs } = options.timing;
  const mostMs = ownDeadtime.deadtimeMs < deadtimeMs ? Math.floor(ownDeadtime.deadtimeMs / 3) : keepaliveMs;
  return Math.max(1, Math.min(keepaliveMs, mostMs)) * usPerMs;
}

/** A message of the node. Names of fields that belong to the transport are dropped from it. */
export function sendMessage(turn: Turn, message: Message, dest: NodeName | undefined): void {
  const [first, ...rest] = message.fields;
  const type = first?.name === 't' && typeof first.value === 'string' ? first.value : undefined;
  // A status is what keeps this node alive in the peer's eyes: it comes from `advertise` and the schedule alone.
  if (type === undefined || type === 'status' || isTransportType(type)) {
    notSent(turn, type ?? '', 'not-a-message-of-the-node');
    return;
  }
  const addressed: Field[] = dest === undefined ? [] : [{ name: 'dest', value: dest }];
  const own = [first!, ...addressed, ...withoutStamped(rest), ...pairbeatFields(turn.state), ...destUuid(turn, dest)];
  sendNumbered(turn, [...own, ...senderFields(turn.state)]);
}

/** A message of the transport itself: never numbered, never kept. */
export function sendControl(
  turn: Turn,
  type: string,
  dest: NodeName,
  fields: readonly Field[],
  links: readonly LinkId[] = turn.state.options.links,
): void {
  transmit(turn, controlMessage(turn, type, dest, fields), undefined, links);
}

/** A control message in one datagram of `bytes` bytes, neither compressed nor cut: it tests whether a link carries that size. */
export function sendPadded(
  turn: Turn,
  type: string,
  dest: NodeName,
  fields: readonly Field[],
  link: LinkId,
  bytes: number,
): void {
  let padding = 0;
  let packet: Uint8Array | undefined;
  // Padding also lengthens the decimal lengths around it, so the first guess may be off by a few bytes.
  for (let guess = 0; guess < 4 && packet?.length !== bytes; guess++) {
    padding = Math.max(0, padding + bytes - (packet?.length ?? bytes));
    packet = sealed(turn, controlMessage(turn, type, dest, [...fields, { name: 'pbpad', value: 'x'.repeat(padding) }]));
  }
  if (packet === undefined) return;
  turn.effects.push({ type: 'transmit', link, bytes: packet });
  count(turn, 'transmitted');
}

function controlMessage(turn: Turn, type: string, dest: NodeName, fields: readonly Field[]): Message {
  const own = [
    { name: 't', value: type },
    { name: 'dest', value: dest },
    ...fields,
    ...pairbeatFields(turn.state),
    ...destUuid(turn, dest),
    ...senderFields(turn.state),
  ];
  return { fields: [...own, ...stamp(turn, undefined)] };
}

/** Signs again, because the key may have changed since, and sends on every link (or those given). */
export function transmit(
  turn: Turn,
  plain: Message,
  head?: EncodedHead,
  links: readonly LinkId[] = turn.state.options.links,
): boolean {
  const { state } = turn;
  const message = compressed(turn, plain);
  const packet = sealPacket(
    message,
    state.authentication,
    state.options.hashes,
    formatFor(state),
    nextNonce(state.sealing),
    message === plain ? head : undefined,
  );
  if (!packet.ok) {
    notSent(turn, textOf(plain, 't') ?? '', packet.problem.code);
    return false;
  }
  leave(turn, plain, message, packet.value, links);
  return true;
}

/** `message`: as it was signed, `plain` before it was compressed. */
function leave(turn: Turn, plain: Message, message: Message, packet: Uint8Array, links: readonly LinkId[]): void {
  const { state } = turn;
  const { serialLinks = [] } = state.options;
  const serial = serialLinks.length === 0 ? serialLinks : links.filter((link) => serialLinks.includes(link));
  const outgoing: Outgoing = { plain, message, packet };
  for (const link of links) {
    if (serial.includes(link)) continue;
    const limitBytes = datagramLimit(state, link);
    for (const bytes of datagramsOf(turn, outgoing, limitBytes)) turn.effects.push({ type: 'transmit', link, bytes });
    for (const bytes of smallCopyOf(turn, outgoing, limitBytes)) turn.effects.push({ type: 'transmit', link, bytes });
  }
  if (serial.length > 0) transmitSerially(turn, message, packet, serial);
  if (links === state.options.links) transmitByDetour(turn, plain, packet.length);
  count(turn, 'transmitted');
}

/** A signed message, and its parts once they were cut for some link. */
interface Outgoing {
  readonly plain: Message;
  readonly message: Message;
  readonly packet: Uint8Array;
  cut?: { readonly limitBytes: number; readonly parts: readonly Uint8Array[] };
}

function datagramsOf(turn: Turn, outgoing: Outgoing, limitBytes: number, given?: LargeMessages): readonly Uint8Array[] {
  const { plain, message, packet } = outgoing;
  if (packet.length <= limitBytes) return [packet];
  const large = given ?? largeMessages(turn.state);
  if (large === 'whole') return [packet];
  // The message stays in the history, so a peer that misses it can ask for it.
  if (large === 'withheld') return [];
  if (outgoing.cut?.limitBytes !== limitBytes) {
    const { hashes } = turn.state.options;
    const seal = (part: Message): Uint8Array | undefined => sealed(turn, part, 'netstring');
    outgoing.cut = {
      limitBytes,
      parts: cutIntoParts({ plain, message, wholeBytes: packet.length, limitBytes, hashes, seal }),
    };
  }
  return large === 'both' ? [...outgoing.cut.parts, packet] : outgoing.cut.parts;
}

/**
 * Long names, long MACs or several keys make even a short status too large for the smallest path. The nodes need it to meet, so it
 * is repeated in small parts until they hear each other.
 */
function smallCopyOf(turn: Turn, outgoing: Outgoing, limitBytes: number): readonly Uint8Array[] {
  const { smallDatagramBytes } = wireLimits;
  if (outgoing.packet.length <= smallDatagramBytes || limitBytes <= smallDatagramBytes) return [];
  if (!mayNeedSmallDatagrams(turn.state) || !isShortStatus(outgoing.plain)) return [];
  return datagramsOf(turn, outgoing, smallDatagramBytes, 'parts');
}

/** What every link carries goes to the peer's own addresses too, while no link brings anything back. */
function transmitByDetour(turn: Turn, message: Message, linkBytes: number): void {
  const addresses = detourAddresses(turn.state);
  if (addresses.length === 0) return;
  const plain = forDetour(turn.state, message, linkBytes);
  const packet = sealed(turn, plain);
  if (packet === undefined) return;
  const datagrams = datagramsOf(turn, { plain, message: plain, packet }, smallestLimit(turn.state));
  for (const to of addresses)
    for (const bytes of datagrams) turn.effects.push({ type: 'transmit', link: detourLink, bytes, to });
}

/** One status to one address, as large as allowed: what the node wants to add is left out where it does not fit. */
export function answerKeepalive(turn: Turn, to: string, mostBytes: number, readsParts: boolean): void {
  const { state } = turn;
  const { fields } = state.advertised;
  const large = readsParts && largeMessages(state) !== 'whole' ? 'parts' : 'whole';
  const short = [shortField, ...fields.filter(({ name }) => name === 'pbaddr')];
  for (const own of [keepaliveFields(state, fields), [...keepaliveFields(state, []), ...short]]) {
    const sequence = state.sequence + 1;
    const message = { fields: [...own, ...stamp(turn, sequence)] };
    const plain = { fields: [...message.fields, answerField] };
    const packet = sealed(turn, plain);
    if (packet === undefined || packet.length > mostBytes) continue;
    state.sequence = sequence;
    state.history[sequence % historyLength] = { sequence, message, resentUs: undefined };
    for (const bytes of datagramsOf(turn, { plain, message: plain, packet }, smallestLimit(state), large))
      turn.effects.push({ type: 'transmit', link: detourLink, bytes, to });
    return;
  }
}

function sealed({ state }: Turn, message: Message, format = formatFor(state)): Uint8Array | undefined {
  const { authentication, options, sealing } = state;
  const done = sealPacket(message, authentication, options.hashes, format, nextNonce(sealing));
  return done.ok ? done.value : undefined;
}

/** Only for a peer that can read it: a Pairbeat node says so, a Heartbeat node has the same ha.cf. */
function compressed({ state }: Turn, message: Message): Message {
  const { options, peer } = state;
  const { compression, zlib } = options;
  if (compression === undefined || zlib === undefined || peer?.accepted !== true) return message;
  const reads = !peer.pairbeat || peer.capabilities.split(',').includes(compression.algorithm);
  return reads ? compressMessage(message, compression, zlib) : message;
}

/** What is too long for the classic form goes without: the other links have it. */
function transmitSerially(turn: Turn, message: Message, packet: Uint8Array, links: readonly LinkId[]): void {
  const { authentication, options } = turn.state;
  // A nonce is used once: what is sealed goes out as it is.
  const isSealed = hasMark(packet, 0, sealedStart);
  const said = isSealed ? success(packet) : sealPacket(message, authentication, options.hashes, 'classic');
  if (!said.ok) return;
  for (const link of links) turn.effects.push({ type: 'transmit', link, bytes: frameForSerial(said.value) });
}

/**
 * A real Heartbeat checks a netstring packet with the secret of its own sending key, whatever number the packet bears,
 * but a classic one with the right key (heartbeat.md 2.2). So while it signs with another key than this node, it is
 * spoken to in the classic form, and keys can be exchanged one node at a time.
 *
 * A Pairbeat peer looks at the outer MAC alone, whatever `msgfmt` is: the inner one would be a second for each keepalive.
 */
function formatFor({ peer, authentication, options }: TransportState): PacketFormat {
  if (peer?.accepted === true && peer.pairbeat) return 'netstring';
  const isHeartbeat = peer?.accepted === true;
  if (isHeartbeat && peer.signsWith !== undefined && peer.signsWith !== authentication.sendIndex) return 'classic';
  return options.messageFormat === 'classic' ? 'netstring-with-auth' : 'netstring';
}

function notSent(turn: Turn, messageType: string, reason: string): void {
  count(turn, 'not-sent');
  logLimited(turn, 'message-not-sent', 'error', 'message-not-sent', { messageType, reason });
}

function sendNumbered(turn: Turn, own: readonly Field[], head?: EncodedHead): boolean {
  const { state } = turn;
  const sequence = state.sequence + 1;
  const message = { fields: [...own, ...stamp(turn, sequence)] };
  if (!transmit(turn, message, head)) return false;
  noteSent(state, message);
  return true;
}

/** It has left under the next number. */
function noteSent(state: TransportState, message: Message): void {
  const sequence = ++state.sequence;
  state.history[sequence % historyLength] = { sequence, message, resentUs: undefined };
}

function stamp(turn: Turn, sequence: number | undefined): Field[] {
  const { options, environment, generation } = turn.state;
  const nodes = (options.peer === undefined ? 1 : 2) + (options.pingNodes ?? 0);
  const fields: Field[] = [];
  if (sequence !== undefined) fields.push({ name: 'seq', value: sequence.toString(16) });
  fields.push(
    { name: 'hg', value: generation.toString(16) },
    { name: 'ts', value: Math.max(1, environment.wallSeconds).toString(16) },
  );
  if (sequence !== undefined) fields.push({ name: 'ld', value: environment.loadAverage });
  fields.push({ name: 'ttl', value: String(nodes + options.hopfudge) });
  return fields;
}

function destUuid(turn: Turn, dest: NodeName | undefined): Field[] {
  const { peer } = turn.state;
  const known = dest !== undefined && peer?.name === dest && peer.accepted ? peer.uuid : undefined;
  return known === undefined ? [] : [{ name: 'destuuid', value: bytesFromHex(known) }];
}
