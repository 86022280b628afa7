/**
 * The send path of the transport, for keepalives, the node machine's messages and control messages. It adds the sender,
 * sequence number, generation and time, signs or encrypts the message, keeps it for retransmission, and emits
 * `transmit` effects for every link. Large messages are split into parts. docs/internals/wire-protocol.md has the order
 * of the fields.
 *
 * Terms:
 * - A generation is the increasing number of one run of a daemon.
 * - The detour is a route to the peer's other addresses, used when the heartbeat links fail.
 * - The node machine decides on membership and resources.
 * - A status is a keepalive; it carries the report of the resource states, unless it is a short status.
 */

import { success } from '../base/result.ts';
import type { LinkId, NodeName } from '../base/types.ts';
import { usPerMs } from '../base/types.ts';
import { count, logLimited } from './accounts.ts';
import { encryptedStart, nextNonce } from './auth/encryption.ts';
import { encodePacket, envelopeBytes, type PacketFormat } from './auth/packet.ts';
import { bytesFromHex, hasTextAt } from './codec/bytes.ts';
import { compressMessage } from './codec/compression.ts';
import { wireLimits } from './codec/limits.ts';
import { type Field, type Message, textOf } from './codec/message.ts';
import type { EncodedHead } from './codec/netstring.ts';
import { isTransportType } from './codec/packet-header.ts';
import { isShortStatus, shortened, shortField } from './codec/short-status.ts';
import { detourLink } from './detour-state.ts';
import { frameForSerial } from './links/serial-framing.ts';
import { answerField, detourAddresses, forDetour } from './liveness/detour.ts';
import {
  keepaliveFields,
  keepaliveHead,
  pairbeatFields,
  senderFields,
  withoutStamped,
} from './liveness/keepalive-head.ts';
import { noteDeadtimeSent } from './liveness/own-deadtime.ts';
import { renumberKeepalive } from './liveness/renumber-keepalive.ts';
import {
  datagramLimit,
  type LargeMessages,
  largeMessages,
  mayNeedSmallDatagrams,
  needsShortStatus,
  smallestLimit,
} from './reliability/datagram-size.ts';
import { splitIntoParts } from './reliability/parts.ts';
import { historyLength, type KeepaliveHead, type StepContext, type TransportState } from './state.ts';

/** Sends a status, the only message that keeps the peer from declaring this node dead. */
export function sendKeepalive(context: StepContext): void {
  sendStatus(context, true);
}

/** Sends a status ahead of schedule. Its purpose is the changed report, so no short status precedes it. */
export function sendChangedStatus(context: StepContext): void {
  sendStatus(context, false);
}

function sendStatus(context: StepContext, isKeepalive: boolean): void {
  const { state } = context;
  // The head is the cached, rarely changing part of a keepalive: everything but the fields of `stamp`.
  const head = keepaliveHead(state);
  const bytes = head.bytes + stampBytes(context) + envelopeBytes(state.authentication, formatFor(state));
  // Until the peer is heard, it is unknown whether it reads parts. A large status then waits, and only the short one is
  // sent.
  const isWithheld = bytes > wireLimits.datagramBytes && largeMessages(state) === 'withheld';
  // A short status fits into one datagram. It goes first if the full one must be split or may be too large for the
  // path, so that the loss of a part does not make this node look dead.
  const isShortSent =
    (isKeepalive || isWithheld) && needsShortStatus(state, bytes) && sendNumbered(context, shortened(head.fields));
  // If the node machine's fields make the keepalive too large, it is sent without them.
  const isSent =
    !isWithheld &&
    (sendRenumbered(context, head) || sendHead(context, head) || sendNumbered(context, keepaliveFields(state, [])));
  if (!isSent && !isShortSent) return;
  state.outbox.isStatusDue = false;
  state.lastKeepaliveUs = context.nowUs;
  // If this is the first status with a longer deadtime, its sequence number is kept to await the peer's
  // acknowledgement.
  noteDeadtimeSent(context);
  count(context, 'keepalives');
  context.effects.push({ type: 'keepaliveSent', sentUs: context.nowUs });
}

/** Returns an upper bound of the size of `stamp`, whose fields other than `ld` have at most 12 digits. */
const stampBytes = ({ state }: StepContext): number => 90 + state.environment.loadAverage.length;

/** Sends the previous keepalive with a new sequence number. Returns false if more than that has changed. */
function sendRenumbered(context: StepContext, head: KeepaliveHead): boolean {
  const { state } = context;
  const again = formatFor(state) === 'netstring' ? renumberKeepalive(state, head, state.sequence + 1) : undefined;
  if (again === undefined) return false;
  emitPacket(context, again.message, again.message, again.bytes, state.options.links);
  noteSent(state, again.message);
  return true;
}

/** Encodes and sends a keepalive in full, and keeps it for `sendRenumbered`. */
function sendHead(context: StepContext, head: KeepaliveHead): boolean {
  const { state } = context;
  if (!sendNumbered(context, head.fields, head.encoded)) return false;
  const { fields } = state.history[state.sequence % historyLength]!.message;
  state.lastKeepalive = { head, environment: state.environment, fields, body: undefined };
  return true;
}

/**
 * Sends the keepalive if it is due, and schedules the next on the same grid, skipping missed ones. Returns whether it
 * was due.
 */
export function sendDueKeepalive(context: StepContext): boolean {
  const { state } = context;
  if (context.nowUs < state.nextKeepaliveUs) return false;
  const intervalUs = keepaliveIntervalUs(state);
  const missed = Math.floor((context.nowUs - state.nextKeepaliveUs) / intervalUs);
  state.nextKeepaliveUs += (missed + 1) * intervalUs;
  sendKeepalive(context);
  return true;
}

/**
 * Returns the keepalive interval. It is shortened while the peer still uses a shorter deadtime than the configured one.
 */
export function keepaliveIntervalUs({ options, ownDeadtime }: TransportState): number {
  const { keepaliveMs, deadtimeMs } = options.timing;
  // At least three keepalives must fit into the deadtime that the peer applies (`ownDeadtime`).
  const mostMs = ownDeadtime.deadtimeMs < deadtimeMs ? Math.floor(ownDeadtime.deadtimeMs / 3) : keepaliveMs;
  return Math.max(1, Math.min(keepaliveMs, mostMs)) * usPerMs;
}

/** Sends a message of the node machine, without any fields that are reserved for the transport. */
export function sendMessage(context: StepContext, message: Message, dest: NodeName | undefined): void {
  const [first, ...rest] = message.fields;
  const type = first?.name === 't' && typeof first.value === 'string' ? first.value : undefined;
  // A status proves that this node is alive, so only `advertise` and the schedule may send one.
  if (type === undefined || type === 'status' || isTransportType(type)) {
    notSent(context, type ?? '', 'not-a-message-of-the-node');
    return;
  }
  const addressed: Field[] = dest === undefined ? [] : [{ name: 'dest', value: dest }];
  // `withoutStamped` removes the reserved fields. `pairbeatFields` adds the capabilities and the incarnations of both
  // nodes, which Heartbeat ignores.
  const fieldsToSend = [
    first!,
    ...addressed,
    ...withoutStamped(rest),
    ...pairbeatFields(context.state),
    ...destUuid(context, dest),
  ];
  sendNumbered(context, [...fieldsToSend, ...senderFields(context.state)]);
}

/** Sends a control message, which is neither numbered nor kept for retransmission. */
export function sendControl(
  context: StepContext,
  type: string,
  dest: NodeName,
  fields: readonly Field[],
  links: readonly LinkId[] = context.state.options.links,
): void {
  transmit(context, controlMessage(context, type, dest, fields), undefined, links);
}

/**
 * Sends a control message padded to `bytes`, neither compressed nor split, to test whether a link carries that size.
 */
export function sendPadded(
  context: StepContext,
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
    packet = tryEncode(
      context,
      controlMessage(context, type, dest, [...fields, { name: 'pbpad', value: 'x'.repeat(padding) }]),
    );
  }
  if (packet === undefined) return;
  context.effects.push({ type: 'transmit', link, bytes: packet });
  count(context, 'transmitted');
}

function controlMessage(context: StepContext, type: string, dest: NodeName, fields: readonly Field[]): Message {
  const fieldsToSend = [
    { name: 't', value: type },
    { name: 'dest', value: dest },
    ...fields,
    ...pairbeatFields(context.state),
    ...destUuid(context, dest),
    ...senderFields(context.state),
  ];
  return { fields: [...fieldsToSend, ...stamp(context, undefined)] };
}

/**
 * Signs the message and sends it on the links. A retransmission is signed again, because the key may have changed.
 * `head` is the cached encoding of a keepalive's leading fields. Returns false if the message cannot be encoded.
 */
export function transmit(
  context: StepContext,
  plain: Message,
  head?: EncodedHead,
  links: readonly LinkId[] = context.state.options.links,
): boolean {
  const { state } = context;
  const message = compressed(context, plain);
  const packet = encodePacket(
    message,
    state.authentication,
    state.options.hashes,
    formatFor(state),
    nextNonce(state.nonces),
    message === plain ? head : undefined,
  );
  if (!packet.ok) {
    notSent(context, textOf(plain, 't') ?? '', packet.problem.code);
    return false;
  }
  emitPacket(context, plain, message, packet.value, links);
  return true;
}

/** Emits the datagrams of a packet. `message` is the signed form, and `plain` the form before compression. */
function emitPacket(
  context: StepContext,
  plain: Message,
  message: Message,
  packet: Uint8Array,
  links: readonly LinkId[],
): void {
  const { state } = context;
  const { serialLinks = [] } = state.options;
  const serial = serialLinks.length === 0 ? serialLinks : links.filter((link) => serialLinks.includes(link));
  const outgoing: Outgoing = { plain, message, packet };
  for (const link of links) {
    if (serial.includes(link)) continue;
    const limitBytes = datagramLimit(state, link);
    for (const bytes of datagramsOf(context, outgoing, limitBytes))
      context.effects.push({ type: 'transmit', link, bytes });
    for (const bytes of smallCopyOf(context, outgoing, limitBytes))
      context.effects.push({ type: 'transmit', link, bytes });
  }
  if (serial.length > 0) transmitSerially(context, message, packet, serial);
  // A packet for selected links, such as a probe, does not take the detour.
  if (links === state.options.links) transmitByDetour(context, plain, packet.length);
  count(context, 'transmitted');
}

/** A signed message, with its parts cached once they have been computed for a link. */
interface Outgoing {
  readonly plain: Message;
  readonly message: Message;
  readonly packet: Uint8Array;
  cut?: { readonly limitBytes: number; readonly parts: readonly Uint8Array[] };
}

/**
 * Returns the datagrams for a packet. One above the limit is split (`parts`), left to IP fragmentation (`whole`), not
 * sent until the peer has been heard (`withheld`), or sent both ways. `given` overrides that choice.
 */
function datagramsOf(
  context: StepContext,
  outgoing: Outgoing,
  limitBytes: number,
  given?: LargeMessages,
): readonly Uint8Array[] {
  const { plain, message, packet } = outgoing;
  if (packet.length <= limitBytes) return [packet];
  const large = given ?? largeMessages(context.state);
  if (large === 'whole') return [packet];
  // The message stays in the history, so a peer that misses it can ask for it.
  if (large === 'withheld') return [];
  if (outgoing.cut?.limitBytes !== limitBytes) {
    const { hashes } = context.state.options;
    const encodePart = (part: Message): Uint8Array | undefined => tryEncode(context, part, 'netstring');
    outgoing.cut = {
      limitBytes,
      parts: splitIntoParts({ plain, message, wholeBytes: packet.length, limitBytes, hashes, encode: encodePart }),
    };
  }
  // `both`: it is still unknown whether the peer reads parts.
  return large === 'both' ? [...outgoing.cut.parts, packet] : outgoing.cut.parts;
}

/**
 * Long names, long MACs or several keys can make even a short status too large for the smallest MTU. First contact
 * depends on it, so it is also sent in small parts until the nodes hear each other.
 */
function smallCopyOf(context: StepContext, outgoing: Outgoing, limitBytes: number): readonly Uint8Array[] {
  const { smallDatagramBytes } = wireLimits;
  if (outgoing.packet.length <= smallDatagramBytes || limitBytes <= smallDatagramBytes) return [];
  if (!mayNeedSmallDatagrams(context.state) || !isShortStatus(outgoing.plain)) return [];
  return datagramsOf(context, outgoing, smallDatagramBytes, 'parts');
}

/** Also sends the message to the peer's own addresses while the detour is active. */
function transmitByDetour(context: StepContext, message: Message, linkBytes: number): void {
  const addresses = detourAddresses(context.state);
  if (addresses.length === 0) return;
  // A status on the detour asks for a reply, which may not be larger than the request. `forDetour` pads it for that.
  const plain = forDetour(context.state, message, linkBytes);
  const packet = tryEncode(context, plain);
  if (packet === undefined) return;
  const datagrams = datagramsOf(context, { plain, message: plain, packet }, smallestLimit(context.state));
  for (const to of addresses)
    for (const bytes of datagrams) context.effects.push({ type: 'transmit', link: detourLink, bytes, to });
}

/**
 * Replies to a detour request with a status of at most `maxBytes`. That is the size of the request, so a forged source
 * address cannot amplify traffic. If the full status is too large, a short one is sent.
 */
export function answerKeepalive(context: StepContext, to: string, maxBytes: number, readsParts: boolean): void {
  const { state } = context;
  const { fields } = state.advertised;
  const large = readsParts && largeMessages(state) !== 'whole' ? 'parts' : 'whole';
  // `pbaddr` lists this node's addresses, which the peer needs for the detour.
  const short = [shortField, ...fields.filter(({ name }) => name === 'pbaddr')];
  for (const fieldsToSend of [keepaliveFields(state, fields), [...keepaliveFields(state, []), ...short]]) {
    const sequence = state.sequence + 1;
    const message = { fields: [...fieldsToSend, ...stamp(context, sequence)] };
    // `answerField` marks the status as a reply, so that the peer does not answer it in turn.
    const plain = { fields: [...message.fields, answerField] };
    const packet = tryEncode(context, plain);
    if (packet === undefined || packet.length > maxBytes) continue;
    state.sequence = sequence;
    state.history[sequence % historyLength] = { sequence, message, resentUs: undefined };
    for (const bytes of datagramsOf(context, { plain, message: plain, packet }, smallestLimit(state), large))
      context.effects.push({ type: 'transmit', link: detourLink, bytes, to });
    return;
  }
}

/** Sends a status to one address if it fits into `maxBytes`. It repeats the last sequence number, so the peer misses none. */
export function sendStatusTo(context: StepContext, to: string, maxBytes: number, fields: readonly Field[]): void {
  const { state } = context;
  const all = [{ name: 't', value: 'status' }, ...fields, ...senderFields(state), ...stamp(context, state.sequence)];
  const bytes = tryEncode(context, { fields: all }, 'netstring');
  if (bytes !== undefined && bytes.length <= maxBytes)
    context.effects.push({ type: 'transmit', link: detourLink, bytes, to });
}

function tryEncode({ state }: StepContext, message: Message, format = formatFor(state)): Uint8Array | undefined {
  const { authentication, options, nonces } = state;
  const done = encodePacket(message, authentication, options.hashes, format, nextNonce(nonces));
  return done.ok ? done.value : undefined;
}

/**
 * Compresses only for a peer that can read it. A Pairbeat peer lists its algorithms, and a Heartbeat peer has the same
 * ha.cf.
 */
function compressed({ state }: StepContext, message: Message): Message {
  const { options, peer } = state;
  const { compression, zlib } = options;
  if (compression === undefined || zlib === undefined || peer?.accepted !== true) return message;
  const reads = !peer.pairbeat || peer.capabilities.split(',').includes(compression.algorithm);
  return reads ? compressMessage(message, compression, zlib) : message;
}

/** Sends on serial links. A message that is too long for the classic format is left to the other links. */
function transmitSerially(context: StepContext, message: Message, packet: Uint8Array, links: readonly LinkId[]): void {
  const { authentication, options } = context.state;
  // An encrypted packet is sent as it is, because its nonce may be used only once.
  const isEncrypted = hasTextAt(packet, 0, encryptedStart);
  const serialPacket = isEncrypted ? success(packet) : encodePacket(message, authentication, options.hashes, 'classic');
  if (!serialPacket.ok) return;
  for (const link of links) context.effects.push({ type: 'transmit', link, bytes: frameForSerial(serialPacket.value) });
}

/**
 * Chooses the packet format. Heartbeat 3 verifies a netstring packet with its own sending key, whatever index the
 * packet has, but a classic packet with the right key. So it gets the classic format while its key differs from ours,
 * which allows rotating keys one node at a time.  A Pairbeat peer checks only the outer MAC, whatever `msgfmt` is, so
 * the inner one is saved. The inner MAC is the `auth` field of `netstring-with-auth`.
 */
function formatFor({ peer, authentication, options }: TransportState): PacketFormat {
  if (peer?.accepted === true && peer.pairbeat) return 'netstring';
  const isHeartbeat = peer?.accepted === true;
  if (isHeartbeat && peer.signsWith !== undefined && peer.signsWith !== authentication.sendIndex) return 'classic';
  return options.messageFormat === 'classic' ? 'netstring-with-auth' : 'netstring';
}

function notSent(context: StepContext, messageType: string, reason: string): void {
  count(context, 'not-sent');
  logLimited(context, 'message-not-sent', 'error', 'message-not-sent', { messageType, reason });
}

function sendNumbered(context: StepContext, fieldsToSend: readonly Field[], head?: EncodedHead): boolean {
  const { state } = context;
  const sequence = state.sequence + 1;
  const message = { fields: [...fieldsToSend, ...stamp(context, sequence)] };
  if (!transmit(context, message, head)) return false;
  noteSent(state, message);
  return true;
}

/** Assigns the next sequence number to a sent message, and keeps it for retransmission. */
function noteSent(state: TransportState, message: Message): void {
  const sequence = ++state.sequence;
  state.history[sequence % historyLength] = { sequence, message, resentUs: undefined };
}

/** Returns Heartbeat's closing fields: sequence number, generation (`hg`), time, load average and hop limit. */
function stamp(context: StepContext, sequence: number | undefined): Field[] {
  const { options, environment, generation } = context.state;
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

function destUuid(context: StepContext, dest: NodeName | undefined): Field[] {
  const { peer } = context.state;
  const known = dest !== undefined && peer?.name === dest && peer.accepted ? peer.uuid : undefined;
  return known === undefined ? [] : [{ name: 'destuuid', value: bytesFromHex(known) }];
}
