/** Reads the nodes and the service addresses from the variables, and compares them with the container's network. */
import { isIP } from 'node:net';
import { bytesOfAddress, isInSubnet } from '../../resource-agents/ipaddr/address-text.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import { addressIn, type NetworkView } from '../core/network/view.ts';
import { type Environment, invalid, missing, wordsOf } from './variables.ts';

export interface Member {
  readonly name: string;
  readonly address: string;
}

export interface Pair {
  readonly self: Member;
  readonly peer: Member;
  readonly preferred: Member;
  /** The device that has this node's address. */
  readonly device: string;
}

const canonical = (text: string): string | undefined =>
  isIP(text) === 0 || text.includes('%') ? undefined : addressIn({ args: [text] });

export function readPair(environment: Environment, network: NetworkView): Result<Pair> {
  const refuse = (reason: string): Result<never> => invalid('PAIRBEAT_NODES', reason);
  const members: Member[] = [];
  for (const word of wordsOf(environment, 'PAIRBEAT_NODES')) {
    const [, name, text = ''] = /^(?:([a-z][a-z0-9.-]{0,62})=)?(.*)$/.exec(word.toLowerCase()) ?? [];
    const address = canonical(text);
    if (address === undefined) return refuse(`"${word}" is neither an IP address nor NAME=ADDRESS`);
    // A name from the position would make both hosts the same node if each listed itself first.
    members.push({ name: name ?? `ip-${address.replace(/[.:]/g, '-')}`, address });
  }
  const [first, second] = members;
  if (first === undefined) return missing('PAIRBEAT_NODES');
  if (second === undefined || members.length > 2) return refuse(`it must list two hosts, not ${members.length}`);
  if (first.name === second.name || first.address === second.address) return refuse('it lists one host twice');
  if (isIP(first.address) !== isIP(second.address)) return refuse('it mixes IPv4 and IPv6');
  const [self, peer] = deviceWith(first.address, network) === undefined ? [second, first] : [first, second];
  const device = deviceWith(self.address, network);
  if (device === undefined)
    return failure('container-not-a-node', { addresses: network.addresses.map(({ address }) => address).join(', ') });
  if (deviceWith(peer.address, network) !== undefined) return refuse('both addresses belong to this host');
  return success({ self, peer, preferred: first, device });
}

/** Returns the addresses as resources of haresources. */
export function readAddresses(environment: Environment, pair: Pair, network: NetworkView): Result<string[]> {
  const refuse = (reason: string): Result<never> => invalid('PAIRBEAT_ADDRESSES', reason);
  const resources = new Map<string, string>();
  for (const word of wordsOf(environment, 'PAIRBEAT_ADDRESSES')) {
    const [, text = '', prefix, device] = /^([^/]+)(?:\/([1-9]\d*)(?:\/([^/]+))?)?$/.exec(word) ?? [];
    const address = canonical(text);
    const isVersion6 = isIP(text) === 6;
    if (address === undefined || Number(prefix) > (isVersion6 ? 128 : 32))
      return refuse(`"${word}" is not ADDRESS, ADDRESS/PREFIX or ADDRESS/PREFIX/DEVICE`);
    if (resources.has(address)) return refuse(`it lists ${address} twice`);
    if (address === pair.self.address || address === pair.peer.address)
      return refuse(`${address} is the own address of a host, but a service address must be unused`);
    if (device !== undefined && !network.devices.some(({ name }) => name === device))
      return refuse(`this host has no device ${device}`);
    if (device === undefined && !isOnLink(address, network))
      return refuse(`${address} is on no network of this host; if that is intended, write ADDRESS/PREFIX/DEVICE`);
    resources.set(address, `${isVersion6 ? 'IPv6addr::' : ''}${address}${word.slice(text.length)}`);
  }
  return resources.size === 0 ? missing('PAIRBEAT_ADDRESSES') : success([...resources.values()]);
}

export function isOnLink(address: string, { addresses, routes }: NetworkView): boolean {
  const bytes = bytesOfAddress(address);
  const isIn = (text: string, prefixLength: number): boolean => {
    const network = bytesOfAddress(text);
    return bytes !== undefined && network?.length === bytes.length && isInSubnet(bytes, network, prefixLength);
  };
  return (
    addresses.some((own) => isIn(own.address, own.prefixLength)) ||
    routes.some((route) => !route.viaGateway && isIn(route.destination, route.prefixLength))
  );
}

function deviceWith(address: string, { addresses, devices }: NetworkView): string | undefined {
  const index = addresses.find((own) => own.address === address)?.index;
  return devices.find((device) => device.index === index && !device.loopback)?.name;
}
