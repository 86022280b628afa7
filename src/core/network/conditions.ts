/** Determines, from the kernel's view, which addresses and routes are absent, and whether they could be added now. */
import type { ResourceConfiguration } from '../config/configuration.ts';
import type { WatchedRoute } from '../config/crm-configuration.ts';
import { cableOf } from './cable.ts';
import { networkResourceOf } from './network-resource.ts';
import {
  type DeviceReadiness,
  deviceIn,
  type NetworkReachability,
  type ReachabilityConfiguration,
  type ResourceCondition,
  routeTo,
} from './reachability.ts';
import { isInSubnet } from './subnet.ts';
import { addressIn, addressResourceOf, isAddressResource, type NetworkDevice, type NetworkView } from './view.ts';

/**
 * For each address that names no device, the device that last had its network. While that device is away, the default
 * route would otherwise put the address on another one.
 */
export type UsualDevices = Map<string, string>;

interface Place {
  readonly address: string;
  readonly prefixLength: number | undefined;
  readonly readiness: DeviceReadiness;
  /** The usual device, if it no longer has the address's network. */
  readonly lostDevice?: string | undefined;
}

/** Adds the conditions of the resources to the reachability, and brings `usual` up to date. */
export function withConditions(
  reachability: NetworkReachability,
  view: NetworkView,
  { groups, crm }: ReachabilityConfiguration,
  usual: UsualDevices,
): NetworkReachability {
  const all = groups.flatMap(({ key, resources }) =>
    resources.map((resource) => ({ key, resource, subject: networkResourceOf(resource, crm) })),
  );
  const places = new Map<string, Place>();
  for (const { subject } of all)
    if (subject?.kind === 'address') places.set(subject.text, placeOf(view, subject.text, usual));
  for (const text of usual.keys()) if (!places.has(text)) usual.delete(text);

  const routes = all.flatMap(({ subject }) => (subject?.kind === 'route' ? [subject.route] : []));
  const resources: ResourceCondition[] = [];
  const lostDevices = new Map<string, string>();
  for (const { key, resource, subject } of all) {
    const add = (readiness: DeviceReadiness, isAbsent: boolean): void => {
      if (readiness !== 'ready' || isAbsent) resources.push({ key, resource: resource.written, readiness, isAbsent });
    };
    if (subject?.kind === 'route')
      add(canAddRoute(view, subject.route, places, routes) ? 'ready' : 'unusable', !hasRoute(view, subject.route));
    const place = subject?.kind === 'address' ? places.get(subject.text) : undefined;
    if (place === undefined) continue;
    add(place.readiness, !isAddressResource(resource) && holderOf(view, place.address) === undefined);
    if (place.lostDevice !== undefined) lostDevices.set(key, place.lostDevice);
  }
  const judged = reachability.groups.map((group) => {
    const device = lostDevices.get(group.key);
    return device === undefined ? group : { ...group, device, cable: 'lost' as const };
  });
  return { ...reachability, groups: judged, resources };
}

const deviceAt = (view: NetworkView, at: number | undefined): NetworkDevice | undefined =>
  view.devices.find(({ index }) => index === at);

const holderOf = (view: NetworkView, address: string): NetworkDevice | undefined =>
  deviceAt(view, view.addresses.findLast((one) => one.address === address)?.index);

/** The addresses count too, because the view of a router has no routes. */
function devicesAttachedTo(view: NetworkView, target: string): NetworkDevice[] {
  return [
    ...view.routes.filter((one) => !one.viaGateway && isInSubnet(target, one.destination, one.prefixLength)),
    ...view.addresses.filter((one) => isInSubnet(target, one.address, one.prefixLength)),
  ].flatMap(({ index }) => deviceAt(view, index) ?? []);
}

function placeOf(view: NetworkView, text: string, usual: UsualDevices): Place {
  const resource = addressResourceOf(text);
  const address = addressIn(resource);
  const [, prefix = ''] = text.split('/');
  const prefixLength = /^\d+$/.test(prefix) ? Number(prefix) : undefined;
  const named = deviceIn(resource);
  if (named !== undefined) {
    const device = view.devices.find(({ name }) => name === named);
    const hasNetmask = prefix !== '' || devicesAttachedTo(view, address).some((one) => one === device);
    return { address, prefixLength, readiness: hasNetmask ? readinessOf(view, device, address) : 'unusable' };
  }
  const holder = holderOf(view, address);
  const attached = holder?.loopback === false ? holder : attachedDeviceOf(view, resource, address);
  if (attached !== undefined) usual.set(text, attached.name);
  const device = attached ?? deviceAt(view, routeTo(view, resource, address));
  const lostDevice = usual.get(text) === device?.name ? undefined : usual.get(text);
  const readiness = lostDevice === undefined ? readinessOf(view, device, address) : 'unusable';
  return { address, prefixLength, readiness, lostDevice };
}

function attachedDeviceOf(
  view: NetworkView,
  resource: ResourceConfiguration,
  address: string,
): NetworkDevice | undefined {
  // Without a prefix, `routeTo` accepts only a directly attached network.
  if (view.routes.length > 0) return deviceAt(view, routeTo(view, { ...resource, args: [address] }, address));
  return devicesAttachedTo(view, address).find(({ loopback }) => !loopback);
}

function readinessOf(view: NetworkView, device: NetworkDevice | undefined, address: string): DeviceReadiness {
  if (device === undefined || cableOf(view, device) === 'lost') return 'unusable';
  if (!address.includes(':')) return 'ready';
  const hasLinkLocal = view.addresses.some((one) => one.index === device.index && one.address.startsWith('fe80:'));
  return hasLinkLocal ? 'ready' : 'doubtful';
}

function canAddRoute(
  view: NetworkView,
  { device, gateway }: WatchedRoute,
  places: ReadonlyMap<string, Place>,
  routes: readonly WatchedRoute[],
): boolean {
  const isUsable = ({ name, carrier }: NetworkDevice): boolean => carrier && (device === '' || name === device);
  if (!view.devices.some(isUsable)) return false;
  if (gateway === '' || devicesAttachedTo(view, gateway).some(isUsable)) return true;
  const leadsToGateway = (other: WatchedRoute): boolean => {
    const [network = '', prefix = 128] = other.destination.split('/');
    return other.gateway === '' && isInSubnet(gateway, network, Number(prefix));
  };
  if (routes.some(leadsToGateway)) return true;
  // The gateway may be in the network of a service address that is started before the route.
  return [...places.values()].some(
    ({ address, prefixLength, readiness }) =>
      readiness !== 'unusable' && prefixLength !== undefined && isInSubnet(gateway, address, prefixLength),
  );
}

/** A route in another table always seems absent. That only makes its agent check it after each change. */
function hasRoute(view: NetworkView, { destination, device, gateway }: WatchedRoute): boolean {
  const everything = gateway.includes(':') ? '::/0' : '0.0.0.0/0';
  const [network = '', prefix] = (destination === 'default' ? everything : destination).split('/');
  const prefixLength = Number(prefix ?? (network.includes(':') ? 128 : 32));
  return view.routes.some(
    (route) =>
      route.prefixLength === prefixLength &&
      (device === '' || deviceAt(view, route.index)?.name === device) &&
      // The host may have its own route to the same destination.
      (gateway === '' || isInSubnet(gateway, route.gateway ?? gateway, 128)) &&
      isInSubnet(network, route.destination, prefixLength),
  );
}
