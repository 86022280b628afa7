/**
 * Extracts the IP address from the arguments of an address resource in haresources, so that the checks can compare
 * addresses.
 */
import { printIPv6, readIPv6 } from '../syntax/ipv6.ts';

/**
 * Returns the address without its prefix length and device, and an IPv6 address in its canonical form. The arguments
 * were split at `::`, which also occurs inside IPv6 addresses, so they are joined first: `['2001:DB8', '1/64/eth0']`
 * gives `2001:db8::1`.
 */
export function addressInArguments(args: readonly string[]): string {
  const text = args.join('::').split('/')[0] ?? '';
  const groups = text.includes(':') ? readIPv6(text) : undefined;
  return groups === undefined ? text : printIPv6(groups);
}
