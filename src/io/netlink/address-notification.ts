/**
 * A list of addresses after the kernel has announced one more, or one less. Reading all of them again for each would make a takeover
 * of many addresses take longer than their number explains.
 */
import type { NetworkAddress } from '../../../resource-agents/context.ts';
import { decodeAddress, messageType } from './messages.ts';

/** In the kernel's order. `undefined`: the notice may have changed more than it tells, and the list is to be read again. */
export function applyAddressNotification(
  addresses: readonly NetworkAddress[],
  type: number,
  body: Uint8Array,
): readonly NetworkAddress[] | undefined {
  if (type !== messageType.newAddress && type !== messageType.deleteAddress) return undefined;
  const announced = decodeAddress(body);
  // IPv6 addresses are sorted by what they are good for, and those of IPv4 by their scope: here only the widest, 0, is known.
  if (announced?.family !== 'ipv4' || body[3] !== 0) return undefined;
  const position = addresses.findIndex((address) => isSame(address, announced));
  if (type === messageType.newAddress) return position < 0 ? inserted(addresses, announced) : undefined;
  if (position < 0) return undefined;
  // With a primary address its secondary ones go, or one of them takes its place.
  const affectsNoOther =
    announced.secondary || !addresses.some((other) => other.secondary && other.index === announced.index);
  return affectsNoOther ? addresses.toSpliced(position, 1) : undefined;
}

/** Behind the others of its device: a primary address in front of the secondary ones. */
function inserted(addresses: readonly NetworkAddress[], added: NetworkAddress): readonly NetworkAddress[] | undefined {
  const isBefore = ({ index, family, secondary }: NetworkAddress): boolean =>
    index === added.index && family === 'ipv4' && (added.secondary || !secondary);
  const last = addresses.findLastIndex(isBefore);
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
