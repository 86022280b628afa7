/**
 * Parses the parameters of one part of a CLUSTERIP address, which both nodes serve (see `../CLUSTERIP.ts`). A part is a
 * share of the clients, or the role of director, the node that answers ARP. `leads` marks a share that is also the
 * director. This file converts haresources arguments into OCF parameters, and OCF parameters into a validated request.
 */
import { failure, type Result, success } from '../../src/core/base/result.ts';
import {
  type ClusterAddress,
  type ClusterAddressPart,
  readClusterAddress,
} from '../../src/core/config/resources/cluster-address.ts';
import { bytesOfAddress } from '../ipaddr/address-text.ts';
import { type AddressRequest, requestFromParameters } from '../ipaddr/parameters.ts';

type Parameters = Readonly<Record<string, string>>;

export interface PartRequest extends Omit<ClusterAddress, 'part' | 'place'> {
  readonly part: ClusterAddressPart;
  /** The address with its requested device and netmask. */
  readonly address: AddressRequest;
}

export function parametersFromArguments(args: readonly string[]): Result<Parameters> {
  const read = readClusterAddress(args);
  if (!read.ok) return read;
  const { place, shares, hash, mac, part = '', leads } = read.value;
  const [ip = '', netmask = '', nic = ''] = place.split('/');
  const named = {
    ip,
    cidr_netmask: netmask,
    nic,
    shares: `${shares}`,
    clusterip_hash: hash,
    mac: mac ?? '',
    part: leads === true ? `${part}+director` : `${part}`,
  };
  return success(Object.fromEntries(Object.entries(named).filter(([, value]) => value !== '')));
}

export function partFromParameters(parameters: Parameters): Result<PartRequest> {
  const { ip = '', cidr_netmask, nic } = parameters;
  const address = requestFromParameters({
    ip,
    ...(cidr_netmask === undefined ? {} : { cidr_netmask }),
    ...(nic === undefined ? {} : { nic }),
  });
  if (!address.ok) return address;
  const { shares = '', clusterip_hash: hash = '', mac = '', part = '' } = parameters;
  const options = [shares, hash, mac === '' ? '' : mac === 'auto' ? 'mac' : `mac=${mac}`].filter(
    (option) => option !== '',
  );
  // Reuse the haresources parser for validation. The slash separates an IPv6 address from its options.
  const read = readClusterAddress([
    `${ip}/${cidr_netmask ?? ''}`,
    ...options,
    part === 'director' ? part : `share=${part}`,
  ]);
  if (!read.ok) return read;
  const found = read.value.part;
  if (found === undefined || (found !== 'director' && (found < 1 || found > read.value.shares)))
    return failure('cluster-address-invalid', { word: part });
  const { place: _, part: __, ...rest } = read.value;
  const shared = rest.mac === 'auto' ? { mac: hardwareFor(ip) } : {};
  return success({ ...rest, ...shared, part: found, address: address.value });
}

/** Returns the parts that one resource runs: its share, and the director role if that is combined with the share. */
export const partsOf = ({ part, leads }: PartRequest): ClusterAddressPart[] =>
  leads === true ? [part, 'director'] : [part];

export const isOfDirector = ({ part, leads }: PartRequest): boolean => part === 'director' || leads === true;

/**
 * Derives a locally administered unicast hardware address from the IP address. No device sends from it, so switches
 * flood its frames to all ports and both nodes receive them.
 */
function hardwareFor(ip: string): string {
  const bytes = bytesOfAddress(ip) ?? new Uint8Array(4);
  return [0x02, 0x00, ...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join(':');
}
