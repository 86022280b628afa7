/** Derives from the deadtime how long a node keeps qnetd's vote without being heard. Safety does not depend on these times. */

export interface QnetdTiming {
  /** The interval that a member announces to the server. */
  readonly heartbeatMs: number;
  /** The server drops a member after this much silence, and gives the vote to its peer. */
  readonly dropMs: number;
  /** A member leaves when its daemon has made no claim for this long. */
  readonly claimGapMs: number;
}

/** The intervals that qnetd accepts by default, and the number of them for which it keeps a silent member. */
const heartbeatRangeMs = { least: 1000, most: 120_000 };
const silentIntervals = 1.5;
/** A node that has lost the vote asks again after this time. */
const waitingClaimMs = 1000;
/** The claims of a working daemon are at most half of this apart. */
const shortestClaimGapMs = 5000;

/** The peer of a failed holder is to have the vote within a deadtime, which is what `worstFailoverMs` allows for. */
export function qnetdTiming(deadtimeMs: number): QnetdTiming {
  const wantedMs = Math.floor((deadtimeMs - waitingClaimMs) / silentIntervals);
  const heartbeatMs = Math.min(Math.max(wantedMs, heartbeatRangeMs.least), heartbeatRangeMs.most);
  const dropMs = Math.ceil(heartbeatMs * silentIntervals);
  return { heartbeatMs, dropMs, claimGapMs: Math.max(dropMs, shortestClaimGapMs) };
}
