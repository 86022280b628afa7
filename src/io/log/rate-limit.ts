/**
 * Limits the rate of log lines with one token bucket per problem code, so that a flood cannot fill the log. Each code
 * may write a burst, and then one line per second. The number of suppressed lines is appended to the next line of that
 * code.
 */
export interface RateLimit {
  /**
   * Returns undefined if the line must be suppressed. Otherwise returns how many were suppressed since the last
   * admitted line.
   */
  admit(code: string, nowMs: number): { readonly heldBack: number } | undefined;
}

/** A failover of a hundred groups writes a hundred lines with one code, and all of them matter. */
const burst = 100;
const refillPerMs = 1 / 1000;
/** Codes come from the source and not from the network, so this limit is only a precaution. */
const codesMax = 500;

interface Bucket {
  tokens: number;
  updatedMs: number;
  heldBack: number;
}

export function createRateLimit(): RateLimit {
  const buckets = new Map<string, Bucket>();
  return {
    admit(code, nowMs) {
      const bucket = buckets.get(code) ?? { tokens: burst, updatedMs: nowMs, heldBack: 0 };
      if (!buckets.has(code) && buckets.size >= codesMax) buckets.delete(buckets.keys().next().value!);
      buckets.set(code, bucket);
      const elapsedMs = Math.max(0, nowMs - bucket.updatedMs);
      bucket.tokens = Math.min(burst, bucket.tokens + elapsedMs * refillPerMs);
      bucket.updatedMs = nowMs;
      if (bucket.tokens < 1) {
        bucket.heldBack += 1;
        return undefined;
      }
      bucket.tokens -= 1;
      const { heldBack } = bucket;
      bucket.heldBack = 0;
      return { heldBack };
    },
  };
}
