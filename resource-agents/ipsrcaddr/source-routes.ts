/**
 * Plans the routes with which the built-in IPsrcaddr agent sets the source address of outgoing connections. The
 * functions are pure.
 *
 * For each route through the address's device, it plans two routes that cover the two halves of the destination and
 * have the address as their source. For example, 10.0.0.0/24 gives 10.0.0.0/25 and 10.0.0.128/25. The longer prefix
 * wins, so the original routes need not be changed.
 *
 * In links, addresses and routes, `index` is the kernel's number of the network device. The exempt machines are the
 * peer and the ping nodes, whose traffic must not depend on where the service address runs.
 */
import { failure, type Result, success } from '../../src/core/base/result.ts';
import type { NetworkAddress, NetworkLink, NetworkRoute } from '../context.ts';
import { bytesOfAddress, isInSubnet, textOfAddress } from '../ipaddr/address-text.ts';
import type { Destination, SourceRequest } from './parameters.ts';

export interface Network {
  readonly links: readonly NetworkLink[];
  readonly addresses: readonly NetworkAddress[];
  /** The existing routes of the requested table, without our source routes. */
  readonly routes: readonly NetworkRoute[];
}

/** Above this number of routes, as on a router, only connected networks and the default route get source routes. */
const routesMax = 100;

/** The IPv4 unicast range. Multicast and broadcast (224.0.0.0/3) keep the node's own source address. */
const allUnicast: readonly Destination[] = [
  { network: Uint8Array.of(0, 0, 0, 0), prefixLength: 1 },
  { network: Uint8Array.of(128, 0, 0, 0), prefixLength: 2 },
  { network: Uint8Array.of(192, 0, 0, 0), prefixLength: 3 },
];
/** Multicast and link-local destinations, which never get source routes. */
const neverRouted: readonly Destination[] = [
  { network: Uint8Array.of(224, 0, 0, 0), prefixLength: 3 },
  { network: Uint8Array.of(169, 254, 0, 0), prefixLength: 16 },
  { network: bytesOfAddress('fe80::')!, prefixLength: 10 },
  { network: bytesOfAddress('ff00::')!, prefixLength: 8 },
];

/**
 * Returns the source routes for `request`. The machines in `exempt` get host routes that keep the node's own address as
 * the source.
 */
export function planSourceRoutes(
  request: SourceRequest,
  network: Network,
  exempt: readonly Uint8Array[] = [],
): Result<readonly NetworkRoute[]> {
  const device = deviceOf(request, network);
  if (!device.ok) return device;
  const { index, name } = device.value;
  const here = bestRoutes(request, network.routes).filter((route) => route.index === index);
  const parts =
    request.destination === undefined
      ? withinLimit(here).flatMap((route) => partsOf(route).map((part) => ({ route, part })))
      : partsTowards(request.destination, here);
  const free = parts.filter(({ route, part }) => !isTaken(part, route, network.routes));
  if (free.length === 0) return failure('source-route-missing', { ip: textOfAddress(request.address), nic: name });
  const planned = free.map(({ route, part }) => sourceRoute(request, route, part));
  return success([...exempt.flatMap((address) => exemptHost(request, network, planned, address)), ...planned]);
}

/**
 * Returns a host route, marked `spared`, that exempts `address`, if one of the planned routes would otherwise cover it.
 */
function exemptHost(
  request: SourceRequest,
  { addresses, routes }: Network,
  planned: readonly NetworkRoute[],
  address: Uint8Array,
): NetworkRoute[] {
  const target = { network: address, prefixLength: address.length * 8 };
  if (address.length !== request.address.length || !planned.some((route) => contains(destinationOf(route), target)))
    return [];
  const [route] = bestRoutes(request, routes)
    .filter((each) => contains(destinationOf(each), target))
    .toSorted((left, right) => right.prefixLength - left.prefixLength);
  // If the machine is reached through another device or has its own host route, our routes do not affect it.
  const isOurs = route !== undefined && route.index === planned[0]?.index && route.prefixLength < target.prefixLength;
  if (!isOurs) return [];
  const own = route.source ?? ownAddress(request, addresses, route);
  return own === undefined ? [] : [{ ...sourceRoute({ ...request, address: own }, route, target), spared: true }];
}

/**
 * Returns the oldest other address of the device. The kernel lists IPv4 addresses oldest first, and IPv6 addresses
 * newest first.
 */
function ownAddress(
  { family, address }: SourceRequest,
  addresses: readonly NetworkAddress[],
  { index }: NetworkRoute,
): Uint8Array | undefined {
  const here = addresses.filter(
    (other) =>
      other.index === index &&
      other.family === family &&
      !isSame(other.address, address) &&
      !neverRouted.some((each) => isInSubnet(other.address, each.network, each.prefixLength)),
  );
  return (family === 'ipv4' ? here[0] : here.at(-1))?.address;
}

/**
 * Returns the device that has the address. For an address on the loopback, it returns the device of the default route.
 */
function deviceOf(request: SourceRequest, { links, addresses, routes }: Network): Result<NetworkLink> {
  const holders = addresses
    .filter(({ address }) => isSame(address, request.address))
    .flatMap(({ index }) => links.find((link) => link.index === index) ?? []);
  const device = holders.find(({ loopback }) => !loopback);
  if (device !== undefined) return success(device);
  if (holders.length === 0) return failure('source-address-missing', { ip: textOfAddress(request.address) });
  const [leaving] = bestRoutes(request, routes).filter(({ prefixLength }) => prefixLength === 0);
  return success(links.find(({ index }) => index === leaving?.index) ?? holders[0]!);
}

/** Returns, for each destination, the route with the lowest metric, which is the one that the kernel uses. */
function bestRoutes({ family, protocol, metric }: SourceRequest, routes: readonly NetworkRoute[]): NetworkRoute[] {
  const best = new Map<string, NetworkRoute>();
  for (const route of routes) {
    if (route.family !== family || neverRouted.some((each) => contains(each, destinationOf(route)))) continue;
    // The resource's parameters can restrict the agent to routes of one origin, such as DHCP, or of one metric.
    if (protocol !== undefined && route.protocol !== protocol) continue;
    if (metric !== undefined && route.metric !== metric) continue;
    const key = `${textOfAddress(route.destination)}/${route.prefixLength}`;
    const known = best.get(key);
    if (known === undefined || route.metric < known.metric) best.set(key, route);
  }
  return [...best.values()];
}

function withinLimit(routes: readonly NetworkRoute[]): readonly NetworkRoute[] {
  return routes.length <= routesMax
    ? routes
    : routes.filter((route) => !route.viaGateway || route.prefixLength === 0).slice(0, routesMax);
}

/** Splits the destination of a route into more specific prefixes. A host route cannot be split. */
function partsOf(route: NetworkRoute): readonly Destination[] {
  const { destination: network, prefixLength } = route;
  if (prefixLength === 0 && route.family === 'ipv4') return allUnicast;
  if (prefixLength >= network.length * 8) return [];
  const upper = network.map((byte, at) => (at === prefixLength >> 3 ? byte | (0x80 >> (prefixLength & 7)) : byte));
  return [network, upper].map((half) => ({ network: half, prefixLength: prefixLength + 1 }));
}

/** Returns the prefixes for a configured destination. It is split only if a route has exactly that prefix. */
function partsTowards(
  wanted: Destination,
  routes: readonly NetworkRoute[],
): { route: NetworkRoute; part: Destination }[] {
  const [route] = routes
    .filter((each) => contains(destinationOf(each), wanted))
    .toSorted((left, right) => right.prefixLength - left.prefixLength);
  if (route === undefined) return [];
  const parts = route.prefixLength === wanted.prefixLength ? partsOf(route) : [wanted];
  return parts.map((part) => ({ route, part }));
}

/**
 * Returns whether a more specific existing route covers `part`, such as a VPN's 0.0.0.0/1 and 128.0.0.0/1. Such a route
 * must keep its traffic.
 */
function isTaken(part: Destination, route: NetworkRoute, routes: readonly NetworkRoute[]): boolean {
  return routes.some(
    (other) =>
      other.family === route.family && other.prefixLength > route.prefixLength && contains(destinationOf(other), part),
  );
}

function sourceRoute({ address }: SourceRequest, route: NetworkRoute, part: Destination): NetworkRoute {
  const { metric: _, protocol: __, source: ___, ...nextHop } = route;
  return { ...nextHop, destination: part.network, prefixLength: part.prefixLength, source: address, metric: 0 };
}

const destinationOf = ({ destination, prefixLength }: NetworkRoute): Destination => ({
  network: destination,
  prefixLength,
});

const contains = (outer: Destination, inner: Destination): boolean =>
  outer.prefixLength <= inner.prefixLength && isInSubnet(inner.network, outer.network, outer.prefixLength);

export function isSame(left: Uint8Array | undefined, right: Uint8Array | undefined): boolean {
  if (left === undefined || right === undefined) return left === right;
  return left.length === right.length && left.every((byte, at) => byte === right[at]);
}

/** Returns whether two routes have the same table and destination, so that one would replace the other. */
export const hasSameDestination = (left: NetworkRoute, right: NetworkRoute): boolean =>
  left.table === right.table && left.prefixLength === right.prefixLength && isSame(left.destination, right.destination);

/** Also compares the device, next hop and source. `via` is a next hop of the other address family. */
export const isSameRoute = (left: NetworkRoute, right: NetworkRoute): boolean =>
  hasSameDestination(left, right) &&
  left.index === right.index &&
  isSame(left.gateway, right.gateway) &&
  isSame(left.via, right.via) &&
  isSame(left.source, right.source);
