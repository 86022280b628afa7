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
