/**
 * Decides which refused requests are logged. A refusal costs its sender nothing, so it must not fill the log. Each sender
 * has a budget of its own, so that one cannot hide another.
 */

export const refusalsPerMinute = 20;
const sendersMax = 64;

/** Returns a function that counts a refusal, and says whether to log it. */
export function createRefusalBudget(nowMs: () => number): (sender: string) => boolean {
  const counts = new Map<string, number>();
  let endMs = Number.NEGATIVE_INFINITY;
  return (sender) => {
    if (nowMs() >= endMs) {
      counts.clear();
      endMs = nowMs() + 60_000;
    }
    const count = counts.get(sender) ?? 0;
    if (count >= refusalsPerMinute || (count === 0 && counts.size >= sendersMax)) return false;
    counts.set(sender, count + 1);
    return true;
  };
}
