/**
 * Tracks lingering addresses: addresses that the CLUSTERIP agent has stopped but keeps until their last connections
 * end. If IPaddr needs such an address, it looks up the task that removes it here and runs that task first.
 */
import type { AgentContext } from '../context.ts';
import { textOfAddress } from './address-text.ts';

type End = () => Promise<void>;

/** Returns the map from each lingering address (as `textOfAddress` writes it) to the task that removes it. */
export const lingeringIn = (context: AgentContext): Map<string, End> =>
  context.memory('lingering addresses', () => new Map<string, End>());

export function endOfLingering(context: AgentContext, address: Uint8Array): End | undefined {
  const ends = lingeringIn(context);
  return ends.size === 0 ? undefined : ends.get(textOfAddress(address));
}
