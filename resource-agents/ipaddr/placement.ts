/**
 * Computes the device, netmask, broadcast address and label of a requested address, for the built-in address agents.
 * Values that the configuration omits come from the connected route that contains the address (longest prefix, then
 * lowest metric), as with Heartbeat's `findif`. The functions are pure.
 */
import { failure, type Result, success } from '../../src/core/base/result.ts';
import type { NetworkAddress, NetworkLink, NetworkRoute } from '../context.ts';
import { broadcastOf, isInSubnet, networkOf, textOfAddress } from './address-text.ts';
import type { AddressRequest } from './parameters.ts';

export interface Placement {
  readonly link: NetworkLink;
  readonly address: NetworkAddress;
}

const maximumLabel = 15;

export function place(
  request: AddressRequest,
  links: readonly NetworkLink[],
  routes: readonly NetworkRoute[],
): Result<Placement> {
  const ip = textOfAddress(request.address);
  const named = links.find((link) => link.name === request.nic);
  if (request.nic !== undefined && named === undefined) return failure('nic-missing', { nic: request.nic, ip });
  const route = matchingRoute(request, routes, named?.index);
  const link = named ?? links.find((other) => other.index === route?.index);
  if (link === undefined) return failure('nic-not-found-by-route', { ip });
  const prefixLength = request.prefixLength ?? (route?.viaGateway === false ? route.prefixLength : undefined);
  if (prefixLength === undefined) return failure('netmask-not-found-by-route', { ip, nic: link.name });
  const label = request.label === undefined ? undefined : `${link.name}:${request.label}`;
  if (label !== undefined && label.length > maximumLabel) return failure('label-invalid', { label });
  const broadcast =
    request.broadcast === 'network'
      ? networkOf(request.address, prefixLength)
      : (request.broadcast ?? (request.family === 'ipv4' ? broadcastOf(request.address, prefixLength) : undefined));
  return success({
    link,
    address: {
      index: link.index,
      family: request.family,
      address: request.address,
      prefixLength,
      secondary: false,
      ...(label === undefined ? {} : { label }),
      ...(broadcast === undefined ? {} : { broadcast }),
      ...(request.noPrefixRoute === undefined ? {} : { noPrefixRoute: request.noPrefixRoute }),
      ...(request.preferredSeconds === undefined ? {} : { preferredSeconds: request.preferredSeconds }),
    },
  });
}

/**
 * Returns the route that supplies the missing values. A route through a gateway can supply only the device, so it
 * counts only if the netmask is configured.
 */
function matchingRoute(
  request: AddressRequest,
  routes: readonly NetworkRoute[],
  index: number | undefined,
): NetworkRoute | undefined {
  return routes
    .filter((route) => index === undefined || route.index === index)
    .filter((route) => !route.viaGateway || request.prefixLength !== undefined)
    .filter(
      (route) => route.family === request.family && isInSubnet(request.address, route.destination, route.prefixLength),
    )
    .filter((route) => route.prefixLength > 0 || request.prefixLength !== undefined)
    .toSorted((left, right) => right.prefixLength - left.prefixLength || left.metric - right.metric)[0];
}
