/** Addresses that CLUSTERIP has stopped and keeps for their last connections: they make way for a resource that is to have them. */
import type { AgentContext } from '../context.ts';
import { textOfAddress } from './address-text.ts';

type End = () => Promise<void>;

/** By address, as `textOfAddress` writes it: what takes it away. */
export const lingeringIn = (context: AgentContext): Map<string, End> =>
  context.memory('lingering addresses', () => new Map<string, End>());

export function endOfLingering(context: AgentContext, address: Uint8Array): End | undefined {
  const ends = lingeringIn(context);
  return ends.size === 0 ? undefined : ends.get(textOfAddress(address));
}
