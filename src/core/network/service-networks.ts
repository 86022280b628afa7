/**
 * Lists the networks of the service addresses, each with the hosts whose replies show that this node reaches it.
 * node/ping/service-network.ts decides when they are pinged.
 */
import { compareText } from '../base/types.ts';
import type { Configuration, PingTarget } from '../config/configuration.ts';
import { crmResource } from '../config/crm-configuration.ts';
import { cableOf } from './cable.ts';
import { placeOf, type ReachabilityConfiguration } from './reachability.ts';
import { isInSubnet } from './subnet.ts';
import {
  addressIn,
  addressResourceOf,
  isAddressResource,
  type NetworkDevice,
  type NetworkView,
  type ServiceNetwork,
} from './view.ts';

type Source = ReachabilityConfiguration & Pick<Configuration, 'pingNodes'>;

const gatewaysMax = 4;

export function serviceNetworksOf(view: NetworkView, { groups, links, crm, pingNodes }: Source): ServiceNetwork[] {
  const linksOn = ({ name }: NetworkDevice): ServiceNetwork['links'] =>
    links.filter(({ device }) => device === name).map(({ id }) => id);
  // Two nodes that are linked over the loopback share their devices, so there is nothing to compare.
  if (view.devices.some((device) => device.loopback && linksOn(device).length > 0)) return [];
  const served = groups
    .flatMap(({ key, resources }) => {
      const watched = crmResource(crm, key)?.watchedAddress;
      const addresses = watched === undefined ? resources.filter(isAddressResource) : [addressResourceOf(watched)];
      return addresses.map((one) => ({ key, address: addressIn(one), device: placeOf(view, one).device }));
    })
    .sort((left, right) => compareText(left.address, right.address));
  const floating = new Set(served.map(({ address }) => address));
  const listed = pingNodes.flatMap(({ targets }) => targets);
  return view.devices.flatMap((device) => {
    const here = served.filter((one) => one.device === device.name);
    if (here[0] === undefined) return [];
    const configured = listed.filter((target) => isRoutedOver(view, device, target));
    const candidates = configured.length > 0 ? configured : gatewaysOf(view, device);
    // A reply that depends on a service address would only show which node has that address.
    const own = view.addresses.filter(({ index, address }) => index === device.index && !floating.has(address));
    const isUsable = ({ address }: PingTarget): boolean =>
      !floating.has(withoutZone(address)) && own.some((source) => scopeOf(source.address) === scopeOf(address));
    return {
      name: here[0].address,
      device: device.name,
      groups: [...new Set(here.map(({ key }) => key))],
      links: linksOn(device),
      targets: cableOf(view, device) === 'connected' ? candidates.filter(isUsable) : [],
      hasPingNodes: configured.length > 0,
    };
  });
}

/** Returns the next hops of the device's routes, those of default routes first. */
function gatewaysOf({ routes }: NetworkView, { index, name }: NetworkDevice): PingTarget[] {
  const gateways = routes
    .filter((route) => route.index === index)
    .sort((left, right) => left.prefixLength - right.prefixLength || left.metric - right.metric)
    .flatMap(({ gateway }) => gateway ?? []);
  return [...new Set(gateways)].slice(0, gatewaysMax).map((address) => ({
    address: scopeOf(address) === 'linkLocal' ? `${address}%${name}` : address,
    family: scopeOf(address) === 'ipv4' ? 4 : 6,
  }));
}

function isRoutedOver({ routes, addresses }: NetworkView, device: NetworkDevice, { address }: PingTarget): boolean {
  if (address.includes('%')) return address.endsWith(`%${device.name}`);
  // The view of a router has no routes, but its addresses show the attached subnets.
  const known = routes.length > 0 ? routes : addresses.map((own) => ({ ...own, destination: own.address, metric: 0 }));
  const [best] = known
    .filter(({ destination, prefixLength }) => isInSubnet(address, destination, prefixLength))
    .sort((left, right) => right.prefixLength - left.prefixLength || left.metric - right.metric);
  return best?.index === device.index;
}

const withoutZone = (address: string): string => address.replace(/%.*/, '');

function scopeOf(address: string): 'ipv4' | 'ipv6' | 'linkLocal' {
  if (!address.includes(':')) return 'ipv4';
  return isInSubnet(withoutZone(address), 'fe80::', 10) ? 'linkLocal' : 'ipv6';
}
