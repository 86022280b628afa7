/** The timeouts of the pair in the bad week, and the bounds that follow from them. Times are in milliseconds. */
export const timing = {
  keepalive: 250,
  deadtime: 2000,
  initdead: 4000,
  fenceDelay: 1000,
  fenceTimeout: 20_000,
  /** The longest pause between two attempts to fence. It is fixed in the product. */
  fenceRetry: 30_000,
  monitorInterval: 2000,
  operationTimeout: 6000,
  failureTimeout: 10_000,
  /** A node needs one poll and three failed requests to notice that the witness is gone. This leaves some room. */
  witnessNoticed: 10_000,
} as const;

export type Timing = { readonly [name in keyof typeof timing]: number };

/** Monitor, stop three members of the group, demote, stop, start, promote, start three members. */
const longestChain = 11;

/**
 * The time within which service must return. It adds up the worst case of every stage, so a run waits this long only
 * when something is wrong: noticing the fault, a restart, two attempts to fence, the expiry of a failure, the recovery.
 */
export function recoveryBound(times: Timing): number {
  const noticing = Math.max(2 * times.deadtime, times.monitorInterval);
  const fencing = times.fenceDelay + 2 * times.fenceTimeout + times.fenceRetry;
  return noticing + times.initdead + fencing + times.failureTimeout + longestChain * times.operationTimeout;
}

/** A silence of this length makes a pair that is not in maintenance fence and take over. */
export function reactionTime(times: Timing): number {
  return times.deadtime + times.fenceDelay + 2 * times.keepalive;
}
