/**
 * The port for reading the time. The daemon and the agent host read it and pass the values on in events, because the
 * pure core has no clock. The adapter is `src/io/system/clock.ts`.
 */
import type { Microseconds } from '../core/base/types.ts';

export interface Clock {
  /** Returns integer microseconds of a monotonic clock that includes suspend (CLOCK_BOOTTIME). */
  nowUs(): Microseconds;
  /**
   * Returns seconds since 1970. They are used only for display and for the `ts` field on the wire, never for a
   * decision.
   */
  wallSeconds(): number;
}
