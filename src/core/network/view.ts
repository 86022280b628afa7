/** What the kernel says of this machine's network: devices, addresses and routes, as plain data. */
import type { ResourceConfiguration } from '../config/configuration.ts';
import { addressTypes } from '../config/parse/resource.ts';
import { printIPv6, readIPv6 } from '../config/syntax/ipv6.ts';

export interface NetworkDevice {
  readonly index: number;
  readonly name: string;
  /** The kernel's word for a device that is made by software (`veth`, `bridge`, `vlan`); empty for hardware. */
  readonly kind: string;
  readonly loopback: boolean;
  /** Switched on, and something answers at the other end of its cable. */
  readonly carrier: boolean;
  /** The bridge or bond that this device is a port of. */
  readonly master?: number;
  /** The device that this one is a part of (`eth0` below `eth0.5`), where both are in one network namespace. */
  readonly lower?: number;
}

export interface DeviceAddress {
  readonly index: number;
  /** As Pairbeat writes addresses: RFC 5952 for IPv6, without a zone. */
  readonly address: string;
  readonly prefixLength: number;
}

export interface DeviceRoute {
  readonly index: number;
  readonly destination: string;
  readonly prefixLength: number;
  readonly viaGateway: boolean;
  readonly metric: number;
}

export interface NetworkView {
  readonly devices: readonly NetworkDevice[];
  readonly addresses: readonly DeviceAddress[];
  /** Unicast routes of the main table; none of them where there are more than a host of this kind needs. */
  readonly routes: readonly DeviceRoute[];
}

export const emptyView: NetworkView = { devices: [], addresses: [], routes: [] };

export const isAddressResource = ({ kind, type }: ResourceConfiguration): boolean =>
  kind === 'script' && addressTypes.includes(type);

/** Of an address resource, spelled as the view spells it. */
export function addressIn({ args }: Pick<ResourceConfiguration, 'args'>): string {
  const text = args.join('::').split('/')[0] ?? '';
  const groups = text.includes(':') ? readIPv6(text) : undefined;
  return groups === undefined ? text : printIPv6(groups);
}
