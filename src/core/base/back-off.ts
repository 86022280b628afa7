/**
 * Computes the pause before a retry, for example of a retransmission request or a failed operation. The pause grows up
 * to a limit, so that retries do not add to an overload.
 */
import type { Microseconds } from './types.ts';

export interface BackOff {
  readonly firstUs: Microseconds;
  readonly longestUs: Microseconds;
  /** Number of attempts after which the pause doubles. */
  readonly doublesEvery: number;
}

/** Returns the pause after attempt number `attempt`, counted from 1. */
export function pauseAfter(attempt: number, { firstUs, longestUs, doublesEvery }: BackOff): Microseconds {
  return Math.min(longestUs, firstUs * 2 ** Math.floor(Math.max(0, attempt - 1) / doublesEvery));
}

/**
 * Returns the pause for a retry that counts no attempts: a quarter of the time waited so far, between one and five
 * times `firstUs`.
 */
export function pauseAfterWaiting(waitedUs: Microseconds, firstUs: Microseconds): Microseconds {
  return Math.min(5 * firstUs, Math.max(firstUs, Math.floor(waitedUs / 4)));
}
