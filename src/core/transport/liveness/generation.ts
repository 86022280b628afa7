/**
 * Which incarnation of the peer is believed. A generation only ever grows; a higher one is accepted from a status
 * message alone, and not before it is durable here, so that a restart of this node does not forget it (S16).
 */
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import { count, logLimited, refuse } from '../accounts.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { createSequenceWindow } from '../reliability/sequence-window.ts';
import type { PendingGeneration, RefusedMessage, StepContext, TransportPeer, TransportState } from '../state.ts';
import { forgetLinkSequences } from './link-state.ts';
import { hasSentSince, noteStaleIncarnation } from './stale-incarnation.ts';

/** Whether the packet belongs to the incarnation that is believed now. If not, it is refused or held here. */
export function isCurrentIncarnation(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  if (isAcceptedIncarnation(peer, packet)) return true;
  if (isOldGeneration(context, packet)) {
    refuse(context, 'stale-generation', packet.link);
    noteStaleIncarnation(context, peer, packet);
  } else holdNewGeneration(context, peer, packet);
  return false;
}

/**
 * Of a packet that was meant for an earlier life of ours. A node that is back from a backup may have believed a recording of
 * that: unless it is told that it is refused itself, each goes on talking to who the other one was.
 */
export function noteIfStale(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  if (!isAcceptedIncarnation(peer, packet) && isOldGeneration(context, packet))
    noteStaleIncarnation(context, peer, packet);
}

const isOldGeneration = ({ state }: StepContext, { uuid, generation }: VerifiedPacket): boolean =>
  generation <= (state.persistedGenerations.get(uuid) ?? 0);

/** A generation that is used a second time counts as old. */
function isAcceptedIncarnation(peer: TransportPeer, { uuid, generation, forPairbeat }: VerifiedPacket): boolean {
  if (uuid !== peer.uuid || generation !== peer.generation) return false;
  return (
    peer.incarnationId === undefined ||
    forPairbeat?.incarnationId === undefined ||
    forPairbeat.incarnationId === peer.incarnationId
  );
}

/**
 * Messages that a restarted peer sends before its new generation is durable here are not lost: the latest status is
 * held, the lowest other one remembered, and what lies between is asked for again once the generation is accepted.
 */
function holdNewGeneration(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  const { pending } = peer;
  const isPending = pending?.uuid === packet.uuid && pending.generation === packet.generation;
  count(context, 'generation-waiting');
  if (packet.type !== 'status') {
    if (isPending) pending.refused = lowerRefused(pending.refused, packet, context);
    return;
  }
  if (isPending) {
    if (packet.sequence <= pending.held.sequence) return;
    pending.held = packet;
    pending.heardUs = context.nowUs;
    if (pending.askedUs !== undefined) logSlowDisk(context, peer, packet);
    // A peer that was restarted a moment ago waits as well: that alone is no second machine.
    else if (hasSentSince(context.state, peer, pending.sinceUs))
      noteStaleIncarnation(context, peer, packet, pending.sinceUs);
    retryPersist(context, peer, pending);
    return;
  }
  // One that was never believed and has fallen silent must not keep out the peer that has come back from a backup since.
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
 * A restarted node has fallen silent as what it was. While the incarnation that is believed goes on talking, the new one is
 * another machine: a copy, or somebody who has taken the name. It waits, and nothing of it is written down.
 */
export function pendingDeadline(state: TransportState): Microseconds | undefined {
  const { peer } = state;
  if (peer?.pending === undefined || peer.pending.askedUs !== undefined) return undefined;
  return incarnationEndUs(state, peer);
}

/** On a timer, and with each status of it. */
export function persistWhenDue(context: StepContext, peer: TransportPeer): void {
  const { pending } = peer;
  if (pending === undefined || pending.askedUs !== undefined || context.nowUs < incarnationEndUs(context.state, peer))
    return;
  requestPersist(context, peer, pending);
}

/** When the believed incarnation counts as over: it has said so, or two keepalives of it are missing. */
function incarnationEndUs({ options }: TransportState, peer: TransportPeer): Microseconds {
  if (peer.heard !== 'up' || peer.status === 'dead') return 0;
  return peer.lastStatusUs + 2 * options.timing.keepaliveMs * usPerMs;
}

/** A write that failed is never answered: it is asked for again while the peer goes on talking. */
function retryPersist(context: StepContext, peer: TransportPeer, pending: PendingGeneration): void {
  if (pending.askedUs === undefined) return persistWhenDue(context, peer);
  if (context.nowUs - pending.askedUs >= usPerSecond) requestPersist(context, peer, pending);
}

function requestPersist(context: StepContext, peer: TransportPeer, pending: PendingGeneration): void {
  pending.askedUs = context.nowUs;
  const { requestId, uuid, generation, held } = pending;
  const life = held.forPairbeat?.incarnationId;
  context.effects.push({
    type: 'persistPeerGeneration',
    requestId,
    node: peer.name,
    uuid,
    generation,
    ...(life === undefined ? {} : { life }),
    ...(isFarAhead(context.state, generation) ? { unwritten: true } : {}),
  });
}

/** The generation that waited is durable. Returns the status that waited with it, to be received now. */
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
  peer.confirmationRequired = false;
  peer.window = createSequenceWindow(0);
  peer.lastStatusSequence = 0;
  peer.acknowledged = 0;
  peer.acknowledgementDue = false;
  peer.refused = pending.refused;
  forgetLinkSequences(peer);
  return pending.held;
}

/**
 * Generations begin with the seconds of a clock and grow by one: nobody who tells the truth is generations of men ahead of this
 * node. Somebody who knows the key and does not could lock the peer out with one number, if it was written down.
 */
function isFarAhead({ generation: own }: TransportState, generation: number): boolean {
  return generation > own + 2 ** 32;
}

export function lowerRefused(
  known: RefusedMessage | undefined,
  packet: VerifiedPacket,
  context: StepContext,
): RefusedMessage {
  if (known !== undefined && known.sequence <= packet.sequence) return known;
  return { sequence: packet.sequence, atUs: context.nowUs };
}

const maximumRemembered = 16;

/** The last entry is the present one: an entry that grows moves to the end. */
function rememberGeneration(context: StepContext, uuid: string, generation: number): void {
  const { persistedGenerations } = context.state;
  persistedGenerations.delete(uuid);
  persistedGenerations.set(uuid, generation);
  const [oldest] = persistedGenerations.keys();
  if (persistedGenerations.size > maximumRemembered && oldest !== undefined) persistedGenerations.delete(oldest);
}

/** A peer that talks to us while our disk does not answer is alive, but nothing that it says may be believed yet. */
function logSlowDisk(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  const waitedMs = Math.round((context.nowUs - peer.pending!.sinceUs) / 1000);
  if (waitedMs < context.state.advertised.deadtimeMs) return;
  const fields = { node: peer.name, generation: packet.generation, waitedMs };
  logLimited(context, 'peer-generation-not-durable', 'error', 'peer-generation-not-durable', fields);
}
