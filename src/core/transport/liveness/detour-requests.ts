/**
 * Sends the transport's own packets on the detour, which is unicast to the peer's other addresses while no heartbeat
 * link works (detour.ts). It sends the first request when the links have been quiet for too long, and replies to each
 * request of the peer.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 */
import { count } from '../accounts.ts';
import { textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { supportsParts } from '../reliability/parts.ts';
import { maySend } from '../reliability/send-rate.ts';
import { answerKeepalive, sendKeepalive } from '../send.ts';
import type { StepContext } from '../state.ts';
import { detourDeadline } from './detour.ts';

/**
 * Starts the detour when it is due. The first request is sent at once, because the detour may begin as late as half a
 * deadtime into the silence, and the other half may contain only one scheduled keepalive. While the detour is `active`,
 * every keepalive is also sent on it as a request.
 */
export function beginDetour(context: StepContext): void {
  const deadline = detourDeadline(context.state);
  if (deadline === undefined || context.nowUs < deadline) return;
  context.state.detour.active = true;
  count(context, 'detours');
  sendKeepalive(context);
}

/**
 * Replies once to each request, to its source and with no more bytes than it had. The sender's incarnation need not be
 * accepted, so that a peer that restarted behind a cut cable learns that this node is alive.
 */
export function answerDetourRequest(
  context: StepContext,
  packet: VerifiedPacket,
  source: string,
  receivedBytes: number,
): void {
  const { detour, options } = context.state;
  // A request is a keepalive (`status`) that is marked with `ask`.
  if (packet.detour !== 'ask' || packet.type !== 'status' || options.detour !== true) return;
  const { uuid, generation, sequence } = packet;
  const { answered } = detour;
  // `answered` identifies the last request that was handled, so that its copies and replays get no reply.
  if (answered.uuid === uuid && answered.generation === generation && sequence <= answered.sequence) return;
  detour.answered = { uuid, generation, sequence };
  // The sender's capabilities (`pbcaps`) show whether the reply may be split into several datagrams.
  const readsParts = supportsParts(textOf(packet.message, 'pbcaps'));
  // Replies are rate-limited. Their size limit keeps a forged source address from amplifying traffic.
  if (maySend(context, 'detour')) answerKeepalive(context, source, receivedBytes, readsParts);
}
