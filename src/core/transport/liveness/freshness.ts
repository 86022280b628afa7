/**
 * Checks that a verified packet is addressed to this node's current incarnation, for receive.ts. A Pairbeat peer names
 * in every message the generation of ours that it has accepted (`pbto`). A message for an earlier incarnation is a
 * replay, or comes from a peer that does not receive our packets, and must have no effect: S16 (no replay). Heartbeat 3
 * sends no such field, so its messages pass.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. A status is a
 * keepalive message.
 */
import { logLimited, refuse } from '../accounts.ts';
import { textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import type { StepContext, TransportPeer } from '../state.ts';

/** Rejects a packet for another incarnation of this node. This runs before the sender's generation is checked. */
export function isForThisIncarnation(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  // `forPairbeat` holds the fields that only Pairbeat sends, and is undefined for a packet from Heartbeat 3.
  const acceptedGeneration = packet.forPairbeat?.acceptedGeneration;
  // 0 means that the peer has not accepted any incarnation of ours yet. `isFresh` judges such a packet later.
  if (acceptedGeneration === undefined || acceptedGeneration === 0) return true;
  if (acceptedGeneration === context.state.generation && hasOurIncarnationId(context, packet)) return true;
  refuse(context, 'stale-incarnation', packet.link);
  noteIgnoredPacket(context, peer, packet);
  // Each node may have accepted an earlier incarnation of the other, for example from a replay. While both name those,
  // they would reject each other forever. So if the accepted incarnation is silent and a newer one sends, this node
  // stops naming it.
  const isNewer = packet.uuid === peer.uuid && packet.generation > peer.generation;
  // A peer that rejects us as outdated proposes a new generation itself (stale-incarnation.ts).
  const isRefusing = textOf(packet.message, 'pbold') !== undefined;
  // With `accepted` false, our packets name the generation 0, which the peer accepts.
  if (isNewer && !isRefusing && packet.type === 'status' && peer.heard === 'silent') peer.accepted = false;
  return false;
}

/**
 * Checks the random ID of our incarnation, if the packet names one. The generation alone is not enough, because it may
 * have been used before a backup was restored, or on a clone of this machine.
 */
function hasOurIncarnationId({ state }: StepContext, { forPairbeat }: VerifiedPacket): boolean {
  const accepted = forPairbeat?.acceptedIncarnationId;
  return accepted === undefined || accepted === '0' || accepted === state.incarnationId;
}

/**
 * Checks a packet of the accepted incarnation. A peer that has not accepted us may only send a status. Even that is
 * rejected if it could be a replay, because the peer's generation was known before our incarnation began.
 * `confirmationRequired` marks that case.
 */
export function isFresh(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): boolean {
  // A packet without Pairbeat's fields is fine from Heartbeat 3, but not from a peer that is known to run Pairbeat.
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

/**
 * Reports a rejected status as a sign of a one-way link. Also stops requesting any rejected packet's retransmission
 * (`window.missing`), which would be rejected too.
 */
function noteIgnoredPacket(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  if (packet.type === 'status') noteOneWayStatus(context, peer, packet);
  if (packet.uuid === peer.uuid && packet.generation === peer.generation) peer.window.missing.delete(packet.sequence);
}

/**
 * Tells the node machine about a status that does not acknowledge our current generation, which usually means a one-way
 * link. A node that still waits for first contact then waits longer before it starts resources, or asks its witness
 * sooner. Each sequence number counts once, so a replay can delay this node only for its own length.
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
  // Such a status is normal just after startup, so nothing is logged during the first deadtime.
  if (context.nowUs - state.startedUs < state.advertised.deadtimeMs * 1000) return;
  logLimited(context, 'peer-does-not-hear-us', 'error', 'peer-does-not-hear-us', { node: peer.name });
}
