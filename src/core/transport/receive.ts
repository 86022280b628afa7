/**
 * The receive path of the transport, which machine.ts calls for each datagram. The checks run in this order: flood
 * limit, MAC, header, sender, our incarnation, the sender's incarnation, and sequence number. A packet that passes all
 * of them goes to the node machine as a `message` event. One that fails is counted and is not delivered.
 *
 * Terms:
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - The detour is a route to the peer's other addresses, used when the heartbeat links fail.
 * - The node machine decides on membership and resources.
 * - A status is a keepalive, and a short status is one without the report of the resource states.
 * - A part is one datagram of a message that was split.
 */
import { type LinkId, usPerMs, usPerSecond } from '../base/types.ts';
import { count, logLimited, refuse } from './accounts.ts';
import type { CounterName } from './accounts-state.ts';
import { chargeUseless, isAdmitted, trustSource } from './auth/admission.ts';
import { identifySender } from './auth/identity.ts';
import { keyOf } from './auth/mac.ts';
import { type OpenedPacket, openPacket } from './auth/packet.ts';
import { cannotReadUs, noteKeysOf } from './auth/peer-keys.ts';
import { claimedAgeOf, rememberNonce } from './auth/unverified-header.ts';
import { hexOf, parseHexNumber } from './codec/bytes.ts';
import { expandMessage } from './codec/compression.ts';
import { bytesOf, type Message, textOf } from './codec/message.ts';
import { isTransportType, readHeader, reuseHeader, type VerifiedPacket } from './codec/packet-header.ts';
import { isShortStatus } from './codec/short-status.ts';
import { detourLink } from './detour-state.ts';
import { noteHeardInTest } from './links/link-test.ts';
import { isRefusedDetour, noteAddresses, reportDetour, withoutDetourFields } from './liveness/detour.ts';
import { answerDetourRequest } from './liveness/detour-requests.ts';
import { isForThisIncarnation, isFresh } from './liveness/freshness.ts';
import { isCurrentIncarnation, lowerRefused, noteIfStale } from './liveness/generation.ts';
import {
  guardianReportType,
  isEndedByGuardian,
  noteIncarnation,
  receiveGuardianReport,
} from './liveness/guardian-report.ts';
import { noteLinkHeard } from './liveness/link-state.ts';
import { readRefusal } from './liveness/stale-incarnation.ts';
import { receiveControl } from './receive-control.ts';
import { partType, supportsParts } from './reliability/parts.ts';
import { noteCompleteStatus, receiveSizeMessage, sizeType } from './reliability/path-probe.ts';
import { isExpectedPart, receivePart } from './reliability/receive-part.ts';
import { acknowledge, firstRequestUs } from './reliability/retransmission.ts';
import { takeSequence } from './reliability/sequence-window.ts';
import { refuseReplacedHost } from './replaced-host.ts';
import { sendKeepalive } from './send.ts';
import type { StepContext, TransportPeer } from './state.ts';

export function receiveDatagram(context: StepContext, link: LinkId, bytes: Uint8Array, source: string): void {
  const { state } = context;
  const { admission } = state.accounts;
  count(context, 'received');
  // Each source address has a budget for invalid and duplicate packets, which `chargeUseless` draws on. Beyond it, the
  // MAC is computed mainly for packets whose unverified header claims to be new (`claimedAgeOf`).
  if (!isAdmitted(admission, source, bytes, context.nowUs, () => claimedAgeOf(state, link, bytes))) {
    refuse(context, 'rate-limited', link, source);
    return;
  }
  // S15 (authenticate first): up to here, and on failure, only `accounts` changes.
  const opened = openPacket(bytes, state.authentication, state.options.hashes, state.accounts.lastStatus);
  if (!opened.ok) {
    chargeUseless(admission, source, bytes, context.nowUs);
    refuse(context, opened.problem.code as CounterName, link, source);
    return;
  }
  if (!receiveOpened(context, link, opened.value, { source, bytes: bytes.length }))
    return chargeUseless(admission, source, bytes, context.nowUs);
  // A source that has sent a new, valid packet no longer depends on the budget that all unknown sources share.
  trustSource(admission, source, context.nowUs);
  const peerLink = state.peer?.links.get(link);
  // An encrypted header is unreadable, so `claimedAgeOf` compares the counter in the next nonce with this one.
  if (peerLink !== undefined) rememberNonce(peerLink, bytes);
}

interface Datagram {
  readonly source: string;
  readonly bytes: number;
  /** The message was reassembled from parts, so it must not be a part itself. */
  readonly isReassembled?: true;
}

/** Processes an authenticated message. Returns whether it was new. */
function receiveOpened(
  context: StepContext,
  link: LinkId,
  opened: OpenedPacket,
  { source, bytes, isReassembled }: Datagram,
): boolean {
  const packet = readPacket(context, link, opened, bytes);
  if (packet === undefined || (isReassembled && packet.type === partType)) {
    refuse(context, 'malformed', link, source);
    return false;
  }
  const peer = identifySender(context, packet);
  // Packets are ignored if they are not from the peer, or if they took the detour although it is turned off here.
  if (peer === undefined || isRefusedDetour(context, packet)) return false;
  if (refuseReplacedHost(context, packet, source)) return false;
  if (packet.type === partType) {
    const outcome = receivePart(context, peer, packet);
    // A stored part counts as new only if it names the current generations of both nodes.
    if (outcome.kind !== 'complete') return outcome.kind === 'stored' && isExpectedPart(context, peer, packet);
    const whole: OpenedPacket = { message: outcome.message, keyIndex: opened.keyIndex, format: opened.format };
    return receiveOpened(context, link, whole, { source, bytes: outcome.bytes, isReassembled: true });
  }
  // The peer's guardian, which stops its resources after its daemon has died, reports under its own rules.
  if (packet.type === guardianReportType) return receiveGuardianReport(context, peer, packet);
  const isForUs = isForThisIncarnation(context, peer, packet);
  // A sender with an outdated generation, as after a restore from backup, must learn that it is rejected.
  if (!isForUs) noteIfStale(context, peer, packet);
  const isAccepted =
    isForUs && isCurrentIncarnation(context, peer, packet) && !isEndedByGuardian(context, peer, packet);
  const isNew = isAccepted && receivePacket(context, peer, packet);
  // The peer may say that it rejects this node as outdated. The first such message is answered at once, because the
  // peer may be about to take over.
  if (readRefusal(context, peer, packet)) sendKeepalive(context);
  // A status on the detour asks for one in reply. Even a rejected incarnation gets it, to learn that this node is
  // alive.
  answerDetourRequest(context, packet, source, bytes);
  return isNew;
}

/** Reads the header, or reuses that of the last status if only the sequence number differs. */
function readPacket(
  context: StepContext,
  link: LinkId,
  opened: OpenedPacket,
  bytes: number,
): VerifiedPacket | undefined {
  const { lastStatus } = context.state.accounts;
  // `opened.again` is the header of the last status, and is set only if this packet repeats that status.
  const again = opened.again === undefined ? undefined : reuseHeader(link, opened.again, opened, bytes);
  const message = again === undefined ? expanded(context, opened.message) : opened.message;
  if (message === undefined) return undefined;
  const packet = again ?? readHeader(link, { ...opened, message }, bytes);
  if (lastStatus.opened === opened && message === opened.message) lastStatus.header = packet;
  return packet;
}

function expanded({ state }: StepContext, message: Message): Message | undefined {
  const { zlib } = state.options;
  return zlib === undefined ? message : expandMessage(message, zlib);
}

/** Processes a packet of the accepted incarnation. Returns whether it was new, for its link or for this node. */
export function receivePacket(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  // A peer that has not accepted our incarnation may send only a status, and only one that cannot be a replay.
  if (!isFresh(context, peer, packet)) return false;
  // Control messages (`NS_...`) have no sequence number and may be replays, so they never count as new.
  if (isTransportType(packet.type)) {
    if (!isAddressedToUs(context, packet)) return false;
    // Messages about the datagram size count even from a silent peer, since the size may be the cause of the silence.
    if (packet.type === sizeType) receiveSizeMessage(context, peer, packet);
    else if (peer.heard === 'up') receiveControl(context, peer, packet);
    return false;
  }
  if (peer.heard !== 'up' && !establishContact(context, peer, packet)) return false;
  const isNewOnLink = noteLinkHeard(context, peer, packet);
  if (isNewOnLink) noteHeardInTest(context.state, packet.link);
  // A full status shows that the link's datagram size works, so this node stops asking for smaller datagrams.
  if (isNewOnLink && packet.type === 'status' && !isShortStatus(packet.message))
    noteCompleteStatus(context, packet.link);
  // Tells the node machine if the detour has become, or has ceased to be, the only path to the peer.
  reportDetour(context, peer);
  // S16 (no replay): each sequence number takes effect once. `lost-track` means that too many numbers were skipped to
  // request them all.
  const verdict = takeSequence(peer.window, packet.sequence, () => firstRequestUs(context, peer));
  if (verdict === 'duplicate') {
    // A retransmission arrives once on each link, and once for each address on the detour. `filled` has the numbers
    // that were recently retransmitted.
    if (isNewOnLink || packet.link === detourLink || peer.window.filled.has(packet.sequence))
      count(context, 'duplicate');
    else refuse(context, 'replay', packet.link);
    return isNewOnLink;
  }
  if (verdict === 'lost-track') {
    count(context, 'lost-track');
    logLimited(context, 'lost-track', 'warning', 'messages-lost', { node: peer.name });
  }
  count(context, 'accepted');
  acknowledge(context, peer, packet.sequence);
  if (packet.type === 'status' && !applyStatus(context, peer, packet)) return true;
  if (isAddressedToUs(context, packet)) deliver(context, peer, packet);
  return true;
}

function deliver(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  const { generation } = packet;
  const message = withoutDetourFields(packet);
  const { nowUs, state } = context;
  const { linkViewVersion } = state;
  context.effects.push({
    type: 'toNode',
    event: { type: 'message', nowUs, from: peer.name, generation, message, linkViewVersion },
  });
}

/** Messages for other nodes arrive here too. `destuuid` takes precedence over `dest`. */
function isAddressedToUs(context: StepContext, { message }: VerifiedPacket): boolean {
  const { options } = context.state;
  const uuid = bytesOf(message, 'destuuid');
  if (uuid?.some((byte) => byte !== 0)) return hexOf(uuid) === options.localUuid;
  const dest = textOf(message, 'dest');
  return dest === undefined || dest.toLowerCase() === options.localNode;
}

/**
 * Marks an unheard or silent peer as up, which only a new status can do. Messages that were rejected just before that
 * status are requested again. Older ones are not, since they may be outdated.
 */
function establishContact(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  if (packet.sequence <= peer.window.last) {
    refuse(context, 'replay', packet.link);
    return false;
  }
  if (packet.type !== 'status') {
    count(context, 'unheard');
    // Remember the lowest rejected sequence number, from which retransmission is requested once a status has arrived.
    peer.refused = lowerRefused(recent(context, peer.refused), packet, context);
    return false;
  }
  const returning = peer.heard === 'silent';
  const first = Math.min(recent(context, peer.refused)?.sequence ?? packet.sequence, packet.sequence);
  peer.window.last = Math.max(peer.window.last, first - 1);
  peer.window.missing.clear();
  peer.refused = undefined;
  peer.heard = 'up';
  peer.contactSinceUs = context.nowUs;
  // From now on our packets name this generation of the peer, and its statuses are no longer suspected of being
  // replays.
  peer.accepted = true;
  peer.confirmationRequired = false;
  peer.pairbeat = packet.forPairbeat !== undefined;
  peer.incarnationId = packet.forPairbeat?.incarnationId;
  peer.readsParts = supportsParts(textOf(packet.message, 'pbcaps'));
  // Set now, so that the keepalive below uses a format that the peer can verify.
  peer.signsWith = packet.keyIndex;
  // Contact now works both ways, so the time of the last status from a peer that did not hear us is cleared.
  context.state.accounts.oneWayStatus = { ...context.state.accounts.oneWayStatus, atUs: undefined };
  peer.lastStatusUs = context.nowUs;
  context.state.linkViewVersion++;
  announcePeer(context, peer, returning);
  return true;
}

/** Sends a keepalive before notifying the node machine, so that the peer does not reject the node's next messages. */
function announcePeer(context: StepContext, peer: TransportPeer, returning: boolean): void {
  const { nowUs, state } = context;
  sendKeepalive(context);
  const { generation, name: node } = peer;
  const uuid = peer.uuid!;
  const { linkViewVersion } = state;
  context.effects.push({
    type: 'toNode',
    event: { type: 'peerHeard', nowUs, node, uuid, generation, returning, linkViewVersion },
  });
}

/** Returns the rejected message if it is at most two seconds old, and so worth requesting again. */
function recent<Refused extends { readonly atUs: number }>(
  context: StepContext,
  refused: Refused | undefined,
): Refused | undefined {
  return refused !== undefined && context.nowUs - refused.atUs <= 2 * usPerSecond ? refused : undefined;
}

const longestDeadtimeMs = 24 * 60 * 60 * 1000;

/**
 * Refreshes the peer's liveness, if the status is newer than the last. Returns whether the node machine should get it.
 */
function applyStatus(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  if (packet.sequence <= peer.lastStatusSequence) {
    count(context, 'superseded');
    return false;
  }
  noteInterval(context, peer);
  peer.lastStatusSequence = packet.sequence;
  peer.lastStatusUs = context.nowUs;
  peer.status = textOf(packet.message, 'st') ?? 'unknown';
  const deadtimeMs = parseHexNumber(textOf(packet.message, 'dt'));
  if (deadtimeMs !== undefined && deadtimeMs > 0) peer.deadtimeMs = Math.min(deadtimeMs, longestDeadtimeMs);
  if (packet.forPairbeat !== undefined) peer.pairbeat = true;
  // Store which keys the peer uses and accepts, and the addresses at which the detour can reach it.
  noteKeysOf(peer, packet);
  noteAddresses(peer, packet);
  if (cannotReadUs(context.state)) {
    const { method } = keyOf(context.state.authentication, context.state.authentication.sendIndex)!;
    logLimited(context, 'peer-cannot-read-us', 'error', 'peer-cannot-read-us', { node: peer.name, method });
  }
  peer.capabilities = textOf(packet.message, 'pbcaps') ?? '';
  // `pbsees` is how the peer sees this node.
  peer.hearsUs = textOf(packet.message, 'pbsees') === 'up';
  // Store the random name of the peer's incarnation, by which a later report of its guardian is recognized.
  noteIncarnation(peer, packet);
  // A short status goes to the node machine only to signal that the last report is older than a deadtime.
  if (isShortStatus(packet.message)) return context.nowUs - peer.completeStatusUs >= peer.deadtimeMs * usPerMs;
  peer.completeStatusUs = context.nowUs;
  return true;
}

/** Reports a late heartbeat if more than `warntime` has passed since the previous status. */
function noteInterval(context: StepContext, peer: TransportPeer): void {
  const { nowUs, state } = context;
  const intervalUs = nowUs - peer.lastStatusUs;
  if (intervalUs <= state.options.timing.warntimeMs * usPerMs) return;
  const intervalMs = Math.round(intervalUs / usPerMs);
  count(context, 'late');
  logLimited(context, 'late-heartbeat', 'warning', 'late-heartbeat', { node: peer.name, intervalMs });
  context.effects.push({ type: 'toNode', event: { type: 'lateHeartbeat', nowUs, node: peer.name, intervalMs } });
}
