/** The pause before a repeated attempt: it doubles until it reaches a limit, so that retries never add to an overload. */
import type { Microseconds } from './types.ts';

export interface BackOff {
  readonly firstUs: Microseconds;
  readonly longestUs: Microseconds;
  /** Number of attempts after which the pause doubles. */
  readonly doublesEvery: number;
}

/** The pause after attempt number `attempt`, counted from 1. */
export function pauseAfter(attempt: number, { firstUs, longestUs, doublesEvery }: BackOff): Microseconds {
  return Math.min(longestUs, firstUs * 2 ** Math.floor(Math.max(0, attempt - 1) / doublesEvery));
}

/** For a retry that knows when it began but counts no attempts: a quarter of the time so far, between one and five first pauses. */
export function pauseAfterWaiting(waitedUs: Microseconds, firstUs: Microseconds): Microseconds {
  return Math.min(5 * firstUs, Math.max(firstUs, Math.floor(waitedUs / 4)));
}
