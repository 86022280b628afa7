/**
 * Keeps the lifetime of an IPv6 service address away from the route to its network. The kernel has one such route for
 * all addresses of a prefix, and gives it the lifetime of the address that was changed last. The node would lose its own
 * network together with the service address. So an address that shares the route gets the flag `noprefixroute`.
 */
import type { NetworkAddress, NetworkRoute } from '../../../resource-agents/context.ts';
import { isInSubnet } from '../../../resource-agents/ipaddr/address-text.ts';
import { sameAddress } from '../../../resource-agents/ipaddr/delete-address.ts';

const RTPROT_KERNEL = 2;

export const ownsPrefixRoute = ({ family, noPrefixRoute }: NetworkAddress): boolean =>
  family === 'ipv6' && noPrefixRoute !== true;

/** Returns whether another address needs the route, and does not renew it together with this one. */
export const hasLastingNeighbour = (
  address: NetworkAddress,
  all: readonly NetworkAddress[],
  isLimited: (other: NetworkAddress) => boolean,
): boolean =>
  all.some(
    (other) =>
      hasPrefixOf(address, other, other.address) &&
      !sameAddress(other, address) &&
      (other.noPrefixRoute === true || !isLimited(other)),
  );

/** Returns whether the route exists, and serves a neighbour or was added by another program. */
export const sharesPrefixRoute = (
  address: NetworkAddress,
  routes: readonly NetworkRoute[],
  hasNeighbour: boolean,
): boolean =>
  routes.some(
    (route) =>
      !route.viaGateway &&
      hasPrefixOf(address, route, route.destination) &&
      (hasNeighbour || route.protocol !== RTPROT_KERNEL),
  );

const hasPrefixOf = (address: NetworkAddress, other: NetworkAddress | NetworkRoute, bytes: Uint8Array): boolean =>
  other.family === address.family &&
  other.index === address.index &&
  other.prefixLength === address.prefixLength &&
  isInSubnet(bytes, address.address, address.prefixLength);
