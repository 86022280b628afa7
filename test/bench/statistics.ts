/** Computes the median and the extremes of measurements in milliseconds. */
export interface Summary {
  readonly runs: number;
  readonly medianMs: number;
  readonly minMs: number;
  readonly maxMs: number;
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((left, right) => left - right);
  const middle = Math.floor(sorted.length / 2);
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}

export function summarize(values: readonly number[]): Summary {
  const sorted = [...values].sort((left, right) => left - right);
  const medianMs = round(median(values));
  return { runs: sorted.length, medianMs, minMs: round(sorted[0]!), maxMs: round(sorted.at(-1)!) };
}

export const round = (value: number): number => Math.round(value * 10) / 10;
