/** Derives the links of a new pair and the place of its address from both hosts' addresses and routes. It is pure. */
import ipaddr from 'ipaddr.js';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ServiceAddress } from '../../setup-files.ts';
import type { Both, DeviceAddress, HostNetworks } from './host.ts';

export type Link = Both<DeviceAddress>;

export interface Placement {
  readonly address: ServiceAddress;
  readonly devices: Both<string>;
  /** The address is in no network of the hosts, so something else must route it to the active node. */
  readonly isRouted: boolean;
}

const linksMax = 4;
/** The devices of containers and guests come and go with their managers. */
const guestDevice = /^(docker|veth|virbr|br-[0-9a-f]{12}$|podman|cni|flannel|cali|cilium|kube-|lx[cd]br|incusbr)/;

const isIPv6 = (ip: string): boolean => ip.includes(':');
const bitsOf = (ip: string): number => (isIPv6(ip) ? 128 : 32);

const contains = (network: DeviceAddress, ip: string): boolean =>
  isIPv6(network.ip) === isIPv6(ip) && ipaddr.parse(ip).match(ipaddr.parse(network.ip), network.prefix);

const routeTo = ({ routes }: HostNetworks, ip: string): HostNetworks['routes'][number] | undefined =>
  routes.find((route) => contains(route, ip));

export const isHostAddress = (ip: string): boolean =>
  !['unspecified', 'broadcast', 'multicast', 'loopback', 'ipv4Mapped', ...(isIPv6(ip) ? ['linkLocal'] : [])].includes(
    ipaddr.parse(ip).range(),
  );

/** Reads `IP[/PREFIX]`. */
export function readAddress(text: string): ServiceAddress | undefined {
  const [, typed = '', digits] = /^([\da-f:.]+)(?:\/([1-9]\d{0,2}))?$/i.exec(text) ?? [];
  if (!ipaddr.IPv4.isValidFourPartDecimal(typed) && !ipaddr.IPv6.isValid(typed)) return undefined;
  const ip = ipaddr.parse(typed).toString();
  if (!isHostAddress(ip) || Number(digits) > bitsOf(ip)) return undefined;
  return digits === undefined ? { ip } : { ip, prefix: Number(digits) };
}

/** An address that both hosts have, as on docker0, belongs to two separate networks. */
const ownAddresses = (host: HostNetworks, other: HostNetworks): DeviceAddress[] =>
  host.addresses
    .filter(({ ip, isUsable }) => isUsable && !other.addresses.some((address) => address.ip === ip))
    .map(({ device, ip, prefix }) => ({ device, ip, prefix }));

const addressesText = (hosts: readonly HostNetworks[]): string =>
  hosts
    .map(({ name, addresses }) => {
      const usable = addresses.filter(({ isUsable }) => isUsable).slice(0, 8);
      return `${name} has ${usable.map(({ ip, prefix, device }) => `${ip}/${prefix} on ${device}`).join(', ') || 'no address'}`;
    })
    .join('; ');

/** Returns one link for each device, and prefers direct networks and IPv4. `devices` limits those of the first host. */
export function findLinks(hosts: Both<HostNetworks>, devices: readonly string[]): Result<readonly Link[]> {
  const [here, there] = hosts;
  const isDirect = ([near, far]: Link): boolean => contains(near, far.ip) && contains(far, near.ip);
  const isRouted = ([near, far]: Link): boolean =>
    isIPv6(near.ip) === isIPv6(far.ip) &&
    routeTo(here, far.ip)?.device === near.device &&
    routeTo(there, near.ip)?.device === far.device;
  const isWanted = (link: Link): boolean =>
    devices.length > 0 ? devices.includes(link[0].device) : !link.some(({ device }) => guestDevice.test(device));
  const rank = (link: Link): number => (isDirect(link) ? 0 : 2) + Number(isIPv6(link[0].ip));
  const farEnds = ownAddresses(there, here);
  const candidates = ownAddresses(here, there)
    .flatMap((near) => farEnds.map((far): Link => [near, far]))
    .filter((link) => isWanted(link) && (isDirect(link) || isRouted(link)))
    .sort((left, right) => rank(left) - rank(right));
  const links: Link[] = [];
  for (const link of candidates)
    if (!links.some(([near, far]) => near.device === link[0].device || far.device === link[1].device)) links.push(link);
  const device = devices.find((name) => !links.some(([near]) => near.device === name));
  if (links.length > 0 && device === undefined) return success(links.slice(0, Math.max(linksMax, devices.length)));
  return failure('init-no-network', { addresses: addressesText(hosts), ...(device !== undefined && { device }) });
}

/** For a peer of which only the address is known. Its device is assumed to have the same name. */
export function linkToAddress(here: HostNetworks, ip: string): Link | undefined {
  if (!isHostAddress(ip) || here.addresses.some((own) => own.ip === ip)) return undefined;
  const device = routeTo(here, ip)?.device;
  const usable = here.addresses.filter((own) => own.isUsable && own.device === device && isIPv6(own.ip) === isIPv6(ip));
  const near = usable.find((own) => contains(own, ip)) ?? usable[0];
  return near && [near, { ...near, ip }];
}

/** The line with which the node at `from` sends to `to`. */
export const linkLine = (from: DeviceAddress, to: DeviceAddress): string =>
  `${isIPv6(to.ip) ? 'ucast6' : 'ucast'} ${from.device} ${to.ip}`;

export const linkLines = (links: readonly Link[]): string[] =>
  links.flatMap(([near, far]) => [linkLine(far, near), linkLine(near, far)]);

export const linkText = ([near, far]: Link): string => `${near.ip} (${near.device}) - ${far.ip} (${far.device})`;

export function placeAddress(hosts: Both<HostNetworks>, { ip, prefix }: ServiceAddress): Result<Placement> {
  const [here, there] = hosts;
  const owner = hosts.find(({ addresses }) => addresses.some((address) => address.ip === ip));
  if (owner !== undefined) return failure('init-address-in-use', { address: ip, owner: owner.name });
  const outside = failure('init-address-outside', { address: ip, bits: bitsOf(ip), addresses: addressesText(hosts) });
  const [near, far] = [routeTo(here, ip), routeTo(there, ip)];
  if (near === undefined || far === undefined) return outside;
  const hasOwnAddress = (host: HostNetworks, other: HostNetworks, name: string): boolean =>
    !guestDevice.test(name) && ownAddresses(host, other).some(({ device }) => device === name);
  if (!hasOwnAddress(here, there, near.device) || !hasOwnAddress(there, here, far.device)) return outside;
  const isRouted = [near, far].some((route) => route.viaGateway || route.prefix === 0);
  if (isRouted && prefix !== bitsOf(ip)) return outside;
  const network = `${near.ip}/${near.prefix}`;
  if (!isRouted && near.prefix < bitsOf(ip) - 1) {
    const isBroadcast = !isIPv6(ip) && ipaddr.IPv4.broadcastAddressFromCIDR(network).toString() === ip;
    if (ip === near.ip || isBroadcast) return failure('init-address-reserved', { address: ip, network });
  }
  // Any other prefix would add a route that the hosts do not have now.
  if (prefix !== undefined && prefix !== near.prefix && prefix !== bitsOf(ip))
    return failure('init-address-prefix', { address: ip, prefix, network });
  // With a prefix but no device, an address whose device is missing would go to that of the default route.
  const withoutDevice = prefix === bitsOf(ip) ? { ip, prefix } : { ip };
  const address =
    near.device === far.device ? { ip, prefix: prefix ?? near.prefix, device: near.device } : withoutDevice;
  return success({ address, devices: [near.device, far.device], isRouted });
}
