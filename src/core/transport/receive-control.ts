/**
 * Dispatches the control messages (`NS_...`) that the peer's transport sends to this one: retransmission,
 * acknowledgement and link tests. receive.ts calls it for verified packets of a peer that is up. Control messages have
 * no sequence number and may be replays, so they never affect membership.
 */
import { parseHexNumber } from './codec/bytes.ts';
import { textOf } from './codec/message.ts';
import type { VerifiedPacket } from './codec/packet-header.ts';
import { answerProbe, noteEcho } from './links/link-test.ts';
import { applyAcknowledgedDeadtime } from './liveness/own-deadtime.ts';
import { resend } from './reliability/retransmission.ts';
import type { StepContext, TransportPeer } from './state.ts';

export function receiveControl(context: StepContext, peer: TransportPeer, packet: VerifiedPacket): void {
  const { message, type } = packet;
  // `NS_rexmit` requests a retransmission, and `NS_ackmsg` acknowledges. The two `pb` types belong to `pairbeat
  // link-test`.
  if (type === 'NS_rexmit') resend(context, peer, packet);
  if (type === 'NS_pbprobe') answerProbe(context, peer, packet);
  // An echo answers one of our probes. The running link test records its round-trip time, or the size that passed.
  if (type === 'NS_pbecho') noteEcho(context, packet);
  if (type === 'NS_ackmsg') {
    const sequence = parseHexNumber(textOf(message, 'ackseq')) ?? 0;
    // `acknowledged` is the highest of our sequence numbers that the peer has confirmed. A number that we have not sent
    // yet is ignored.
    if (sequence <= context.state.sequence) peer.acknowledged = Math.max(peer.acknowledged, sequence);
    // A longer deadtime applies only once the peer has acknowledged a keepalive that announced it.
    applyAcknowledgedDeadtime(context, peer);
  }
  // The peer no longer has the requested message, so this node stops asking for it.
  if (type === 'NS_nak_rexmit') peer.window.missing.delete(parseHexNumber(textOf(message, 'firstseq')) ?? 0);
}
