/**
 * Converts IP addresses between text and bytes in network order, and does subnet arithmetic, for the built-in address
 * agents. It accepts only the forms that the `ip` command prints and accepts.
 */
import ipaddr from 'ipaddr.js';

/**
 * Parses an address. Returns `undefined` for anything else, including octal numbers, shortened IPv4 forms and IPv6
 * zones.
 */
export function bytesOfAddress(text: string): Uint8Array | undefined {
  if (ipaddr.IPv4.isValidFourPartDecimal(text)) return Uint8Array.from(ipaddr.IPv4.parse(text).toByteArray());
  if (text.includes('%') || !ipaddr.IPv6.isValid(text)) return undefined;
  return Uint8Array.from(ipaddr.IPv6.parse(text).toByteArray());
}

export function textOfAddress(bytes: Uint8Array): string {
  if (bytes.length === 4) return bytes.join('.');
  return new ipaddr.IPv6(Array.from(bytes)).toRFC5952String();
}

/**
 * Converts a netmask such as `255.255.255.0` into its prefix length. Returns `undefined` if the mask is not contiguous.
 */
export function prefixOfNetmask(text: string): number | undefined {
  const bytes = bytesOfAddress(text);
  if (bytes?.length !== 4) return undefined;
  const bits = Array.from(bytes, (byte) => byte.toString(2).padStart(8, '0')).join('');
  return /^1*0*$/.test(bits) ? bits.lastIndexOf('1') + 1 : undefined;
}

export function isInSubnet(address: Uint8Array, network: Uint8Array, prefixLength: number): boolean {
  if (address.length !== network.length) return false;
  return address.every((byte, index) => {
    const mask = maskByte(prefixLength, index);
    return (byte & mask) === ((network[index] ?? 0) & mask);
  });
}

/** Returns the address with its host bits cleared. */
export function networkOf(address: Uint8Array, prefixLength: number): Uint8Array {
  return address.map((byte, index) => byte & maskByte(prefixLength, index));
}

/** Returns the last address of an IPv4 subnet. A /31 or /32 subnet has no broadcast address (RFC 3021). */
export function broadcastOf(address: Uint8Array, prefixLength: number): Uint8Array | undefined {
  if (address.length !== 4 || prefixLength > 30) return undefined;
  return address.map((byte, index) => byte | (~maskByte(prefixLength, index) & 0xff));
}

function maskByte(prefixLength: number, index: number): number {
  const bits = Math.min(8, Math.max(0, prefixLength - index * 8));
  return (0xff << (8 - bits)) & 0xff;
}
