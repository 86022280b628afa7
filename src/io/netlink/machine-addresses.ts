/** Which addresses belong to the machine itself, whatever the cluster has added to its devices. */
import type { NetworkView } from '../../core/network/view.ts';
import { libc } from '../system/libc.ts';
import { readNetwork } from './network-watch.ts';

/** Address to device. Empty where the kernel cannot be asked. */
export function machineAddresses(): ReadonlyMap<string, string> {
  const system = libc();
  const view = system === undefined ? undefined : readNetwork(system);
  return view?.ok ? permanentAddresses(view.value) : new Map();
}

/**
 * The cluster adds its addresses to a device that works: what came first on one with a gateway was there before. A device
 * that has nothing but service addresses has no gateway.
 */
export function permanentAddresses({ devices, addresses, routes }: NetworkView): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const { index, name, loopback } of devices) {
    if (loopback || !routes.some((route) => route.index === index && route.viaGateway)) continue;
    const onDevice = addresses.filter(
      (candidate) => candidate.index === index && !candidate.address.startsWith('fe80'),
    );
    for (const first of [onDevice.find(isVersion4), onDevice.find((candidate) => !isVersion4(candidate))])
      if (first !== undefined) found.set(first.address, name);
  }
  return found;
}

const isVersion4 = ({ address }: { readonly address: string }): boolean => !address.includes(':');
