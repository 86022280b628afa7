/**
 * Decides whether a node takes missing keepalives as a sign of a small MTU, and falls back to small packets. The
 * transport and the check of ha.cf both use this rule.
 */

/**
 * The fallback takes about five times as many datagrams. Below this deadtime, the time to process them counts as another
 * stall, so a node that was merely busy would never recover.
 */
export const shortestDeadtimeForFallbackMs = 100;

export const fallsBackAtSilence = (deadtimeMs: number): boolean => deadtimeMs >= shortestDeadtimeForFallbackMs;
