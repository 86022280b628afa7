/**
 * Keeps connections to the witness off the service addresses. The kernel prefers the newest IPv6 address as a source,
 * and `IPsrcaddr` has the same effect. Such a connection would fall silent when the address leaves this node.
 */

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv6 } from 'node:net';
import { isInSubnet } from '../../../core/network/subnet.ts';
import { assignedAddresses } from '../../netlink/assigned-addresses.ts';

/** Returns the address to bind, or `undefined` if the kernel's choice is right or the device has no other. */
export async function ownSourceFor(
  address: string,
  port: number,
  serviceAddresses: readonly string[],
): Promise<string | undefined> {
  if (serviceAddresses.length === 0) return undefined;
  // Connecting a UDP socket selects a source, and sends nothing.
  const probe = createSocket(isIPv6(address) ? 'udp6' : 'udp4');
  try {
    probe.connect(port, address);
    await once(probe, 'connect');
    const chosen = probe.address().address;
    return serviceAddresses.includes(chosen) ? replacementFor(chosen, serviceAddresses) : undefined;
  } catch {
    // The TCP connection meets the same error, and reports it.
    return undefined;
  } finally {
    probe.close();
  }
}

/** Prefers an address in the same subnet, because the witness has a route back to that. */
function replacementFor(chosen: string, serviceAddresses: readonly string[]): string | undefined {
  const all = assignedAddresses();
  const service = all.find(({ address }) => address === chosen);
  const own = all
    .filter(({ address, device }) => device.name === service?.device.name && isIPv6(address) === isIPv6(chosen))
    .filter(({ address }) => !address.startsWith('fe80:') && !serviceAddresses.includes(address));
  const neighbour = own.find(({ address, prefixLength }) => isInSubnet(chosen, address, prefixLength));
  return (neighbour ?? own[0])?.address;
}
