/**
 * Decides the lifetime of an address under a lease, as pure functions. The kernel counts lifetimes in whole seconds. An
 * address is therefore renewed with each order, and once more when a whole number of seconds of the lease remains, so
 * that it lasts to the end of the lease and never beyond the tolerance.
 */
import type { Microseconds } from '../../core/base/types.ts';
import { lifetimeToleranceMs } from '../../core/config/runtime/lease-timing.ts';

const secondUs = 1_000_000;
/** The kernel ends a lifetime up to this much early. A call that took no longer than this has not overshot. */
const kernelFuzzUs = 20_000;
/** Even the longest lease gives a finite lifetime that every kernel accepts. */
const longestSeconds = 86_400;

const latestEndUs = (untilUs: Microseconds): Microseconds => untilUs + lifetimeToleranceMs * 1000;

/** Returns the lifetime for a system call that is made now. Below 1, no address may be added or renewed. */
export const lifetimeSeconds = (untilUs: Microseconds, nowUs: Microseconds): number =>
  Math.min(longestSeconds, Math.floor((latestEndUs(untilUs) - nowUs) / secondUs));

export const outlastsLease = (endsUs: Microseconds, untilUs: Microseconds): boolean =>
  endsUs > latestEndUs(untilUs) + kernelFuzzUs;

/**
 * Decides what to do with an address that exists. `endsUs` is the end of its lifetime, or Infinity if it is permanent or
 * its end is unknown.
 */
export function lifetimeStep(
  endsUs: Microseconds,
  untilUs: Microseconds,
  nowUs: Microseconds,
): 'renew' | 'leave' | 'remove' {
  const seconds = lifetimeSeconds(untilUs, nowUs);
  if (seconds >= 1) return outlastsLease(endsUs, untilUs) || nowUs + seconds * secondUs > endsUs ? 'renew' : 'leave';
  // The kernel checks lifetimes late, and does not count the time of a suspend.
  return outlastsLease(endsUs, untilUs) || nowUs >= latestEndUs(untilUs) ? 'remove' : 'leave';
}

/** Returns when an address needs its next step, unless another order arrives before. */
export function nextStepUs(endsUs: Microseconds, untilUs: Microseconds, nowUs: Microseconds): Microseconds {
  const remainingUs = untilUs - nowUs;
  return endsUs < untilUs && remainingUs >= secondUs ? nowUs + (remainingUs % secondUs) : latestEndUs(untilUs);
}
