/**
 * Translates a clone of an IP address with `globally-unique=true` into a resource for Pairbeat's built-in agents, while
 * the planner (the process that stores the CIB) prepares a configuration.
 *
 * With `IPaddr2`, such a clone used to mean the kernel's CLUSTERIP: both nodes answer one address, and each instance
 * serves a share of the clients. The built-in cluster address agent does that now. Its first instance is also the
 * director, which answers ARP requests for the address. With `unique_clone_address`, each instance gets an address of
 * its own instead.
 */
import { parseBoolean } from '../core/cib/values.ts';
import { clusterAddressType } from '../core/config/resources/cluster-address.ts';
import { isIPv4Address } from '../core/config/syntax/values.ts';
import type { AgentName } from './agent-of.ts';

export interface ClonedAddress {
  /** An ordinary address: `ADDRESS/PREFIX/DEVICE`. */
  readonly address?: string;
  /** The arguments of one share, as they follow `CLUSTERIP::` in haresources. */
  readonly clusterAddress?: string;
}

/** Parameters that the built-in agent does not need, such as those that tune ARP announcements. */
const ignoredParameters = /^(arp_\w+|send_arp_opts|run_arping|clusterip_mac_mangle|shares)$/;

/** Returns undefined if the resource is no such clone, or has parameters that the built-in agents do not support. */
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
  // The meta attribute `clone` is the number of this instance, counted from 0.
  const [number, count] = [Number(cloneMeta['clone']), Number(cloneMeta['clone_max'])];
  const withPrefixAndDevice = (address: string): string => `${address}/${cidr_netmask}/${nic}`;
  if (parseBoolean(unique_clone_address) === true) {
    const next = offsetAddress(ip, number);
    return next === undefined ? undefined : { address: withPrefixAndDevice(next).replace(/\/+$/, '') };
  }
  // A single instance has nobody to share the clients with, so it is treated like an address that is not cloned.
  if (count < 2) return undefined;
  // Instance 0 of 2 of IPaddr2 gives `ADDRESS/PREFIX/DEVICE::2::sourceip-sourceport::share=1+director`. With `mac`, the
  // nodes share one MAC address and both answer ARP, so `+director` is not needed.
  const options = [
    String(count),
    // The hash assigns clients to shares. The stock and the built-in agent have different defaults for it.
    clusterip_hash ?? (isStock ? 'sourceip-sourceport' : 'sourceip'),
    ...(mac === '' ? [] : [mac === 'auto' ? 'mac' : `mac=${mac}`]),
    `share=${number + 1}${number === 0 && mac === '' ? '+director' : ''}`,
  ];
  return { clusterAddress: [withPrefixAndDevice(ip), ...options].join('::') };
}

/**
 * Returns the address that is `distance` higher, so that instance 2 of 10.0.0.5 gets 10.0.0.7. Only IPv4 is supported.
 */
function offsetAddress(address: string, distance: number): string | undefined {
  if (!isIPv4Address(address)) return undefined;
  const value = address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0) + distance;
  return [24, 16, 8, 0].map((bits) => Math.floor(value / 2 ** bits) % 256).join('.');
}
