/** Recognizes the resources that are nothing but state of the kernel's network, which a network manager may remove. */
import type { ResourceConfiguration } from '../config/configuration.ts';
import { type CrmConfiguration, crmResource, type WatchedRoute } from '../config/crm-configuration.ts';
import { addressTypes } from '../config/resources/address-types.ts';
import { clusterAddressType } from '../config/resources/cluster-address.ts';
import { isRouteFlagSet, type RouteParameters, routeParameters } from '../config/resources/route-arguments.ts';

/** An address has the form `ADDRESS[/PREFIX[/DEVICE]]`. Only its agent knows what an `opaque` resource consists of. */
export type NetworkResource =
  | { readonly kind: 'address'; readonly text: string }
  | { readonly kind: 'route'; readonly route: WatchedRoute }
  | { readonly kind: 'opaque' };

const networkTypes: ReadonlySet<string> = new Set([...addressTypes, clusterAddressType, 'Route', 'IPsrcaddr']);

export function networkResourceOf(
  { kind, type, args, written }: ResourceConfiguration,
  crm: CrmConfiguration | undefined,
): NetworkResource | undefined {
  // In crm mode the type may be a full name, such as `ocf:heartbeat:Route`.
  if (!networkTypes.has(type.slice(type.lastIndexOf(':') + 1))) return undefined;
  if (kind === 'call') {
    const { watchedAddress, watchedRoute } = crmResource(crm, written) ?? {};
    if (watchedAddress !== undefined) return { kind: 'address', text: watchedAddress };
    return watchedRoute === undefined ? { kind: 'opaque' } : { kind: 'route', route: watchedRoute };
  }
  if (kind !== 'script' || type === 'IPsrcaddr') return { kind: 'opaque' };
  if (type === 'Route') {
    const route = routeParameters(args);
    return route.ok ? { kind: 'route', route: watchedRouteOf(route.value) } : { kind: 'opaque' };
  }
  const [first = ''] = args;
  return { kind: 'address', text: type === clusterAddressType ? first : args.join('::') };
}

/** With `onlink`, the route does not depend on a network that contains its gateway. */
export function watchedRouteOf({ destination = '', device = '', gateway = '', onlink }: RouteParameters): WatchedRoute {
  return { destination, device, gateway: isRouteFlagSet(onlink) ? '' : gateway };
}
