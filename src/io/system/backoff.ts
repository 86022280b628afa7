/** A value that doubles with each setback, up to a limit, and starts again after a quiet period. */
export interface Backoff {
  recordFailure(): void;
  /** `first` after the first setback, and twice as much after each further one. It is `none` without a recent setback. */
  value(): number;
}

export interface BackoffOptions {
  readonly none: number;
  readonly first: number;
  readonly most: number;
  /** So many setbacks in a row are not counted. */
  readonly free?: number;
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
