/**
 * Encodes and decodes `pbaddr`, the keepalive field with a node's unicast port and its own addresses, separated by
 * spaces. The peer sends to them when all heartbeat links fail (the detour). The sender leaves out service addresses,
 * which may be on either node.
 */
import { printIPv6, readIPv6 } from '../../config/syntax/ipv6.ts';

/** Further addresses are neither sent nor used. */
export const addressesMax = 16;

export function encodeAddresses(port: number, addresses: readonly string[]): string {
  return addresses.length === 0 ? '' : [port, ...addresses.slice(0, addressesMax)].join(' ');
}

/** Returns each valid address as `address:port`, the form in which a packet's source is written. */
export function decodeAddresses(text: string): readonly string[] {
  const [port = '', ...addresses] = text.split(' ');
  if (!/^\d{1,5}$/.test(port) || Number(port) < 1 || Number(port) > 65_535) return [];
  return addresses.slice(0, addressesMax).flatMap((address) => {
    const plain = canonicalAddress(address);
    return plain === undefined ? [] : [`${plain.includes(':') ? `[${plain}]` : plain}:${Number(port)}`];
  });
}

/** Returns the canonical spelling of a unicast address that another machine could reach, or `undefined`. */
export function canonicalAddress(text: string): string | undefined {
  if (text.includes(':')) {
    const groups = readIPv6(text);
    if (groups === undefined) return undefined;
    // Excludes link-local addresses (fe80::/10), multicast (ff00::/8) and ::/96, which includes the loopback.
    const first = groups[0]!;
    const isUsable = (first & 0xffc0) !== 0xfe80 && first < 0xff00 && groups.slice(0, 6).some((group) => group !== 0);
    return isUsable ? printIPv6(groups) : undefined;
  }
  const parts = /^\d{1,3}(\.\d{1,3}){3}$/.test(text) ? text.split('.').map(Number) : [];
  const [first = 0] = parts;
  if (parts.length !== 4 || parts.some((part) => part > 255)) return undefined;
  return first === 0 || first === 127 || first >= 224 ? undefined : parts.join('.');
}
