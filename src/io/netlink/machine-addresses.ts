/**
 * Determines which IP addresses belong to the machine itself, as opposed to service addresses that the cluster has
 * added. The configuration check uses this to warn about a resource that would take such an address away.
 */
import { textOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import type { NetworkView } from '../../core/network/view.ts';
import { type Libc, libc } from '../system/libc.ts';
import { retainedFlags } from './address-lifetimes.ts';
import { readNetwork } from './network-watch.ts';
import { openRouteSocket } from './route-socket.ts';

export function machineNetwork(): NetworkView | undefined {
  const system = libc();
  const view = system === undefined ? undefined : readNetwork(system);
  return view?.ok === true ? view.value : undefined;
}

/** Returns a map from address to device name. It is empty if the kernel cannot be queried. */
export function machineAddresses(): ReadonlyMap<string, string> {
  // `libc()` gives direct calls into the C library, or undefined on a platform without them.
  const system = libc();
  if (system === undefined) return new Map();
  const view = readNetwork(system);
  if (!view.ok) return new Map();
  const added = addressesWithoutDad(system);
  return permanentAddresses({
    ...view.value,
    addresses: view.value.addresses.filter(({ address }) => !added.has(address)),
  });
}

/** The address agent adds IPv6 addresses with `nodad`. One of them may be the only IPv6 address of its device. */
function addressesWithoutDad(system: Libc): ReadonlySet<string> {
  const socket = openRouteSocket(system);
  if (!socket.ok) return new Set();
  const listed = socket.value.listLifetimes();
  socket.value.close();
  const found = listed.ok ? listed.value.filter(({ flags }) => (flags & retainedFlags.nodad) !== 0) : [];
  return new Set(found.map(({ address }) => textOfAddress(address)));
}

/**
 * Takes the oldest IPv4 and IPv6 address of each device that has a gateway. The cluster adds its addresses to a device
 * that already works, so those were there before. A device with only service addresses has no gateway.
 */
export function permanentAddresses({ devices, addresses, routes }: NetworkView): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const { index, name, loopback } of devices) {
    if (loopback || !routes.some((route) => route.index === index && route.viaGateway)) continue;
    // Link-local IPv6 addresses are skipped, because the kernel generates them and nobody has configured them.
    const onDevice = addresses.filter(
      (candidate) => candidate.index === index && !candidate.address.startsWith('fe80'),
    );
    // The kernel lists the newest IPv6 address first.
    for (const first of [onDevice.find(isVersion4), onDevice.findLast((candidate) => !isVersion4(candidate))])
      if (first !== undefined) found.set(first.address, name);
  }
  return found;
}

const isVersion4 = ({ address }: { readonly address: string }): boolean => !address.includes(':');
