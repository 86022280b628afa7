/**
 * The kernel's view of this machine's network, as plain data: devices, addresses and routes. The daemon reads it over
 * netlink, and reachability.ts derives from it whether the service addresses are reachable. The two functions at the
 * end recognize an address resource and extract its address.
 */

import type { LinkId } from '../base/types.ts';
import type { PingTarget, ResourceConfiguration } from '../config/configuration.ts';
import { addressTypes } from '../config/resources/address-types.ts';
import { printIPv6, readIPv6 } from '../config/syntax/ipv6.ts';

export interface NetworkDevice {
  readonly index: number;
  readonly name: string;
  /** The kernel's kind of a virtual device (`veth`, `bridge`, `vlan`). It is empty for hardware. */
  readonly kind: string;
  readonly loopback: boolean;
  /** The device is up and has a link. */
  readonly carrier: boolean;
  /** The index of the bridge or bond of which this device is a port. */
  readonly master?: number;
  /** The index of the underlying device (`eth0` for `eth0.5`), if both are in one network namespace. */
  readonly lower?: number;
}

/** An address, and the `index` of the device that has it. A route names its device in the same way. */
export interface DeviceAddress {
  readonly index: number;
  /** The address in canonical form: RFC 5952 for IPv6, without a zone. */
  readonly address: string;
  readonly prefixLength: number;
}

export interface DeviceRoute {
  readonly index: number;
  readonly destination: string;
  readonly prefixLength: number;
  readonly viaGateway: boolean;
  /** The next hop, if it has the route's address family. */
  readonly gateway?: string;
  readonly metric: number;
}

export interface NetworkView {
  readonly devices: readonly NetworkDevice[];
  readonly addresses: readonly DeviceAddress[];
  /** The unicast routes of the main table. The list is empty if there are too many, as on a router. */
  readonly routes: readonly DeviceRoute[];
}

/** The network behind a device that has service addresses (service-networks.ts). */
export interface ServiceNetwork {
  /** The first of those addresses, by which both nodes know the network. */
  readonly name: string;
  readonly device: string;
  readonly groups: readonly string[];
  /** The heartbeat links on the device. */
  readonly links: readonly LinkId[];
  /** The ping nodes behind the device, or else its gateways. The list is empty if the network cannot be checked. */
  readonly targets: readonly PingTarget[];
  readonly hasPingNodes: boolean;
}

/** Returns the resource of the built-in agent for `ADDRESS[/PREFIX[/DEVICE]]`. */
export const addressResourceOf = (address: string): ResourceConfiguration => ({
  written: address,
  kind: 'script',
  type: 'IPaddr2',
  args: [address],
});

export const emptyView: NetworkView = { devices: [], addresses: [], routes: [] };

export const isAddressResource = ({ kind, type }: ResourceConfiguration): boolean =>
  kind === 'script' && addressTypes.includes(type);

/** Returns the address of an address resource, in the canonical form of the view. */
export function addressIn({ args }: Pick<ResourceConfiguration, 'args'>): string {
  const text = args.join('::').split('/')[0] ?? '';
  const groups = text.includes(':') ? readIPv6(text) : undefined;
  return groups === undefined ? text : printIPv6(groups);
}
