/**
 * Decides which events the history stores one by one, so that a flapping resource or link cannot push the rest out.
 *
 * A series is all events with the same code and subject. Each series has a token bucket. When that is empty, its events
 * are only counted, and the last one is stored with the count at the end of a window. The window doubles from a minute
 * to six hours. A second bucket limits all series together, to a rate at which the history lasts 30 days.
 */

/** What folding needs to know about an event. */
export interface Occurrence {
  readonly atMs: number;
  readonly code: string;
  readonly subject?: string;
}

export interface Folded<Item> {
  readonly last: Item;
  readonly count: number;
  readonly sinceMs: number;
}

interface Rate {
  readonly burst: number;
  readonly perDay: number;
}

interface Bucket {
  readonly rate: Rate;
  tokens: number;
  filledMs: number;
}

interface Series<Item> extends Bucket {
  windowMs: number;
  pending?: (Folded<Item> & { readonly dueMs: number }) | undefined;
}

const dayMs = 86_400_000;
const firstWindowMs = 60_000;
const longestWindowMs = dayMs / 4;
const ordinaryRate: Rate = { burst: 20, perDay: 4 };
const noTokens: Rate = { burst: 0, perDay: 0 };
/** These events matter one by one. They have more room, and the limit for all series does not apply to them. */
const privilegedRates: ReadonlyMap<string, Rate> = new Map([
  ['configuration-committed', { burst: 1000, perDay: 200 }],
  ['configuration-diverged', { burst: 100, perDay: 10 }],
  ['history-failover', { burst: 100, perDay: 20 }],
]);
const typicalEventBytes = 300;
const seriesMax = 8192;

export class Folding<Item extends Occurrence> {
  readonly #series = new Map<string, Series<Item>>();
  readonly #all: Bucket;

  /** `historyBytes` is the space for this node's events. */
  constructor(historyBytes: number) {
    // A quarter may be used at once, and a half in 30 days. The rest is for privileged events and for counts.
    const events = historyBytes / typicalEventBytes;
    this.#all = fullBucket({ burst: events / 4, perDay: events / 2 / 30 }, 0);
  }

  /** Returns true if the event is to be stored now. Otherwise it is counted, and `takeDue` reports it later. */
  admit(item: Item): boolean {
    const { atMs } = item;
    const series = this.#seriesOf(item);
    // While a window is open, a single event would be stored ahead of the earlier ones that it counts.
    if (series.pending === undefined && this.#spend(series, atMs)) return true;
    const { count = 0, sinceMs = atMs, dueMs = atMs + series.windowMs } = series.pending ?? {};
    series.pending = { last: item, count: count + 1, sinceMs, dueMs };
    return false;
  }

  /** Charges an event that an earlier daemon stored, so that a daemon in a restart loop is folded too. */
  restore(stored: Occurrence): void {
    const series = this.#seriesOf(stored);
    if (!this.#spend(series, stored.atMs)) series.windowMs = Math.min(2 * series.windowMs, longestWindowMs);
  }

  /** Returns the series whose window has ended by `nowMs`, and closes those windows. */
  takeDue(nowMs: number): Folded<Item>[] {
    const due: Folded<Item>[] = [];
    for (const series of this.#series.values()) {
      if (series.pending === undefined || series.pending.dueMs > nowMs) continue;
      due.push(series.pending);
      series.pending = undefined;
      series.windowMs = Math.min(2 * series.windowMs, longestWindowMs);
      this.#all.tokens = Math.max(0, this.#all.tokens - 1);
    }
    return due.sort((left, right) => left.last.atMs - right.last.atMs);
  }

  /** Returns the end of the first open window, or infinity. */
  nextDueMs(): number {
    let dueMs = Number.POSITIVE_INFINITY;
    for (const { pending } of this.#series.values()) dueMs = Math.min(dueMs, pending?.dueMs ?? dueMs);
    return dueMs;
  }

  #spend(series: Series<Item>, atMs: number): boolean {
    if (refill(series, atMs) < 1) return false;
    // A series that has saved up tokens has calmed down.
    if (series.tokens >= 2) series.windowMs = firstWindowMs;
    series.tokens -= 1;
    this.#all.tokens = Math.max(0, this.#all.tokens - 1);
    return true;
  }

  #seriesOf({ atMs, code, subject = '' }: Occurrence): Series<Item> {
    const privileged = privilegedRates.get(code);
    const key = `${code} ${subject}`;
    const isNew = !this.#series.has(key);
    if (isNew && this.#series.size >= seriesMax) this.#forgetCalm(atMs);
    const hasRoom = !isNew || this.#series.size < seriesMax;
    if (hasRoom && (privileged !== undefined || refill(this.#all, atMs) >= 1))
      return this.#open(key, privileged ?? ordinaryRate, atMs);
    // Too much is happening, so all subjects of a code are counted together.
    return this.#open(code, noTokens, atMs);
  }

  #open(key: string, rate: Rate, atMs: number): Series<Item> {
    const series = this.#series.get(key) ?? { ...fullBucket(rate, atMs), windowMs: firstWindowMs };
    this.#series.set(key, series);
    return series;
  }

  #forgetCalm(atMs: number): void {
    for (const [key, series] of this.#series)
      if (series.pending === undefined && refill(series, atMs) >= series.rate.burst) this.#series.delete(key);
  }
}

const fullBucket = (rate: Rate, filledMs: number): Bucket => ({ rate, tokens: rate.burst, filledMs });

/** Adds the tokens for the time since the last call, and returns the total. A clock that was set back adds none. */
function refill(bucket: Bucket, nowMs: number): number {
  const earned = (Math.max(0, nowMs - bucket.filledMs) * bucket.rate.perDay) / dayMs;
  bucket.tokens = Math.min(bucket.rate.burst, bucket.tokens + earned);
  bucket.filledMs = nowMs;
  return bucket.tokens;
}
