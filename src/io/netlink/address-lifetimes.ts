/**
 * The interface through which the agent host reads and changes the lifetimes of existing addresses, for a pair whose
 * addresses must end with its lease. `route-socket.ts` implements it with netlink, and `command-tools.ts` with `ip`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Eventually, NetworkAddress } from '../../../resource-agents/context.ts';
import { failure, type Result, success } from '../../core/base/result.ts';

/**
 * An address with the properties that the kernel would reset if a change of its lifetime did not repeat them.
 * `preferredSeconds` is 0 if the address is deprecated, and absent otherwise.
 */
export interface ListedAddress extends NetworkAddress {
  readonly expires: boolean;
  /** Those of `retainedFlags` that are set. */
  readonly flags: number;
  readonly metric?: number;
  /** The number by which a program has marked the address as its own. */
  readonly protocol?: number;
  /** The remote end on a point-to-point link. */
  readonly peer?: Uint8Array;
}

/** The IFA_F_* flags of an IPv6 address, by their names in ip-address(8). `noPrefixRoute` has a property of its own. */
export const retainedFlags = { nodad: 0x2, home: 0x10, mngtmpaddr: 0x100 } as const;

export interface AddressLifetimes {
  listLifetimes(): Eventually<Result<readonly ListedAddress[]>>;
  /** Undefined makes the address permanent. An address that has been removed meanwhile stays removed. */
  setLifetime(address: ListedAddress, validSeconds: number | undefined): Eventually<Result<'set' | 'absent'>>;
}

/** Without this setting, the kernel removes all IPv4 addresses of a subnet when the first one expires. */
export function promoteSecondaries(device: string): Result<void> {
  const path = `/proc/sys/net/ipv4/conf/${device}/promote_secondaries`;
  try {
    if (readFileSync(path, 'latin1').trim() === '0') writeFileSync(path, '1');
    return success(undefined);
  } catch (error) {
    return failure('secondaries-unprotected', {
      device,
      reason: (error as NodeJS.ErrnoException).code ?? String(error),
    });
  }
}
