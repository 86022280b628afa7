/** What a node says on the detour by itself: the first question, and the answer to each one of the peer. */
import { count } from './accounts.ts';
import { detourDeadline } from './detour.ts';
import { textOf } from './message.ts';
import type { VerifiedPacket } from './packet-header.ts';
import { namesParts } from './parts.ts';
import { answerKeepalive, sendKeepalive } from './send.ts';
import { maySend } from './send-rate.ts';
import type { Turn } from './state.ts';

/** On a timer. The first question leaves at once: half a deadtime may hold a single keepalive. */
export function beginDetour(turn: Turn): void {
  const deadline = detourDeadline(turn.state);
  if (deadline === undefined || turn.nowUs < deadline) return;
  turn.state.detour.active = true;
  count(turn, 'detours');
  sendKeepalive(turn);
}

/**
 * Each question is answered once, by the way it came and with no more bytes than it had, whatever is thought of its sender's
 * incarnation: a peer that was restarted behind a cut cable learns in this way that somebody is there.
 */
export function answerQuestion(turn: Turn, packet: VerifiedPacket, source: string, receivedBytes: number): void {
  const { detour, options } = turn.state;
  if (packet.detour !== 'ask' || packet.type !== 'status' || options.detour !== true) return;
  const { uuid, generation, sequence } = packet;
  const { answered } = detour;
  if (answered.uuid === uuid && answered.generation === generation && sequence <= answered.sequence) return;
  detour.answered = { uuid, generation, sequence };
  const readsParts = namesParts(textOf(packet.message, 'pbcaps'));
  if (maySend(turn, 'answers')) answerKeepalive(turn, source, receivedBytes, readsParts);
}
