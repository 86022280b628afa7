/**
 * Lists this machine's IP addresses from the kernel's view of the network. The daemon removes the service addresses and
 * advertises the rest for the detour (node/own-addresses.ts).
 *
 * The detour is a route to the peer's other addresses, used when the heartbeat links fail.
 */
import type { NetworkView } from './view.ts';

/**
 * Returns all addresses except those of loopback devices. The first address of each device comes first, so that every
 * network is represented if the list is truncated.
 */
export function ownAddresses({ devices, addresses }: NetworkView): readonly string[] {
  const loopbacks = new Set(devices.filter(({ loopback }) => loopback).map(({ index }) => index));
  const seen = new Map<number, number>();
  const ranked = addresses
    .filter(({ index }) => !loopbacks.has(index))
    .map(({ index, address }) => {
      const rank = seen.get(index) ?? 0;
      seen.set(index, rank + 1);
      return { address, rank };
    });
  return ranked.toSorted((one, other) => one.rank - other.rank).map(({ address }) => address);
}
