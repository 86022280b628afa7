/**
 * Keeps connections to the witness off the service addresses. The kernel prefers the newest IPv6 address as a source,
 * and `IPsrcaddr` has the same effect. Such a connection would fall silent when the address leaves this node.
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { isInSubnet } from '../../../core/network/subnet.ts';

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
  // An address with a label is listed under a name such as `eth0:1`.
  const all = Object.entries(networkInterfaces()).flatMap(([name, entries = []]) =>
    entries.map((entry) => ({ ...entry, device: name.split(':')[0] })),
  );
  const service = all.find(({ address }) => address === chosen);
  const own = all.filter(
    ({ address, family, device, scopeid = 0 }) =>
      device === service?.device && family === service?.family && scopeid === 0 && !serviceAddresses.includes(address),
  );
  const neighbour = own.find(({ address, cidr }) => isInSubnet(chosen, address, Number(cidr?.split('/')[1])));
  return (neighbour ?? own[0])?.address;
}
