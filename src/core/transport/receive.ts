/**
 * The way of a datagram: admitted, verified, read, sender known, meant for us, of the incarnation that is believed,
 * not acted on before. Whatever fails on the way is counted and has no other effect.
 */
import { type LinkId, usPerMs, usPerSecond } from '../base/types.ts';
import { count, logLimited, refuse } from './accounts.ts';
import type { CounterName } from './accounts-state.ts';
import { chargeUseless, isAdmitted, trustSource } from './admission.ts';
import { hexOf, parseHexNumber } from './bytes.ts';
import { claimOf, rememberSeal } from './claims.ts';
import { expandMessage } from './compression.ts';
import { isRefusedDetour, noteAddresses, tellDetour } from './detour.ts';
import { answerQuestion } from './detour-questions.ts';
import { detourLink } from './detour-state.ts';
import { isFresh, isMeantForUs } from './freshness.ts';
import { isCurrentIncarnation, lowerRefused, noteIfOld } from './generation.ts';
import { guardianWordType, isOver, noteIncarnation, takeGuardianWord } from './guardian-word.ts';
import { identifySender } from './identity.ts';
import { noteLinkHeard } from './link-state.ts';
import { noteHeardInTest } from './link-test.ts';
import { keyOf } from './mac.ts';
import { bytesOf, type Message, textOf } from './message.ts';
import { type OpenedPacket, openPacket } from './packet.ts';
import { headerAgain, isTransportType, readHeader, type VerifiedPacket } from './packet-header.ts';
import { namesParts, partType } from './parts.ts';
import { noteCompleteStatus, receiveSizeMessage, sizeType } from './path-probe.ts';
import { cannotReadUs, noteKeysOf } from './peer-keys.ts';
import { receiveControl } from './receive-control.ts';
import { isExpectedPart, receivePart } from './receive-part.ts';
import { readRefusal } from './refused-life.ts';
import { acknowledge, firstRequestUs } from './retransmission.ts';
import { sendKeepalive } from './send.ts';
import { takeSequence } from './sequence-window.ts';
import { isShortStatus } from './short-status.ts';
import type { PeerState, Turn } from './state.ts';

export function receiveDatagram(turn: Turn, link: LinkId, bytes: Uint8Array, source: string): void {
  const { state } = turn;
  const { admission } = state.accounts;
  count(turn, 'received');
  if (!isAdmitted(admission, source, bytes, turn.nowUs, () => claimOf(state, link, bytes))) {
    refuse(turn, 'rate-limited', link, source);
    return;
  }
  // S15: up to here and on failure only `accounts` changes.
  const opened = openPacket(bytes, state.authentication, state.options.hashes, state.accounts.lastStatus);
  if (!opened.ok) {
    chargeUseless(admission, source, bytes, turn.nowUs);
    refuse(turn, opened.problem.code as CounterName, link, source);
    return;
  }
  if (!takeOpened(turn, link, opened.value, { source, bytes: bytes.length }))
    return chargeUseless(admission, source, bytes, turn.nowUs);
  trustSource(admission, source, turn.nowUs);
  const heard = state.peer?.links.get(link);
  if (heard !== undefined) rememberSeal(heard, bytes);
}

interface Datagram {
  readonly source: string;
  readonly bytes: number;
  /** It was put together from parts, and so must not be a part itself. */
  readonly isReassembled?: true;
}

/** Returns whether it said something new. */
function takeOpened(
  turn: Turn,
  link: LinkId,
  opened: OpenedPacket,
  { source, bytes, isReassembled }: Datagram,
): boolean {
  const packet = readPacket(turn, link, opened, bytes);
  if (packet === undefined || (isReassembled && packet.type === partType)) {
    refuse(turn, 'malformed', link, source);
    return false;
  }
  const peer = identifySender(turn, packet);
  if (peer === undefined || isRefusedDetour(turn, packet)) return false;
  if (packet.type === partType) {
    const outcome = receivePart(turn, peer, packet);
    if (outcome.kind !== 'complete') return outcome.kind === 'stored' && isExpectedPart(turn, peer, packet);
    const whole: OpenedPacket = { message: outcome.message, keyIndex: opened.keyIndex, format: opened.format };
    return takeOpened(turn, link, whole, { source, bytes: outcome.bytes, isReassembled: true });
  }
  if (packet.type === guardianWordType) return takeGuardianWord(turn, peer, packet);
  const isForUs = isMeantForUs(turn, peer, packet);
  if (!isForUs) noteIfOld(turn, peer, packet);
  const isBelieved = isForUs && isCurrentIncarnation(turn, peer, packet) && !isOver(turn, peer, packet);
  const isNews = isBelieved && receivePacket(turn, peer, packet);
  // The first time at once: the peer may be about to take over.
  if (readRefusal(turn, peer, packet)) sendKeepalive(turn);
  answerQuestion(turn, packet, source, bytes);
  return isNews;
}

/** What every packet must say, and what the last status said of it need not be read again. */
function readPacket(turn: Turn, link: LinkId, opened: OpenedPacket, bytes: number): VerifiedPacket | undefined {
  const { lastStatus } = turn.state.accounts;
  const again = opened.again === undefined ? undefined : headerAgain(link, opened.again, opened, bytes);
  const message = again === undefined ? expanded(turn, opened.message) : opened.message;
  if (message === undefined) return undefined;
  const packet = again ?? readHeader(link, { ...opened, message }, bytes);
  if (lastStatus.opened === opened && message === opened.message) lastStatus.header = packet;
  return packet;
}

function expanded({ state }: Turn, message: Message): Message | undefined {
  const { zlib } = state.options;
  return zlib === undefined ? message : expandMessage(message, zlib);
}

/** A packet of the incarnation that is believed. Returns whether it was news from its link, or for this node. */
export function receivePacket(turn: Turn, peer: PeerState, packet: VerifiedPacket): boolean {
  if (!isFresh(turn, peer, packet)) return false;
  if (isTransportType(packet.type)) {
    if (!isAddressedToUs(turn, packet)) return false;
    if (packet.type === sizeType) receiveSizeMessage(turn, peer, packet);
    else if (peer.heard === 'up') receiveControl(turn, peer, packet);
    return false;
  }
  if (peer.heard !== 'up' && !becomeHeard(turn, peer, packet)) return false;
  const newsOnLink = noteLinkHeard(turn, peer, packet);
  if (newsOnLink) noteHeardInTest(turn.state, packet.link);
  if (newsOnLink && packet.type === 'status' && !isShortStatus(packet.message)) noteCompleteStatus(turn, packet.link);
  tellDetour(turn, peer);
  // S16
  const verdict = takeSequence(peer.window, packet.sequence, () => firstRequestUs(turn, peer));
  if (verdict === 'duplicate') {
    // Each link brings a copy of what was repeated, and so does each address of the peer.
    if (newsOnLink || packet.link === detourLink || peer.window.filled.has(packet.sequence)) count(turn, 'duplicate');
    else refuse(turn, 'replay', packet.link);
    return newsOnLink;
  }
  if (verdict === 'lost-track') {
    count(turn, 'lost-track');
    logLimited(turn, 'lost-track', 'warning', 'messages-lost', { node: peer.name });
  }
  count(turn, 'accepted');
  acknowledge(turn, peer, packet.sequence);
  if (packet.type === 'status' && !takeStatus(turn, peer, packet)) return true;
  if (isAddressedToUs(turn, packet)) deliver(turn, peer, packet);
  return true;
}

function deliver(turn: Turn, peer: PeerState, { message, generation }: VerifiedPacket): void {
  const { nowUs, state } = turn;
  const { linkViewVersion } = state;
  turn.effects.push({
    type: 'toNode',
    event: { type: 'message', nowUs, from: peer.name, generation, message, linkViewVersion },
  });
}

/** Messages for somebody else arrive here too; `destuuid` outranks `dest`. */
function isAddressedToUs(turn: Turn, { message }: VerifiedPacket): boolean {
  const { options } = turn.state;
  const uuid = bytesOf(message, 'destuuid');
  if (uuid?.some((byte) => byte !== 0)) return hexOf(uuid) === options.localUuid;
  const dest = textOf(message, 'dest');
  return dest === undefined || dest.toLowerCase() === options.localNode;
}

/**
 * A peer that was not heard becomes heard by a status that is news, and by nothing else. Messages that came just
 * before that status were refused; they are asked for again. Older ones are not: what was said during a silence of
 * unknown length is better not acted on.
 */
function becomeHeard(turn: Turn, peer: PeerState, packet: VerifiedPacket): boolean {
  if (packet.sequence <= peer.window.last) {
    refuse(turn, 'replay', packet.link);
    return false;
  }
  if (packet.type !== 'status') {
    count(turn, 'unheard');
    peer.refused = lowerRefused(recent(turn, peer.refused), packet, turn);
    return false;
  }
  const returning = peer.heard === 'silent';
  const first = Math.min(recent(turn, peer.refused)?.sequence ?? packet.sequence, packet.sequence);
  peer.window.last = Math.max(peer.window.last, first - 1);
  peer.window.missing.clear();
  peer.refused = undefined;
  peer.heard = 'up';
  peer.metUs = turn.nowUs;
  peer.accepted = true;
  peer.confirmationRequired = false;
  peer.pairbeat = packet.forPairbeat !== undefined;
  peer.life = packet.forPairbeat?.life;
  peer.readsParts = namesParts(textOf(packet.message, 'pbcaps'));
  // The answer goes out below already in the form that the peer can check.
  peer.signsWith = packet.keyIndex;
  turn.state.accounts.deafPeer = { ...turn.state.accounts.deafPeer, atUs: undefined };
  peer.lastStatusUs = turn.nowUs;
  turn.state.linkViewVersion++;
  announcePeer(turn, peer, returning);
  return true;
}

/** The peer is told first that it is heard, so that what the node says next is not refused over there. */
function announcePeer(turn: Turn, peer: PeerState, returning: boolean): void {
  const { nowUs, state } = turn;
  sendKeepalive(turn);
  const { generation, name: node } = peer;
  const uuid = peer.uuid!;
  const { linkViewVersion } = state;
  turn.effects.push({
    type: 'toNode',
    event: { type: 'peerHeard', nowUs, node, uuid, generation, returning, linkViewVersion },
  });
}

function recent<Refused extends { readonly atUs: number }>(
  turn: Turn,
  refused: Refused | undefined,
): Refused | undefined {
  return refused !== undefined && turn.nowUs - refused.atUs <= 2 * usPerSecond ? refused : undefined;
}

const longestDeadtimeMs = 24 * 60 * 60 * 1000;

/** Only a status that is newer than the last one refreshes the peer's life. Returns whether the node is to read it. */
function takeStatus(turn: Turn, peer: PeerState, packet: VerifiedPacket): boolean {
  if (packet.sequence <= peer.lastStatusSequence) {
    count(turn, 'superseded');
    return false;
  }
  noteInterval(turn, peer);
  peer.lastStatusSequence = packet.sequence;
  peer.lastStatusUs = turn.nowUs;
  peer.status = textOf(packet.message, 'st') ?? 'unknown';
  const deadtimeMs = parseHexNumber(textOf(packet.message, 'dt'));
  if (deadtimeMs !== undefined && deadtimeMs > 0) peer.deadtimeMs = Math.min(deadtimeMs, longestDeadtimeMs);
  if (packet.forPairbeat !== undefined) peer.pairbeat = true;
  noteKeysOf(peer, packet);
  noteAddresses(peer, packet);
  if (cannotReadUs(turn.state)) {
    const { method } = keyOf(turn.state.authentication, turn.state.authentication.sendIndex)!;
    logLimited(turn, 'peer-cannot-read-us', 'error', 'peer-cannot-read-us', { node: peer.name, method });
  }
  peer.capabilities = textOf(packet.message, 'pbcaps') ?? '';
  peer.hearsUs = textOf(packet.message, 'pbsees') === 'up';
  noteIncarnation(peer, packet);
  // A short status reaches the node only to tell it that the last report is older than a deadtime.
  if (isShortStatus(packet.message)) return turn.nowUs - peer.completeStatusUs >= peer.deadtimeMs * usPerMs;
  peer.completeStatusUs = turn.nowUs;
  return true;
}

function noteInterval(turn: Turn, peer: PeerState): void {
  const { nowUs, state } = turn;
  const intervalUs = nowUs - peer.lastStatusUs;
  if (intervalUs <= state.options.timing.warntimeMs * usPerMs) return;
  const intervalMs = Math.round(intervalUs / usPerMs);
  count(turn, 'late');
  logLimited(turn, 'late-heartbeat', 'warning', 'late-heartbeat', { node: peer.name, intervalMs });
  turn.effects.push({ type: 'toNode', event: { type: 'lateHeartbeat', nowUs, node: peer.name, intervalMs } });
}
