/** Chooses the incarnation of the peer that a packet names in `pbto` and `pblife`. The generation 0 names none. */
import { usPerMs } from '../base/types.ts';
import type { TransportState } from './state.ts';

export type Receiver = { readonly generation: number; readonly incarnationId?: string | undefined };

export const receiverOf = ({ peer }: TransportState): Receiver => (peer?.accepted ? peer : { generation: 0 });

/** A status names a generation that waits for a sick disk, so that its sender accepts this node, and names it in turn. */
export function statusReceiverOf(state: TransportState): Receiver {
  const pending = state.peer?.pending;
  if (!pending?.isVolatile || state.nowUs - pending.heardUs >= state.advertised.deadtimeMs * usPerMs)
    return receiverOf(state);
  return { generation: pending.generation, incarnationId: pending.held.forPairbeat?.incarnationId };
}
