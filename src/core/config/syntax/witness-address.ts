/**
 * Reads the address of a witness, for the `witness` line of pairbeat.conf and for `pairbeat witness add`. The result is
 * in a canonical form, because the two nodes compare it: `Arbiter` and `arbiter:5403` are the same qnetd.
 */
import type { WitnessConfiguration } from '../runtime/witness.ts';
import { printIPv6, readIPv6 } from './ipv6.ts';

const defaultPorts = { qnetd: 5403, etcd: 2379 } as const;

export interface WitnessAddress {
  /** `HOST:PORT` for qnetd, and `SCHEME://HOST:PORT` for etcd. An IPv6 address is in brackets. */
  readonly text: string;
  /** The name or address, without brackets. */
  readonly host: string;
}

/** Returns undefined if the text is not a valid address. That includes one with a user, a password or a path. */
export function readWitnessAddress(kind: WitnessConfiguration['kind'], text: string): WitnessAddress | undefined {
  const lowerCase = text.toLowerCase();
  if (kind === 'qnetd') return readHostAndPort(readIPv6(lowerCase) ? `[${lowerCase}]` : lowerCase, defaultPorts.qnetd);
  const [, scheme, authority] = /^(https?:\/\/)([^/]+)\/?$/.exec(lowerCase) ?? [];
  const address = readHostAndPort(authority ?? '', defaultPorts.etcd);
  return address === undefined ? undefined : { ...address, text: `${scheme}${address.text}` };
}

function readHostAndPort(text: string, defaultPort: number): WitnessAddress | undefined {
  const [, bracketed, plain, portText] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(text) ?? [];
  const port = portText === undefined ? defaultPort : Number(portText);
  if (port < 1 || port > 65_535) return undefined;
  if (plain !== undefined) return isHost(plain) ? { text: `${plain}:${port}`, host: plain } : undefined;
  const groups = readIPv6(bracketed ?? '');
  return groups === undefined ? undefined : { text: `[${printIPv6(groups)}]:${port}`, host: printIPv6(groups) };
}

/** Accepts an IPv4 address or a host name. Digits and dots that are not an address are a typing error. */
function isHost(text: string): boolean {
  if (!/^[\d.]+$/.test(text)) return text.length <= 253 && /^\w[\w-]*(?:\.\w[\w-]*)*\.?$/.test(text);
  const parts = text.split('.');
  return parts.length === 4 && parts.every((part) => /^(?:0|[1-9]\d*)$/.test(part) && Number(part) <= 255);
}

export const isLoopback = (host: string): boolean => /^(?:127\.[\d.]+|::1|localhost)$/.test(host);

/** The name of a pair becomes part of a key in etcd and of a certificate's subject, which has room for 64 characters. */
export const isWitnessName = (name: string): boolean => /^[A-Za-z0-9][\w.-]{0,63}$/.test(name);
