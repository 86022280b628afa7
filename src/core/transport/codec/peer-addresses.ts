/**
 * `pbaddr`: the port on which a node hears what comes by unicast, and its own addresses, with blanks between them. Those of
 * services are not among them: they may be on either node.
 */
import { printIPv6, readIPv6 } from '../../config/syntax/ipv6.ts';

/** More are neither told nor asked. */
export const addressesMax = 16;

export function encodeAddresses(port: number, addresses: readonly string[]): string {
  return addresses.length === 0 ? '' : [port, ...addresses.slice(0, addressesMax)].join(' ');
}

/** As `address:port`, the way in which the source of a packet is written; whatever is no address is left out. */
export function decodeAddresses(text: string): readonly string[] {
  const [port = '', ...addresses] = text.split(' ');
  if (!/^\d{1,5}$/.test(port) || Number(port) < 1 || Number(port) > 65_535) return [];
  return addresses.slice(0, addressesMax).flatMap((address) => {
    const plain = canonicalAddress(address);
    return plain === undefined ? [] : [`${plain.includes(':') ? `[${plain}]` : plain}:${Number(port)}`];
  });
}

/** An address in its one spelling, if it is one at which another machine can be reached. */
export function canonicalAddress(text: string): string | undefined {
  if (text.includes(':')) {
    const groups = readIPv6(text);
    if (groups === undefined) return undefined;
    // Not without a device: fe80::/10. To nobody or to many: ::/96, ff00::/8. Never on the wire: ::1.
    const first = groups[0]!;
    const isUsable = (first & 0xffc0) !== 0xfe80 && first < 0xff00 && groups.slice(0, 6).some((group) => group !== 0);
    return isUsable ? printIPv6(groups) : undefined;
  }
  const parts = /^\d{1,3}(\.\d{1,3}){3}$/.test(text) ? text.split('.').map(Number) : [];
  const [first = 0] = parts;
  if (parts.length !== 4 || parts.some((part) => part > 255)) return undefined;
  return first === 0 || first === 127 || first >= 224 ? undefined : parts.join('.');
}
