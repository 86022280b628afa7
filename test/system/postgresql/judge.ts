/** Judges a database pair only by what its clients have seen. */

export interface Write {
  readonly number: number;
  /** The node that acknowledged it. */
  readonly node: string;
  readonly address: string;
  readonly sentAtMs: number;
}

/**
 * The answers of one session that its server is not in recovery. A server cannot return to recovery without ending its
 * sessions, so it was writable from the first answer until the last question, however late either was delivered.
 */
export interface WritablePeriod {
  readonly node: string;
  readonly firstAnsweredAtMs: number;
  lastAskedAtMs: number;
}

export function lostWrites(acknowledged: readonly Write[], stored: readonly string[]): Write[] {
  const numbers = new Set(stored.map(Number));
  return acknowledged.filter(({ number }) => !numbers.has(number));
}

export function wereBothWritable(periods: readonly WritablePeriod[]): boolean {
  return periods.some((one) =>
    periods.some(
      (other) =>
        one.node !== other.node &&
        one.firstAnsweredAtMs < other.lastAskedAtMs &&
        other.firstAnsweredAtMs < one.lastAskedAtMs,
    ),
  );
}
