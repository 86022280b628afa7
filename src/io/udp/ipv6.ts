/**
 * Converts IPv6 addresses between text and the bytes of `struct sockaddr_in6` (ipv6(7)). The UDP links need this
 * because they call the C library's socket functions directly.
 *
 * The structure has the family at offset 0, the port in network byte order at 2, the address at 8 and the scope at 24.
 * `readIPv6` parses text into eight 16-bit groups. `printIPv6` writes them in the canonical form of RFC 5952, so that
 * addresses can be compared as strings.
 */
import { assert } from '../../core/base/assert.ts';
import { printIPv6, readIPv6 } from '../../core/config/syntax/ipv6.ts';
import { linux, littleEndian } from '../system/libc.ts';

export const anyAddress6 = '::';
export const sockaddr6Bytes = 28;

/** `scopeId` is a device index. The kernel uses it only for link-local addresses and groups. */
export function encodeSockaddr6(address: string, port: number, scopeId: number): Uint8Array {
  const bytes = new Uint8Array(sockaddr6Bytes);
  const view = new DataView(bytes.buffer);
  view.setUint16(0, linux.AF_INET6, littleEndian);
  view.setUint16(2, port, false);
  bytes.set(encodeAddress6(address), 8);
  view.setUint32(24, scopeId, littleEndian);
  return bytes;
}

export function decodeSockaddr6(bytes: Uint8Array): { readonly address: string; readonly port: number } {
  const groups = Array.from({ length: 8 }, (_, index) => (bytes[8 + 2 * index]! << 8) | bytes[9 + 2 * index]!);
  return { address: printIPv6(groups), port: (bytes[2]! << 8) | bytes[3]! };
}

/** Normalizes an address as Node reports it, possibly with a suffix such as `%eth0`, to the spelling of `printIPv6`. */
export function plainAddress6(text: string): string {
  const groups = readIPv6(text.split('%')[0]!);
  return groups === undefined ? text : printIPv6(groups);
}

export function encodeAddress6(address: string): Uint8Array {
  const groups = readIPv6(address);
  assert(groups !== undefined, `expected an IPv6 address, got ${address}`);
  return Uint8Array.from(groups.flatMap((group) => [group >> 8, group & 0xff]));
}
