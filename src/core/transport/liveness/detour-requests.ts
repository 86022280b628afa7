/** What a node says on the detour by itself: the first question, and the answer to each one of the peer. */
import { count } from '../accounts.ts';
import { textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { supportsParts } from '../reliability/parts.ts';
import { maySend } from '../reliability/send-rate.ts';
import { answerKeepalive, sendKeepalive } from '../send.ts';
import type { StepContext } from '../state.ts';
import { detourDeadline } from './detour.ts';

/** On a timer. The first question leaves at once: half a deadtime may hold a single keepalive. */
export function beginDetour(context: StepContext): void {
  const deadline = detourDeadline(context.state);
  if (deadline === undefined || context.nowUs < deadline) return;
  context.state.detour.active = true;
  count(context, 'detours');
  sendKeepalive(context);
}

/**
 * Each question is answered once, by the way it came and with no more bytes than it had, whatever is thought of its sender's
 * incarnation: a peer that was restarted behind a cut cable learns in this way that somebody is there.
 */
export function answerDetourRequest(
  context: StepContext,
  packet: VerifiedPacket,
  source: string,
  receivedBytes: number,
): void {
  const { detour, options } = context.state;
  if (packet.detour !== 'ask' || packet.type !== 'status' || options.detour !== true) return;
  const { uuid, generation, sequence } = packet;
  const { answered } = detour;
  if (answered.uuid === uuid && answered.generation === generation && sequence <= answered.sequence) return;
  detour.answered = { uuid, generation, sequence };
  const readsParts = supportsParts(textOf(packet.message, 'pbcaps'));
  if (maySend(context, 'answers')) answerKeepalive(context, source, receivedBytes, readsParts);
}
