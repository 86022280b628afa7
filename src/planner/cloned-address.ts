/**
 * An address whose instances differ (`globally-unique=true`). For `IPaddr2` that once meant the kernel's CLUSTERIP: both nodes answer
 * one address, and each instance is a share of its clients. The own agent does that today; the first instance is also the one that is
 * asked for the address on the network. With `unique_clone_address` each instance has an address of its own.
 */
import { parseBoolean } from '../core/cib/values.ts';
import { clusterAddressType } from '../core/config/resources/cluster-address.ts';
import { isIPv4Address } from '../core/config/syntax/values.ts';
import type { AgentName } from './agent-of.ts';

export interface ClonedAddress {
  /** An address like any other: `ADDRESS/PREFIX/DEVICE`. */
  readonly address?: string;
  /** What stands behind `CLUSTERIP::` in haresources, for one part. */
  readonly clusterAddress?: string;
}

/** How often neighbours are told, and by which program: the own agent needs no advice there. */
const ignoredParameters = /^(arp_\w+|send_arp_opts|run_arping|clusterip_mac_mangle|shares)$/;

/** `undefined`: none, or more is wanted than the own agent can do. */
export function clonedAddress(
  { class: standard, provider, type }: AgentName,
  parameters: Readonly<Record<string, string>>,
  cloneMeta: Readonly<Record<string, string>> = {},
): ClonedAddress | undefined {
  const isStock = provider === 'heartbeat' && (type === 'IPaddr2' || type === 'IPaddr');
  const isBuiltIn = provider === 'pairbeat' && type === clusterAddressType;
  if (standard !== 'ocf' || !(isStock || isBuiltIn) || cloneMeta['globally_unique'] !== 'true') return undefined;
  const {
    ip = '',
    cidr_netmask = '',
    nic = '',
    clusterip_hash,
    mac = '',
    unique_clone_address,
    ...otherParameters
  } = parameters;
  if (Object.keys(otherParameters).some((name) => !ignoredParameters.test(name))) return undefined;
  const [number, count] = [Number(cloneMeta['clone']), Number(cloneMeta['clone_max'])];
  const withPrefixAndDevice = (address: string): string => `${address}/${cidr_netmask}/${nic}`;
  if (parseBoolean(unique_clone_address) === true) {
    const next = offsetAddress(ip, number);
    return next === undefined ? undefined : { address: withPrefixAndDevice(next).replace(/\/+$/, '') };
  }
  if (count < 2) return undefined;
  const options = [
    String(count),
    clusterip_hash ?? (isStock ? 'sourceip-sourceport' : 'sourceip'),
    ...(mac === '' ? [] : [mac === 'auto' ? 'mac' : `mac=${mac}`]),
    `share=${number + 1}${number === 0 && mac === '' ? '+director' : ''}`,
  ];
  return { clusterAddress: [withPrefixAndDevice(ip), ...options].join('::') };
}

function offsetAddress(address: string, distance: number): string | undefined {
  if (!isIPv4Address(address)) return undefined;
  const value = address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0) + distance;
  return [24, 16, 8, 0].map((bits) => Math.floor(value / 2 ** bits) % 256).join('.');
}
