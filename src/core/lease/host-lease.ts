/**
 * The lease as the agent host sees it. That process runs the resource agents and outlives the daemon. It passes the
 * lease on to the two things that still work when all of our processes are frozen: the watchdog device and the kernel's
 * address lifetimes.
 */
import type { Microseconds } from '../base/types.ts';

/** The strictest enforcement among all the terms that the peer may have stored (reliance.ts). */
export interface Reliance {
  /** The longest timeout that the watchdog may have. Absent if the peer relies on no watchdog. */
  readonly watchdogMs?: number;
  readonly limitsAddresses: boolean;
}

/** The daemon's order to the agent host. Without one, the pair has no witness and nothing is enforced. */
export interface HostLease {
  /** The end of the lease on the boot-time clock. A later order may also shorten it. */
  readonly untilUs: Microseconds;
  /** The pair runs only addresses, so the kernel must remove each of them when the lease ends. */
  readonly limitsAddresses: boolean;
  /** The unmanaged groups that the peer knows about and will not start. They may outlive the lease. */
  readonly exemptGroups: readonly string[];
  /** Absent if it is unknown, because the daemon or its stored record is from release 1.0.0. */
  readonly reliedOn?: Reliance;
}

/** What the agent host enforces at the moment. It reports this after an order, and whenever it changes. */
export interface HostEnforcement {
  /** The timeout of a watchdog device that is armed, and is fed only as the lease permits. */
  readonly watchdogMs?: number;
  /** The timeout of the armed device, if `watchdogMs` promises less, for example because weaker settings are waiting. */
  readonly armedMs?: number;
  /** Every address that is not exempt has a lifetime that ends with the lease, and so will every new one. */
  readonly limitsAddresses: boolean;
}

/** The reason in the result of a start that the agent host has refused. Its outcome is `unknown`, but nothing was run. */
export const leaseEndedReason = 'not started, because the lease of this node has ended';
