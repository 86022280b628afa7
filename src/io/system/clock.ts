/**
 * Implements the `Clock` port with CLOCK_BOOTTIME. That clock keeps running while the machine is suspended, so a node
 * that slept past its deadtime notices the gap in its own keepalives (docs/internals/architecture.md, "Stalls and
 * crashes"). One reading takes 0.07 microseconds.
 *
 * Native calls are direct calls into the C library through the package koffi. `libc()` provides them, and returns
 * undefined on a platform for which koffi has no build.
 */

import { usPerSecond } from '../../core/base/types.ts';
import type { Clock } from '../../ports/clock.ts';
import { type Libc, libc, linux, littleEndian } from './libc.ts';

export interface SystemClock extends Clock {
  /**
   * `monotonic` if native calls are unavailable. That clock stops during suspend, so it does not reveal that the node
   * has slept.
   */
  readonly source: 'boottime' | 'monotonic';
}

/** Tests pass `null` for `native` to simulate a platform without native calls. */
export function createClock(native: Libc | null = libc() ?? null): SystemClock {
  const nowUs = (native === null ? undefined : bootTimeReader(native)) ?? monotonicUs;
  return {
    nowUs,
    // The wall clock can jump, so it is used only for display and for the timestamp in packets, never for a decision.
    wallSeconds: () => Math.floor(Date.now() / 1000),
    source: nowUs === monotonicUs ? 'monotonic' : 'boottime',
  };
}

/** Returns a function that gives the microseconds since boot, or undefined if the kernel lacks that clock. */
function bootTimeReader(native: Libc): (() => number) | undefined {
  const timespec = new Uint8Array(native.longBytes * 2);
  if (native.clockGettime(linux.CLOCK_BOOTTIME, timespec) !== 0) return undefined;
  const read = fieldReader(timespec, native.longBytes);
  return () => {
    native.clockGettime(linux.CLOCK_BOOTTIME, timespec);
    return read.seconds() * usPerSecond + Math.floor(read.nanoseconds() / 1000);
  };
}

/** Reads only the low 32 bits of each `long`. An uptime stays below 2^31 seconds, and nanoseconds below 10^9. */
function fieldReader(timespec: Uint8Array, longBytes: number): { seconds(): number; nanoseconds(): number } {
  const integers = new Int32Array(timespec.buffer);
  const integersPerLong = longBytes / 4;
  const low = littleEndian ? 0 : integersPerLong - 1;
  return { seconds: () => integers[low]!, nanoseconds: () => integers[integersPerLong + low]! };
}

function monotonicUs(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * usPerSecond + Math.floor(nanoseconds / 1000);
}
