/**
 * Dispatches the control messages (`NS_...`) that the peer's transport sends to this one: retransmission, acknowledgement and link
 * tests. receive.ts calls it for verified packets of a peer that is up. Control messages have no sequence number and may be replays,
 * so they never affect membership.
 */
import { parseHexNumber } from './bytes.ts';
import { answerProbe, noteEcho } from './link-test.ts';
import { textOf } from './message.ts';
import { deadtimeArrived } from './own-deadtime.ts';
import type { VerifiedPacket } from './packet-header.ts';
import { resend } from './retransmission.ts';
import type { PeerState, Turn } from './state.ts';

export function receiveControl(turn: Turn, peer: PeerState, packet: VerifiedPacket): void {
  const { message, type } = packet;
  if (type === 'NS_rexmit') resend(turn, peer, packet);
  if (type === 'NS_pbprobe') answerProbe(turn, peer, packet);
  if (type === 'NS_pbecho') noteEcho(turn, packet);
  if (type === 'NS_ackmsg') {
    const sequence = parseHexNumber(textOf(message, 'ackseq')) ?? 0;
    if (sequence <= turn.state.sequence) peer.acknowledged = Math.max(peer.acknowledged, sequence);
    deadtimeArrived(turn, peer);
  }
  // The peer no longer has the requested message, so this node stops asking for it.
  if (type === 'NS_nak_rexmit') peer.window.missing.delete(parseHexNumber(textOf(message, 'firstseq')) ?? 0);
}
