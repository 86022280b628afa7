/**
 * Converts the addresses of ping nodes between text and the socket address structures of the kernel (`struct
 * sockaddr_in` and `struct sockaddr_in6`), for `echo-socket.ts`.
 */
import { readFileSync } from 'node:fs';
import ipaddr from 'ipaddr.js';
import { linux, littleEndian } from '../system/libc.ts';
import type { Family } from './echo.ts';

export interface TargetAddress {
  readonly family: Family;
  /** Four bytes for IPv4, sixteen for IPv6. */
  readonly bytes: Uint8Array;
  /** The index of the device after the `%`. A link-local IPv6 address needs one. */
  readonly scope?: number;
}

/** Returns undefined if the text is not an IP address, for example an unresolved host name. */
export function targetAddress(text: string): TargetAddress | undefined {
  const [address = '', device] = text.split('%');
  // The library rejects a zone such as `eth0.5`.
  if (!ipaddr.isValid(address)) return undefined;
  const parsed = ipaddr.parse(address);
  const scope = device === undefined ? undefined : deviceIndex(device);
  const family = parsed.kind() === 'ipv6' ? 6 : 4;
  return { family, bytes: Uint8Array.from(parsed.toByteArray()), ...(scope === undefined ? {} : { scope }) };
}

/**
 * The address is at offset 4 of `sockaddr_in`, or at offset 8 of `sockaddr_in6`, which has the scope at 24. The port
 * stays 0, because ICMP has none.
 */
export function encodeTarget({ family, bytes, scope = 0 }: TargetAddress): Uint8Array {
  const address = new Uint8Array(family === 4 ? 16 : 28);
  new DataView(address.buffer).setUint16(0, family === 4 ? linux.AF_INET : linux.AF_INET6, littleEndian);
  address.set(bytes, family === 4 ? 4 : 8);
  if (family === 6) new DataView(address.buffer).setUint32(24, scope, littleEndian);
  return address;
}

/** Extracts the sender's IP address from the socket address that the kernel returned with a reply. */
export function decodeSource(family: Family, address: Uint8Array): Uint8Array {
  return family === 4 ? address.slice(4, 8) : address.slice(8, 24);
}

/**
 * Looks a device up in /proc/net/if_inet6, whose columns are address, index in hexadecimal, prefix, scope, flags and
 * name.
 */
function deviceIndex(name: string): number | undefined {
  try {
    const lines = readFileSync('/proc/net/if_inet6', 'latin1').split('\n');
    const found = lines.map((line) => line.trim().split(/\s+/)).find((columns) => columns[5] === name);
    return found === undefined ? undefined : Number.parseInt(found[1]!, 16);
  } catch {
    return undefined;
  }
}
