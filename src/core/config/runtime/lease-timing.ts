/**
 * Derives every timeout of a pair with a witness from the deadtime. Such a node runs resources only under a lease, which
 * the peer or the witness renews. The lease machine (core/lease) applies these times, and `pairbeat check` prints them.
 *
 * With a deadtime of 1 s, a lease lasts 1.5 s and is renewed every 250 ms. If the peer stops renewing it, the node that
 * serves asks the witness after 750 ms, and the other node after 1 s.
 */

/**
 * What ends a node's resources when its lease has ended and its processes do not: a watchdog device that resets the
 * machine, or the kernel's lifetime of addresses. With `none`, only the node's own daemon stops them. The
 * `timeoutMs` of a watchdog is the time until its reset, which is twice the device's timeout for some drivers.
 */
export type Enforcement =
  { readonly kind: 'watchdog'; readonly timeoutMs: number } | { readonly kind: 'lifetime' | 'none' };

/** The kernel counts an address lifetime in whole seconds, so a shorter deadtime gives no shorter lease. */
const shortestDeadtimeMs = 1000;
const longestGraceMs = 5000;

/** An address lifetime may end this long after the lease. The agent host needs that room for a late timer. */
export const lifetimeToleranceMs = 100;
/** The kernel checks the lifetimes at most once a second, so a change to another address can postpone the check. */
const kernelCheckMs = 1000;
/** A kernel timer fires up to an eighth of its length late. */
const kernelTimerError = 1 / 8;
/** A watchdog may fire this late: a tenth of its timeout, and half a second. */
const watchdogError = { share: 0.1, ms: 500 };
/**
 * The kernel feeds a watchdog when the process that holds it dies, which may happen just before the reset. It cannot
 * happen twice, because no agent host opens the device again without a lease.
 */
const watchdogCountdowns = 2;
/** The most by which the clocks of the two nodes may differ in speed. */
export const clockRateError = 0.01;

export interface LeaseTiming {
  /** How long a lease lasts, counted from the moment at which it was requested. */
  readonly leaseMs: number;
  readonly renewMs: number;
  /** The age of the peer's last renewal at which a node asks the witness, by the node's turn. */
  readonly claimAfterMs: { readonly first: number; readonly second: number; readonly last: number };
}

export function leaseTiming(deadtimeMs: number): LeaseTiming {
  const baseMs = Math.max(deadtimeMs, shortestDeadtimeMs);
  // The grace is the time that a node has to obtain the vote after the deadtime.
  const graceMs = Math.min(Math.ceil(baseMs / 2), longestGraceMs);
  const stepMs = Math.floor(graceMs / 2);
  return {
    leaseMs: baseMs + graceMs,
    renewMs: stepMs,
    claimAfterMs: { first: baseMs - stepMs, second: baseMs, last: baseMs + stepMs },
  };
}

/** Returns the longest time from the last feed of a watchdog to its reset. `pairbeat watchdog-test` verifies it. */
export const latestResetMs = (timeoutMs: number): number =>
  Math.ceil(timeoutMs * (1 + watchdogError.share)) + watchdogError.ms;

/** Returns the longest time from the end of a lease until its enforcement has acted. */
export function enforcementMs(enforcement: Enforcement, leaseMs: number): number {
  switch (enforcement.kind) {
    case 'watchdog':
      return watchdogCountdowns * latestResetMs(enforcement.timeoutMs);
    case 'lifetime':
      return lifetimeToleranceMs + kernelCheckMs + Math.ceil(leaseMs * kernelTimerError);
    // Nothing guarantees this time. It gives a working daemon a chance to stop its resources.
    case 'none':
      return leaseMs;
  }
}

/** Returns the longest lease whose addresses the kernel has surely removed within this time. It may be negative. */
export const longestLifetimeMs = (withinMs: number): number =>
  Math.floor((withinMs - kernelCheckMs) / (1 + kernelTimerError)) - lifetimeToleranceMs;

/** Returns the timeout of a single countdown that lasts as long as all the countdowns of this watchdog. */
export const asOneCountdownMs = (timeoutMs: number): number =>
  watchdogCountdowns * timeoutMs + (watchdogCountdowns - 1) * watchdogError.ms;

/** Returns how long a node waits, after it last renewed the peer's lease, before the peer's resources are surely gone. */
export function takeoverWaitMs(enforcement: Enforcement, leaseMs: number): number {
  return Math.ceil((leaseMs + enforcementMs(enforcement, leaseMs)) * (1 + clockRateError));
}

/**
 * Returns the longest time from the failure of a node until its peer begins to start the resources. A witness without
 * state may have renewed the failed node's lease until the peer asked, so the wait begins only then.
 */
export function worstFailoverMs(deadtimeMs: number, enforcement: Enforcement, keepsState: boolean): number {
  const { leaseMs, claimAfterMs } = leaseTiming(deadtimeMs);
  return takeoverWaitMs(enforcement, leaseMs) + (keepsState ? 0 : claimAfterMs.second);
}
