/**
 * Tells the addresses of the built-in agent from all other resources, which are called services here. The kernel can remove an
 * address when a node's lease ends, but only a watchdog or a fence device can end a service.
 */
import type { GroupConfiguration, ResourceConfiguration } from '../configuration.ts';
import { addressTypes } from './address-types.ts';

/**
 * Returns whether the agent host can give this resource a lifetime that ends with the lease.
 *
 * In crm mode, `ocf:heartbeat:IPaddr2` with no parameters but `ip`, `cidr_netmask` and `nic` has the kind `script`. With
 * others it is a `call`, which does not count, because the stock script runs it wherever that is installed.
 */
export const canKernelEnd = ({ kind, type }: ResourceConfiguration): boolean =>
  addressTypes.some((name) => type === (kind === 'call' ? `ocf:pairbeat:${name}` : name));

/** Returns the type of the first resource that is not an address, or undefined if all are addresses. */
export function firstService(groups: readonly GroupConfiguration[]): string | undefined {
  return groups.flatMap(({ resources }) => resources).find((resource) => !canKernelEnd(resource))?.type;
}
