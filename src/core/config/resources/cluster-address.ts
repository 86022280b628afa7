/**
 * Parses a cluster address, which is one IP address that both nodes serve at once:
 *
 *  CLUSTERIP::ADDRESS/PREFIX/DEVICE[::SHARES][::HASH][::mac[=HARDWARE ADDRESS]]
 *
 * The clients are divided by a hash into shares. The address itself is on both nodes, but each share must be on only
 * one, and so must the director, which is the node that the network resolves the address to. The haresources parser
 * therefore turns the line into one group per share and one for the director. These groups fail over like any other.
 */
import { failure, type Result, success } from '../../base/result.ts';
import { groupKey, type NodeName } from '../../base/types.ts';
import type { GroupConfiguration, ResourceConfiguration } from '../configuration.ts';
import { isIPv4Address } from '../syntax/values.ts';

export const clusterAddressType = 'CLUSTERIP';

export const clusterAddressHashes = ['sourceip', 'sourceip-sourceport', 'sourceip-sourceport-destport'] as const;
export type ClusterAddressHash = (typeof clusterAddressHashes)[number];

export interface ClusterAddress {
  /** The address with its prefix length and device, such as `192.168.1.100/24/eth0`. */
  readonly place: string;
  readonly ip: string;
  readonly shares: number;
  /** The fields of a packet from which its share is computed. */
  readonly hash: ClusterAddressHash;
  /**
   * The hardware address at which both nodes receive every packet; `auto` derives one from the IP address. If absent, a
   * director is used.
   */
  readonly mac?: string;
  /** The part that this resource stands for. Present only in the groups that were generated from the line. */
  readonly part?: ClusterAddressPart;
  /**
   * Present on a share written `share=N+director`: the node that has this share is also the director. Such shares are
   * generated in crm mode for a cloned address, which has no separate resource for the director.
   */
  readonly leads?: true;
}

/** The director, or the number of a share, counted from 1. */
export type ClusterAddressPart = 'director' | number;

/** The same limit as that of the kernel's former CLUSTERIP target. */
const sharesMax = 16;
const defaultShares = 8;

export function readClusterAddress(args: readonly string[]): Result<ClusterAddress> {
  const text = args.join('::');
  const slash = text.indexOf('/');
  // An IPv6 address contains `::`, so the options can begin only after the prefix length.
  const end = text.indexOf('::', Math.max(0, slash));
  const place = end < 0 ? text : text.slice(0, end);
  const words = end < 0 ? [] : text.slice(end + 2).split('::');
  const ip = place.split('/')[0] ?? '';
  const isVersion6 = ip.includes(':');
  if (isVersion6 ? slash < 0 || !/^[0-9a-f:.]+$/i.test(ip) : !isIPv4Address(ip))
    return failure('cluster-address-invalid', { word: ip === '' ? text : ip });
  let found: ClusterAddress = { place, ip, shares: defaultShares, hash: 'sourceip' };
  for (const word of words) {
    const option = readOption(word);
    if (option === undefined || (isVersion6 && option.mac !== undefined))
      return failure('cluster-address-invalid', { word });
    found = { ...found, ...option };
  }
  return success(found);
}

function readOption(word: string): Partial<ClusterAddress> | undefined {
  const hash = clusterAddressHashes.find((name) => name === word.toLowerCase());
  if (hash !== undefined) return { hash };
  if (/^\d{1,2}$/.test(word) && Number(word) >= 2 && Number(word) <= sharesMax) return { shares: Number(word) };
  if (word === 'mac') return { mac: 'auto' };
  const mac = /^mac=((?:[0-9a-f]{2}:){5}[0-9a-f]{2})$/i.exec(word)?.[1];
  if (mac !== undefined) return { mac: mac.toLowerCase() };
  if (word === 'director') return { part: 'director' };
  const [, share, leads] = /^share=(\d{1,2})(\+director)?$/.exec(word) ?? [];
  if (share === undefined) return undefined;
  return { part: Number(share), ...(leads === undefined ? {} : { leads: true }) };
}

/**
 * Returns one group for each part. The node named in the line gets the director and the odd shares, and its peer gets
 * the even shares. `firstIndex` is the position of the first of these groups among all groups of haresources.
 */
export function clusterAddressGroups(
  resource: ResourceConfiguration,
  address: ClusterAddress,
  owner: NodeName,
  nodes: readonly NodeName[],
  firstIndex: number,
): GroupConfiguration[] {
  const other = nodes.find((node) => node !== owner) ?? owner;
  const shares = Array.from({ length: address.shares }, (_, at) => at + 1);
  // With a shared hardware address, both nodes receive every packet, so no director is needed.
  const parts: readonly ClusterAddressPart[] = address.mac === undefined ? ['director', ...shares] : shares;
  return parts.map((part, at) => ({
    key: groupKey(clusterAddressKey(address.ip, part)),
    index: firstIndex + at,
    owner: part === 'director' || part % 2 === 1 ? owner : other,
    resources: [partOf(resource, part)],
  }));
}

/** Returns the group key of a part, such as `192.168.1.100#director` or `192.168.1.100#3`. */
export const clusterAddressKey = (ip: string, part: ClusterAddressPart): string => `${ip}#${part}`;

export function clusterAddressPartOf(
  key: string,
): { readonly ip: string; readonly part: ClusterAddressPart } | undefined {
  const match = /^([0-9a-fA-F.:]+)#(director|\d{1,2})$/.exec(key);
  if (match === null) return undefined;
  return { ip: match[1]!, part: match[2] === 'director' ? 'director' : Number(match[2]) };
}

function partOf(resource: ResourceConfiguration, part: ClusterAddressPart): ResourceConfiguration {
  const word = part === 'director' ? part : `share=${part}`;
  return { ...resource, written: `${resource.written}::${word}`, args: [...resource.args, word] };
}
