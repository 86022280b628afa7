/**
 * Computes the default of `guardian_margin`. The guardian is part of the separate process that runs the resource
 * agents. When the daemon has died or hangs, it releases this node's resources that long before the peer's deadtime for
 * this node expires.
 */

const smallestMs = 2;
const largestMs = 2000;

/**
 * Returns a tenth of the deadtime, within limits. That allows for a late timer and for the release itself, and leaves
 * the daemon most of the deadtime to restart.
 */
export function guardianMarginMs(deadtimeMs: number): number {
  return Math.min(largestMs, Math.max(smallestMs, Math.trunc(deadtimeMs / 10)));
}
