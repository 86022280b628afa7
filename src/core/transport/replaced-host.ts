/**
 * Rejects a host that `pairbeat replace` has retired. It still has the key and the peer's name, and may be at an address
 * to which no link leads. So each of its keepalives is answered at its source with the refusal that a second machine of
 * one identity gets (`pbold ... twin`). Its daemon then starts nothing, even if this node fails later.
 */
import { logLimited } from './accounts.ts';
import type { VerifiedPacket } from './codec/packet-header.ts';
import { maySend } from './reliability/send-rate.ts';
import { sendStatusTo } from './send.ts';
import type { StepContext } from './state.ts';

/** Returns whether the packet is from such a host. It then has no other effect, so it delays no takeover. */
export function refuseReplacedHost(context: StepContext, packet: VerifiedPacket, source: string): boolean {
  const { options, incarnationId } = context.state;
  const { node, uuid, forPairbeat } = packet;
  if (options.replaced?.uuids.includes(uuid) !== true) return false;
  const address = source.replace(/:\d+$/, '');
  logLimited(context, 'replaced-host', 'critical', 'replaced-host', { node, uuid, address });
  if (packet.type !== 'status' || forPairbeat?.incarnationId === undefined || !maySend(context, 'detour')) return true;
  const generation = packet.generation.toString(16);
  // The answer names no incarnation of the receiver, which therefore reads only the refusal.
  sendStatusTo(context, `${address}:${options.replaced.port}`, packet.bytes, [
    { name: 'pbver', value: '1' },
    { name: 'pbto', value: generation },
    { name: 'pblife', value: `${incarnationId} none` },
    { name: 'pbold', value: `${generation} ${forPairbeat.incarnationId} twin` },
  ]);
  return true;
}
