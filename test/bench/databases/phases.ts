/** Divides an outage among the activities that took place in it. */

export interface Span {
  readonly name: string;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Timing {
  readonly ms: number;
  readonly phases: ReadonlyMap<string, number>;
}

/** The name for the time in which no span was active. */
export const ownShare = 'own share';

/**
 * Returns the milliseconds of each name, in the order of their first appearance. They add up to the outage. Where
 * spans overlap, the time goes to the one that comes first in the list.
 */
export function divide(fromMs: number, toMs: number, spans: readonly Span[]): Map<string, number> {
  const inner = spans.flatMap((span) => [span.fromMs, span.toMs]).filter((atMs) => atMs > fromMs && atMs < toMs);
  const borders = [...new Set([...inner, toMs])].sort((left, right) => left - right);
  const shares = new Map<string, number>();
  let begin = fromMs;
  for (const end of borders) {
    const name = spans.find((span) => span.fromMs <= begin && span.toMs >= end)?.name ?? ownShare;
    shares.set(name, (shares.get(name) ?? 0) + end - begin);
    begin = end;
  }
  return shares;
}
