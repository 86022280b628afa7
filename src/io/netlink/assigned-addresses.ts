/** Lists this machine's addresses and devices. Unlike `os.networkInterfaces`, it includes devices without a carrier. */
import { networkInterfaces } from 'node:os';
import { printIPv6, readIPv6 } from '../../core/config/syntax/ipv6.ts';
import type { DeviceAddress, NetworkDevice } from '../../core/network/view.ts';
import { machineNetwork } from './machine-addresses.ts';

export interface AssignedAddress extends Omit<DeviceAddress, 'index'> {
  readonly device: Pick<NetworkDevice, 'name' | 'kind' | 'loopback' | 'carrier'>;
}

export function assignedAddresses(): AssignedAddress[] {
  const view = machineNetwork();
  if (view === undefined) return withoutNetlink();
  const devices = new Map(view.devices.map((device) => [device.index, device]));
  return view.addresses.flatMap(({ index, address, prefixLength }) => {
    const device = devices.get(index);
    return device === undefined ? [] : [{ device, address, prefixLength }];
  });
}

/** The names include labels such as `eth0:1`, which a link may name. */
export function deviceNames(): string[] {
  return [...Object.keys(networkInterfaces()), ...(machineNetwork()?.devices.map(({ name }) => name) ?? [])];
}

function withoutNetlink(): AssignedAddress[] {
  return Object.entries(networkInterfaces()).flatMap(([label, entries = []]) =>
    entries.map(({ address, cidr, internal }) => {
      const groups = readIPv6(address.split('%')[0]!);
      return {
        device: { name: label.split(':')[0]!, kind: '', loopback: internal, carrier: true },
        address: groups === undefined ? address : printIPv6(groups),
        prefixLength: Number(cidr?.split('/')[1]),
      };
    }),
  );
}
