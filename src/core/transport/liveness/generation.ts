/**
 * Decides which incarnation of the peer is accepted, for receive.ts. An incarnation is one run of the peer's daemon,
 * and its generation is a number that grows with each. A higher generation is accepted only from a status, and only
 * after it has been written to disk, so that this node rejects older packets even after a restart: safety rule S16 (no
 * replay). If the disk hangs or fails, a status that names this incarnation suffices, since no later one accepts it.
 *
 * A status is a keepalive message. The incarnation ID is a random name that tells apart two runs with the same
 * generation, for example on cloned machines. `refuse` counts and logs a rejected packet. `noteStaleIncarnation`
 * remembers a rejected sender, so that our keepalives can tell it so and it can prove that it is alive.
 */
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { count, logLimited, refuse } from '../accounts.ts';
import { isTransportType, type VerifiedPacket } from '../codec/packet-header.ts';
import { createSequenceWindow } from '../reliability/sequence-window.ts';
import type { PendingGeneration, RefusedMessage, StepContext, TransportPeer, TransportState } from '../state.ts';
import { forgetLinkSequences } from './link-state.ts';
import { hasSentSince, noteStaleIncarnation } from './stale-incarnation.ts';

/**
 * Returns whether the packet is from the accepted incarnation. Otherwise it is rejected, or held until its generation
 * is on disk.
 */
export function isCurrentIncarnation(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  if (isAcceptedIncarnation(peer, packet)) return true;
  if (isOldGeneration(context, packet)) {
    refuse(context, 'stale-generation', packet.link);
    noteStaleIncarnation(context, peer, packet);
    return false;
  }
  holdNewGeneration(context, peer, packet);
  const { pending } = peer;
  const namesUs = packet.forPairbeat?.acceptedGeneration === context.state.generation;
  if (pending?.isVolatile !== true || pending.held !== packet || !namesUs) return false;
  // The earlier statuses are not requested again, because those that name no incarnation could be replayed later.
  pending.refused = undefined;
  return acceptPersistedGeneration(context, peer, pending.requestId) !== undefined;
}

/**
 * Checks whether a packet that was addressed to an earlier incarnation of ours also has an outdated generation itself.
 * That happens if the peer was restored from a backup and then accepted a replay of our old packets. The peer must
 * still learn that it is rejected, or each node would keep addressing the other's former incarnation.
 */
export function noteIfStale(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  if (!isAcceptedIncarnation(peer, packet) && isOldGeneration(context, packet))
    noteStaleIncarnation(context, peer, packet);
}

const isOldGeneration = ({ state }: StepContext, { uuid, generation }: VerifiedPacket): boolean =>
  generation <= (state.persistedGenerations.get(uuid) ?? 0);

/** A generation that is reused with another incarnation ID counts as outdated. */
function isAcceptedIncarnation(peer: TransportPeer, { uuid, generation, forPairbeat }: VerifiedPacket): boolean {
  if (uuid !== peer.uuid || generation !== peer.generation) return false;
  return (
    peer.incarnationId === undefined ||
    forPairbeat?.incarnationId === undefined ||
    forPairbeat.incarnationId === peer.incarnationId
  );
}

/**
 * Holds a new generation until it is on disk. Its latest status is kept, and its lowest sequence number is remembered,
 * so that the messages in between can be requested afterwards. In `pending`, those are `held` and `refused`, and
 * `askedUs` is when the write was requested.
 */
function holdNewGeneration(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  const { pending } = peer;
  const isPending = pending?.uuid === packet.uuid && pending.generation === packet.generation;
  count(context, 'generation-waiting');
  if (packet.type !== 'status') {
    // A control message has no sequence number.
    if (isPending && !isTransportType(packet.type)) pending.refused = lowerRefused(pending.refused, packet, context);
    return;
  }
  if (isPending) {
    if (packet.sequence <= pending.held.sequence) return;
    // This status replaces the held one. If nothing else is missing, the held one need not be requested later.
    if (pending.refused?.sequence === pending.held.sequence)
      pending.refused = { sequence: pending.held.sequence + 1, atUs: context.nowUs };
    pending.held = packet;
    pending.heardUs = context.nowUs;
    if (pending.askedUs !== undefined) logSlowDisk(context, peer, packet);
    // A peer that has just restarted also waits here, so waiting alone does not indicate a second machine.
    // `hasSentSince` does: the accepted incarnation has kept sending since the new one appeared.
    else if (hasSentSince(context.state, peer, pending.sinceUs))
      noteStaleIncarnation(context, peer, packet, pending.sinceUs);
    retryPersist(context, peer, pending);
    return;
  }
  // A pending generation that has fallen silent must not block a peer that has since been restored from a backup.
  const isStillHeard =
    pending !== undefined && context.nowUs - pending.heardUs < context.state.advertised.deadtimeMs * usPerMs;
  if (isStillHeard && packet.generation <= pending.generation) return;
  const requestId = ++context.state.lastRequestId;
  const { uuid, generation } = packet;
  const refused = { sequence: packet.sequence, atUs: context.nowUs };
  const { nowUs } = context;
  const askedUs = undefined;
  peer.pending = { requestId, uuid, generation, held: packet, heardUs: nowUs, refused, sinceUs: nowUs, askedUs };
  persistWhenDue(context, peer);
}

/**
 * Returns when the pending generation may be written. After a real restart, the former incarnation is silent. While it
 * keeps sending, the new one is a clone or an impostor, and is not written.
 */
export function pendingDeadline(state: TransportState): Microseconds | undefined {
  const { peer } = state;
  if (peer?.pending === undefined || peer.pending.askedUs !== undefined) return undefined;
  return incarnationEndUs(state, peer);
}

/** Requests the write once the accepted incarnation has ended. Called by the timer and for each pending status. */
export function persistWhenDue(context: StepContext, peer: TransportPeer): void {
  const { pending } = peer;
  if (pending === undefined || pending.askedUs !== undefined || context.nowUs < incarnationEndUs(context.state, peer))
    return;
  requestPersist(context, peer, pending);
}

/**
 * Returns when the accepted incarnation counts as ended: after it has announced that, or after two missing keepalives.
 */
function incarnationEndUs({ options }: TransportState, peer: TransportPeer): Microseconds {
  if (peer.heard !== 'up' || peer.status === 'dead') return 0;
  return peer.lastStatusUs + 2 * options.timing.keepaliveMs * usPerMs;
}

/** A failed write gets no reply, so it is requested again while the peer keeps sending. */
function retryPersist(context: StepContext, peer: TransportPeer, pending: PendingGeneration): void {
  if (pending.askedUs === undefined) return persistWhenDue(context, peer);
  if (context.nowUs - pending.askedUs >= usPerSecond) requestPersist(context, peer, pending);
}

/** Asks the daemon to write the generation to disk. With `unwritten`, the daemon replies without writing. */
function requestPersist(context: StepContext, peer: TransportPeer, pending: PendingGeneration): void {
  pending.askedUs = context.nowUs;
  const { requestId, uuid, generation, held } = pending;
  const incarnationId = held.forPairbeat?.incarnationId;
  context.effects.push({
    type: 'persistPeerGeneration',
    requestId,
    node: peer.name,
    uuid,
    generation,
    ...(incarnationId === undefined ? {} : { incarnationId }),
    ...(isFarAhead(context.state, generation) ? { unwritten: true } : {}),
  });
}

/** Accepts the pending generation, which is now stored. Returns its held status, which the caller processes. */
export function acceptPersistedGeneration(
  context: StepContext,
  peer: TransportPeer,
  requestId: number,
): VerifiedPacket | undefined {
  const { pending } = peer;
  if (pending === undefined || pending.requestId !== requestId) return undefined;
  if (peer.uuid !== undefined && peer.uuid !== pending.uuid) {
    logLimited(context, 'peer-uuid-changed', 'warning', 'peer-uuid-changed', {
      node: peer.name,
      from: peer.uuid,
      to: pending.uuid,
    });
  }
  // Everything that was learned from the former incarnation is reset.
  peer.pending = undefined;
  peer.uuid = pending.uuid;
  peer.generation = pending.generation;
  peer.incarnationId = undefined;
  if (!isFarAhead(context.state, pending.generation)) rememberGeneration(context, pending.uuid, pending.generation);
  peer.heard = 'never';
  peer.accepted = false;
  peer.pairbeat = false;
  peer.keys = undefined;
  peer.addressesText = '';
  peer.addresses = [];
  peer.capabilities = '';
  peer.probes = undefined;
  // A generation that is newer than the stored one was never accepted before, so its status need not name our own
  // generation to rule out a replay.
  peer.confirmationRequired = false;
  peer.window = createSequenceWindow(0);
  peer.lastStatusSequence = 0;
  peer.acknowledged = 0;
  peer.acknowledgementDue = false;
  // Retransmission is requested from the first message that arrived during the wait.
  peer.refused = pending.refused;
  forgetLinkSequences(peer);
  return pending.held;
}

/**
 * Generations start at a Unix time and grow by one, so no real peer is this far ahead. If such a number were stored,
 * one packet from an attacker with the key could lock the peer out forever.
 */
function isFarAhead({ generation: own }: TransportState, generation: number): boolean {
  return generation > own + 2 ** 32;
}

/** Returns the rejected message with the lower sequence number, from which retransmission is requested later. */
export function lowerRefused(
  known: RefusedMessage | undefined,
  packet: VerifiedPacket,
  context: StepContext,
): RefusedMessage {
  if (known !== undefined && known.sequence <= packet.sequence) return known;
  return { sequence: packet.sequence, atUs: context.nowUs };
}

const maximumRemembered = 16;

/** The last entry is the current one, so an updated entry moves to the end. */
function rememberGeneration(context: StepContext, uuid: string, generation: number): void {
  const { persistedGenerations } = context.state;
  persistedGenerations.delete(uuid);
  persistedGenerations.set(uuid, generation);
  const [oldest] = persistedGenerations.keys();
  if (persistedGenerations.size > maximumRemembered && oldest !== undefined) persistedGenerations.delete(oldest);
}

/** Logs that the peer is alive, but cannot be accepted because our disk does not complete the write. */
function logSlowDisk(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  const waitedMs = Math.round((context.nowUs - peer.pending!.sinceUs) / 1000);
  if (waitedMs < context.state.advertised.deadtimeMs) return;
  const fields = { node: peer.name, generation: packet.generation, waitedMs };
  logLimited(context, 'peer-generation-not-durable', 'error', 'peer-generation-not-durable', fields);
}
