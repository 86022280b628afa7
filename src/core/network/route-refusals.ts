/**
 * Finds out why the kernel would refuse a `Route` resource of a haresources line on this machine, which would keep the whole
 * group from starting. The addresses and routes that come earlier in the line count as present.
 */
import type { ResourceConfiguration } from '../config/configuration.ts';
import { addressParts } from '../config/parse/resource.ts';
import { isRouteFlagSet, type RouteParameters, routeParameters } from '../config/resources/route-arguments.ts';
import { isInSubnet } from './subnet.ts';
import { addressIn, isAddressResource, type NetworkView } from './view.ts';

/** A network that is reached without a gateway. The device is empty if the routing table decides it. */
interface Attached {
  readonly address: string;
  readonly prefixLength: number;
  readonly device: string;
  /** The device's number, if the network exists already. */
  readonly index?: number;
}

export function routeRefusals(
  resources: readonly ResourceConfiguration[],
  network: () => NetworkView | undefined,
): ReadonlyMap<ResourceConfiguration, string> {
  const reasons = new Map<ResourceConfiguration, string>();
  const view = resources.some(isRoute) ? network() : undefined;
  if (view === undefined) return reasons;
  const addresses = view.addresses.map((one) => ({ ...one, device: deviceName(view, one.index) }));
  const own = addresses.map(({ address }) => address);
  const attached: Attached[] = [
    ...addresses,
    ...view.routes
      .filter(({ viaGateway }) => !viaGateway)
      .map((one) => ({ ...one, address: one.destination, device: deviceName(view, one.index) })),
  ];
  for (const resource of resources) {
    if (isAddressResource(resource)) {
      const [, prefix = '', device = ''] = addressParts(resource.args.join('::'));
      const address = addressIn(resource);
      own.push(address);
      attached.push({ address, prefixLength: lengthOf(prefix), device: device.replace(/^\d.*|:.*/, '') });
    } else if (isRoute(resource)) {
      const route = routeParameters(resource.args);
      if (!route.ok) continue;
      const reason = missingPart(route.value, view, own, attached) ?? conflict(route.value, view);
      if (reason !== undefined) reasons.set(resource, reason);
      if (route.value.gateway === undefined) attached.push(destinationOf(route.value));
    } else if (resource.type !== 'Dummy') {
      // Any other agent may set up a device or an address, so later routes cannot be judged.
      break;
    }
  }
  return reasons;
}

const isRoute = ({ kind, type }: ResourceConfiguration): boolean => kind === 'script' && type === 'Route';
const isSame = (left: string, right: string): boolean => isInSubnet(left, right, 128);
const deviceName = ({ devices }: NetworkView, at: number): string =>
  devices.find(({ index }) => index === at)?.name ?? '';

function lengthOf(prefix: string): number {
  if (!prefix.includes('.')) return Number(prefix || 128);
  return prefix.split('.').reduce((sum, part) => sum + Number(part).toString(2).replaceAll('0', '').length, 0);
}

function destinationOf({ destination = '', gateway = '', device = '', family }: RouteParameters): Attached {
  const everything = gateway.includes(':') || family === 'ip6' ? '::/0' : '0.0.0.0/0';
  const [address = '', prefix] = (destination === 'default' ? everything : destination).split('/');
  return { address, prefixLength: Number(prefix ?? (address.includes(':') ? 128 : 32)), device };
}

function missingPart(
  { device, gateway, source, onlink }: RouteParameters,
  view: NetworkView,
  own: readonly string[],
  attached: readonly Attached[],
): string | undefined {
  const link = view.devices.find(({ name }) => name === device);
  if (device !== undefined && link === undefined) return `There is no device ${device}.`;
  // The start of an address brings its device up.
  if (link?.carrier === false && !attached.some((one) => one.device === device && one.index === undefined))
    return `${device} is down or has no carrier.`;
  if (source !== undefined && !own.some((address) => isSame(address, source)))
    return `The source ${source} is an address neither of this machine nor of an earlier resource of the group.`;
  if (gateway === undefined) return undefined;
  if (isRouteFlagSet(onlink) || isInSubnet(gateway, 'fe80::', 10))
    return device === undefined ? `The gateway ${gateway} needs a device.` : undefined;
  const isReached = attached.some(
    (one) =>
      (device === undefined || one.device === '' || one.device === device) &&
      isInSubnet(gateway, one.address, one.prefixLength),
  );
  return isReached ? undefined : `The gateway ${gateway} is in no network of ${device ?? 'this machine'}.`;
}

/** Only the main table is known. */
function conflict(route: RouteParameters, view: NetworkView): string | undefined {
  if (isRouteFlagSet(route.prepend) || !/^(main|254)$/.test(route.table ?? 'main')) return undefined;
  const { address, prefixLength, device } = destinationOf(route);
  const metric = Number(route.metric ?? 0) || (address.includes(':') ? 1024 : 0);
  const others = view.routes.filter(
    (one) => one.prefixLength === prefixLength && isInSubnet(address, one.destination, prefixLength),
  );
  const isThere = others.some(
    (one) =>
      (device === '' || deviceName(view, one.index) === device) &&
      (route.gateway === undefined ? !one.viaGateway : isSame(route.gateway, one.gateway ?? '')),
  );
  if (isThere || !others.some((one) => one.metric === metric)) return undefined;
  return `Another route to ${route.destination} exists. With ::prepend=yes, this one is added in front of it.`;
}
