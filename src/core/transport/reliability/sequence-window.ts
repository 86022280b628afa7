/**
 * Tracks which sequence numbers of the current run of the peer's daemon have been processed, so that each message takes
 * effect once: S16 (no replay). receive.ts processes messages in order of arrival. Skipped numbers are recorded as
 * missing, requested by retransmission.ts, and accepted once if they arrive later.
 */
import type { Microseconds } from '../../base/types.ts';

export interface SequenceWindow {
  /** The highest sequence number received. */
  last: number;
  readonly missing: Map<number, MissingMessage>;
  /**
   * The most recently filled gaps. A retransmission arrives on every link, so duplicates of these are not logged as
   * replays.
   */
  readonly filled: Set<number>;
}

/** When the retransmission of a message is next requested, and how often it has been requested so far. */
export interface MissingMessage {
  nextRequestUs: Microseconds;
  requests: number;
}

/**
 * `next`: the expected number. `ahead`: it skips some, which become missing. `filled`: it was missing. `lost-track`:
 * the message is accepted, but it skips so many numbers that all missing ones are given up.
 */
export type SequenceVerdict = 'next' | 'ahead' | 'filled' | 'lost-track' | 'duplicate';

const maximumMissing = 250;
const maximumFilled = 64;

export function createSequenceWindow(last: number): SequenceWindow {
  return { last, missing: new Map(), filled: new Set() };
}

/**
 * Classifies and records a sequence number. Only a `duplicate` must not be processed. `firstRequestUs` returns when the
 * skipped numbers are first to be requested.
 */
export function takeSequence(
  window: SequenceWindow,
  sequence: number,
  firstRequestUs: () => Microseconds,
): SequenceVerdict {
  if (sequence <= window.last) {
    if (!window.missing.delete(sequence)) return 'duplicate';
    noteFilled(window, sequence);
    return 'filled';
  }
  const jumped = sequence - window.last - 1;
  if (window.missing.size + jumped > maximumMissing) {
    window.missing.clear();
    window.last = sequence;
    return 'lost-track';
  }
  if (jumped > 0) noteGap(window, sequence, firstRequestUs());
  window.last = sequence;
  return jumped === 0 ? 'next' : 'ahead';
}

/** Marks the numbers before `sequence` as missing. They are due at the same time, so that one request covers them. */
function noteGap({ last, missing }: SequenceWindow, sequence: number, nextRequestUs: Microseconds): void {
  for (let absent = last + 1; absent < sequence; absent++) missing.set(absent, { nextRequestUs, requests: 0 });
}

/** Adds the number to `filled`, and drops the oldest entry if the set is over its limit. */
function noteFilled({ filled }: SequenceWindow, sequence: number): void {
  filled.add(sequence);
  const [oldest] = filled;
  if (filled.size > maximumFilled && oldest !== undefined) filled.delete(oldest);
}
