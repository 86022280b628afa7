/**
 * Tells the addresses in haresources from all other resources, which are called services here. The kernel can remove an
 * address when a node's lease ends, but only a watchdog or a fence device can end a service.
 */
import type { GroupConfiguration } from '../configuration.ts';
import { addressTypes } from '../parse/resource.ts';

/** Returns the type of the first resource that is not an address, or undefined if all are addresses. */
export function firstService(groups: readonly GroupConfiguration[]): string | undefined {
  return groups.flatMap(({ resources }) => resources).find(({ type }) => !addressTypes.includes(type))?.type;
}
