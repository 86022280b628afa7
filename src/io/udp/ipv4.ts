/**
 * Converts IPv4 addresses between dotted text and the bytes of `struct sockaddr_in` (ip(7)). The UDP links need this
 * because they call the C library's socket functions directly.
 */
import { isIPv4 } from 'node:net';
import { assert } from '../../core/base/assert.ts';
import { linux, littleEndian } from '../system/libc.ts';

export const anyAddress = '0.0.0.0';
export const sockaddrBytes = 16;

export function encodeSockaddr(address: string, port: number): Uint8Array {
  const bytes = new Uint8Array(sockaddrBytes);
  const view = new DataView(bytes.buffer);
  view.setUint16(0, linux.AF_INET, littleEndian);
  view.setUint16(2, port, false);
  bytes.set(encodeAddress(address), 4);
  return bytes;
}

export function decodeSockaddr(bytes: Uint8Array): { readonly address: string; readonly port: number } {
  return { address: decodeAddress(bytes.subarray(4, 8)), port: (bytes[2]! << 8) | bytes[3]! };
}

export function encodeAddress(address: string): Uint8Array {
  assert(isIPv4(address), `expected an IPv4 address, got ${address}`);
  return Uint8Array.from(address.split('.'), Number);
}

export function decodeAddress(bytes: Uint8Array): string {
  return bytes.subarray(0, 4).join('.');
}
