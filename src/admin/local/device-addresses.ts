/** The addresses of one of this machine's devices, whether or not it has a carrier. */
import { assignedAddresses } from '../../io/netlink/assigned-addresses.ts';

export const addressesOn = (name: string): string[] =>
  assignedAddresses().flatMap(({ device, address }) => (device.name === name ? [address] : []));
