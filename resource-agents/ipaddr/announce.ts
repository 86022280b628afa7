/**
 * Announces an address to the network once (gratuitous ARP or a neighbour advertisement), for the built-in IPaddr and
 * CLUSTERIP agents. The returned time appears in the failover timeline.
 */
import type { AgentContext, AgentResult } from '../context.ts';
import type { Placement } from './placement.ts';

export type Announced = Pick<AgentResult, 'announcedUs' | 'announceError'>;

/** A failure does not fail the action, because neighbours still find the address when their caches expire. */
export async function announceOnce(context: AgentContext, { link, address }: Placement): Promise<Announced> {
  const sent = await context.net.announce(link, address.family, address.address);
  if (sent.ok) return { announcedUs: context.nowUs() };
  context.log('warning', sent.problem);
  return { announceError: String(sent.problem.fields['reason'] ?? sent.problem.code) };
}
