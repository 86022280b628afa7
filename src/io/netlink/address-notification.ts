/**
 * Updates a cached list of addresses from a netlink notification that one address was added or removed (for
 * `cached-tables.ts`). Reading the whole list again after each change would make a takeover of many addresses take
 * quadratic time.
 *
 * An address's `index` is that of its device. It is `secondary` if the device already had an address in the same
 * subnet.
 */
import type { NetworkAddress } from '../../../resource-agents/context.ts';
import { decodeAddress, messageType } from './messages.ts';

/**
 * Returns the updated list, in the kernel's order. Returns undefined if the change may have had side effects, so that
 * the list must be read again.
 */
export function applyAddressNotification(
  addresses: readonly NetworkAddress[],
  type: number,
  body: Uint8Array,
): readonly NetworkAddress[] | undefined {
  if (type !== messageType.newAddress && type !== messageType.deleteAddress) return undefined;
  const announced = decodeAddress(body);
  // The kernel sorts IPv6 addresses by their use and IPv4 addresses by their scope. Only IPv4 addresses of global scope
  // are handled here, for which byte 3 of the message is 0.
  if (announced?.family !== 'ipv4' || body[3] !== 0) return undefined;
  const position = addresses.findIndex((address) => isSame(address, announced));
  // A known address that is announced again has changed a property, and the removal of an unknown one means that the
  // list is out of date. In both cases the list is read again.
  if (type === messageType.newAddress) return position < 0 ? inserted(addresses, announced) : undefined;
  if (position < 0) return undefined;
  // Removing a primary address also removes its secondary addresses, or promotes one of them.
  const affectsNoOther =
    announced.secondary || !addresses.some((other) => other.secondary && other.index === announced.index);
  return affectsNoOther ? addresses.toSpliced(position, 1) : undefined;
}

/** Inserts the address after the others of its device, but a primary address before the secondary ones. */
function inserted(addresses: readonly NetworkAddress[], added: NetworkAddress): readonly NetworkAddress[] | undefined {
  const isBefore = ({ index, family, secondary }: NetworkAddress): boolean =>
    index === added.index && family === 'ipv4' && (added.secondary || !secondary);
  const last = addresses.findLastIndex(isBefore);
  // Without an earlier address of the same device, the list does not show where the kernel puts this one.
  return last < 0 ? undefined : addresses.toSpliced(last + 1, 0, added);
}

function isSame(left: NetworkAddress, other: NetworkAddress): boolean {
  return (
    left.index === other.index &&
    left.family === other.family &&
    left.prefixLength === other.prefixLength &&
    left.address.length === other.address.length &&
    left.address.every((byte, position) => byte === other.address[position])
  );
}
