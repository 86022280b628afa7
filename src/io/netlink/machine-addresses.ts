/**
 * Determines which IP addresses belong to the machine itself, as opposed to service addresses that the cluster has
 * added. The configuration check uses this to warn about a resource that would take such an address away.
 */
import type { NetworkView } from '../../core/network/view.ts';
import { libc } from '../system/libc.ts';
import { readNetwork } from './network-watch.ts';

/** Returns a map from address to device name. It is empty if the kernel cannot be queried. */
export function machineAddresses(): ReadonlyMap<string, string> {
  // `libc()` gives direct calls into the C library, or undefined on a platform without them.
  const system = libc();
  const view = system === undefined ? undefined : readNetwork(system);
  return view?.ok ? permanentAddresses(view.value) : new Map();
}

/**
 * Takes the first IPv4 and IPv6 address of each device that has a gateway. The cluster adds its addresses to a device
 * that already works, so the first ones were there before. A device with only service addresses has no gateway.
 */
export function permanentAddresses({ devices, addresses, routes }: NetworkView): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const { index, name, loopback } of devices) {
    if (loopback || !routes.some((route) => route.index === index && route.viaGateway)) continue;
    // Link-local IPv6 addresses are skipped, because the kernel generates them and nobody has configured them.
    const onDevice = addresses.filter(
      (candidate) => candidate.index === index && !candidate.address.startsWith('fe80'),
    );
    for (const first of [onDevice.find(isVersion4), onDevice.find((candidate) => !isVersion4(candidate))])
      if (first !== undefined) found.set(first.address, name);
  }
  return found;
}

const isVersion4 = ({ address }: { readonly address: string }): boolean => !address.includes(':');
