/**
 * An exponential backoff: a value that doubles with each failure up to a limit, and is reset after a period without
 * failures. The daemon uses it for the pause before it restarts the agent host or the planner, and to extend their
 * limits for a hang.
 */
export interface Backoff {
  recordFailure(): void;
  /**
   * Returns `first` after the first counted failure, and twice as much after each further one, up to `most`. Without a
   * recent failure it returns `none`.
   */
  value(): number;
}

export interface BackoffOptions {
  readonly none: number;
  readonly first: number;
  readonly most: number;
  /** This many consecutive failures are not counted. */
  readonly free?: number;
  /** After this long without a failure, the count begins anew. */
  readonly quietMs: number;
}

export function createBackoff(
  { none, first, most, free = 0, quietMs }: BackoffOptions,
  nowMs: () => number = () => performance.now(),
): Backoff {
  let failures = 0;
  let lastMs = Number.NEGATIVE_INFINITY;
  const recent = (): number => (nowMs() - lastMs < quietMs ? failures : 0);
  return {
    recordFailure() {
      failures = recent() + 1;
      lastMs = nowMs();
    },
    value() {
      const counted = recent() - free;
      return counted <= 0 ? none : Math.min(most, first * 2 ** (counted - 1));
    },
  };
}
