/**
 * Tests whether an IPv4 or IPv6 address lies in a subnet, with both given as text. reachability.ts uses it to find the
 * route of a service address. An address never matches a subnet of the other family.
 */
import { readIPv6 } from '../config/syntax/ipv6.ts';

export function isInSubnet(address: string, network: string, prefixLength: number): boolean {
  const [one, other] = [bitsOf(address), bitsOf(network)];
  return one.length > 0 && one.length === other.length && one.slice(0, prefixLength) === other.slice(0, prefixLength);
}

/** Returns the address as a string of binary digits. It is empty for an invalid IPv6 address. */
function bitsOf(address: string): string {
  const isVersion6 = address.includes(':');
  const parts = isVersion6 ? (readIPv6(address) ?? []) : address.split('.').map(Number);
  return parts.map((part) => part.toString(2).padStart(isVersion6 ? 16 : 8, '0')).join('');
}
