/**
 * Was this said to us, and in this life of ours? A Pairbeat peer writes into every message which generation of ours it
 * has accepted (`pbto`). A message meant for an earlier incarnation is a recording, or comes from a peer that does not
 * hear us; neither may move anything here (S16). A real Heartbeat says nothing of the kind, so its messages pass.
 */
import { logLimited, refuse } from '../accounts.ts';
import { textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import type { StepContext, TransportPeer } from '../state.ts';

/** Before the generation is looked at: refuses what was meant for somebody whom we no longer are. */
export function isForThisIncarnation(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  const acceptedGeneration = packet.forPairbeat?.acceptedGeneration;
  if (acceptedGeneration === undefined || acceptedGeneration === 0) return true;
  if (acceptedGeneration === context.state.generation && hasOurIncarnationId(context, packet)) return true;
  refuse(context, 'stale-incarnation', packet.link);
  noteIgnoredPacket(context, peer, packet);
  // Each has accepted an earlier incarnation of the other, from a recording, say. While both name it they refuse each other for ever.
  const isNewer = packet.uuid === peer.uuid && packet.generation > peer.generation;
  // A peer that refuses us as old shows the way back itself (stale-incarnation.ts).
  const isRefusing = textOf(packet.message, 'pbold') !== undefined;
  if (isNewer && !isRefusing && packet.type === 'status' && peer.heard === 'silent') peer.accepted = false;
  return false;
}

/** Another life of ours may have had the same generation: before a backup was restored, or on a copy of this machine. */
function hasOurIncarnationId({ state }: StepContext, { forPairbeat }: VerifiedPacket): boolean {
  const accepted = forPairbeat?.acceptedIncarnationId;
  return accepted === undefined || accepted === '0' || accepted === state.incarnationId;
}

/**
 * Of the incarnation that is believed. Only a status may come from a peer that has not accepted us, and not even that
 * where it could be a recording: the peer's generation was known before we came to life.
 */
export function isFresh(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  if (packet.forPairbeat === undefined) {
    if (!peer.pairbeat) return true;
    refuse(context, 'stale-incarnation', packet.link);
    return false;
  }
  if (packet.forPairbeat.acceptedGeneration === context.state.generation) return true;
  if (packet.type === 'status' && !peer.confirmationRequired) return true;
  refuse(context, 'unconfirmed', packet.link);
  noteIgnoredPacket(context, peer, packet);
  return false;
}

/** A repetition would say the same again, so it need not be asked for. */
function noteIgnoredPacket(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  if (packet.type === 'status') noteOneWayStatus(context, peer, packet);
  if (packet.uuid === peer.uuid && packet.generation === peer.generation) peer.window.missing.delete(packet.sequence);
}

/**
 * The peer lives, or somebody replays it, but it does not answer to our present generation: usually a one-way link.
 * Each sequence number counts once, so a recording is worth no more than its own length.
 */
function noteOneWayStatus(context: StepContext, peer: TransportPeer, { generation, sequence }: VerifiedPacket): void {
  const { state } = context;
  const { oneWayStatus } = state.accounts;
  const isNew =
    generation > oneWayStatus.generation ||
    (generation === oneWayStatus.generation && sequence > oneWayStatus.sequence);
  if (!isNew) return;
  state.accounts.oneWayStatus = { generation, sequence, atUs: context.nowUs };
  context.effects.push({ type: 'toNode', event: { type: 'peerDoesNotHearUs', nowUs: context.nowUs, node: peer.name } });
  if (context.nowUs - state.startedUs < state.advertised.deadtimeMs * 1000) return;
  logLimited(context, 'peer-does-not-hear-us', 'error', 'peer-does-not-hear-us', { node: peer.name });
}
