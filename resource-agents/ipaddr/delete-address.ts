/**
 * Deletes an IP address without losing the other addresses of its subnet, for the built-in IPaddr and CLUSTERIP agents.
 */
import type { Result } from '../../src/core/base/result.ts';
import type { AgentContext, NetworkAddress } from '../context.ts';
import { isInSubnet, textOfAddress } from './address-text.ts';

/**
 * Deletes `address`, and adds its secondary addresses again if the kernel removed them too. The kernel does that unless
 * `promote_secondaries` is set, and a secondary address may belong to another resource.
 */
export async function deleteKeepingOthers(
  context: Pick<AgentContext, 'net' | 'log'>,
  address: NetworkAddress,
  before: readonly NetworkAddress[],
): Promise<Result<'deleted' | 'absent'>> {
  const deleted = await context.net.deleteAddress(address);
  const secondaries = before.filter((other) => isSecondaryOf(other, address));
  if (!deleted.ok || deleted.value === 'absent' || address.secondary || secondaries.length === 0) return deleted;
  const after = await context.net.addresses();
  if (!after.ok) return after;
  for (const secondary of secondaries) {
    if (after.value.some((other) => other.index === secondary.index && sameAddress(other, secondary))) continue;
    const again = await context.net.addAddress(secondary);
    // This deletion has succeeded. The lost address belongs to another resource, so it is only logged.
    if (!again.ok) context.log('error', { code: 'address-lost', fields: { ip: textOfAddress(secondary.address) } });
  }
  return deleted;
}

function isSecondaryOf(other: NetworkAddress, first: NetworkAddress): boolean {
  return (
    other.secondary &&
    other.index === first.index &&
    other.prefixLength === first.prefixLength &&
    isInSubnet(other.address, first.address, first.prefixLength)
  );
}

export function sameAddress(left: { readonly address: Uint8Array }, right: { readonly address: Uint8Array }): boolean {
  return (
    left.address.length === right.address.length && left.address.every((byte, index) => byte === right.address[index])
  );
}
