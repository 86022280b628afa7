/**
 * Relates addresses to network devices. corosync.conf names only addresses, and ha.cf needs a device for each link, so
 * both directions of the conversion need to know the addresses of a node.
 */
import { readIPv6 } from '../../config/syntax/ipv6.ts';
import { isIPv4Address } from '../../config/syntax/values.ts';

export interface DeviceAddress {
  readonly device: string;
  readonly address: string;
  readonly prefixLength: number;
}

/** Returns an address as a string of 32 or 128 bits, or undefined for a host name. */
function bitsOf(address: string): string | undefined {
  const [parts, width] = isIPv4Address(address) ? [address.split('.').map(Number), 8] : [readIPv6(address), 16];
  return parts?.map((part) => part.toString(2).padStart(width, '0')).join('');
}

export const isAddress = (text: string): boolean => bitsOf(text) !== undefined;

export function ownDeviceOf(own: readonly DeviceAddress[], address: string): string | undefined {
  const bits = bitsOf(address);
  return bits === undefined ? undefined : own.find((entry) => bitsOf(entry.address) === bits)?.device;
}

/** Returns the device whose network contains the address. */
export function deviceOnNetworkOf(own: readonly DeviceAddress[], address: string): string | undefined {
  const bits = bitsOf(address);
  return own.find((entry) => {
    const ownBits = bitsOf(entry.address) ?? '';
    return bits?.length === ownBits.length && bits.startsWith(ownBits.slice(0, entry.prefixLength));
  })?.device;
}

/** Adapts the unicast lines of a ha.cf to a node on which the devices have other names. */
export function withOwnDevices(haCf: string, own: readonly DeviceAddress[]): string {
  const unicast = /^(ucast6?\s+)(\S+)(\s+)(\S+)/gm;
  const renamed = new Map<string, string>();
  for (const [, , device = '', , address = ''] of haCf.matchAll(unicast)) {
    const ownDevice = ownDeviceOf(own, address);
    if (ownDevice !== undefined) renamed.set(device, ownDevice);
  }
  return haCf.replace(unicast, (_line, kind, device, gap, address) =>
    [kind, renamed.get(device) ?? device, gap, address].join(''),
  );
}
