/**
 * Limits how many agent processes the executor runs at a time, so that hundreds of agents do not compete for the CPU
 * and time out together.
 *
 * A process gives up its slot after `longAfterMs` even if it is still running, because it is then probably waiting for
 * something other than the CPU. Eight unreachable file servers must not keep a database from stopping. Periodic status
 * queries wait behind all other operations.
 */
export interface ProcessSlots {
  /**
   * Waits for a slot, and resolves to the function that releases it. While `canWait` returns true, the request has low
   * priority. If it later returns false, the request is served next.
   */
  acquire(canWait: () => boolean): Promise<() => void>;
}

export function createProcessSlots(count: number, longAfterMs: number): ProcessSlots {
  let free = count;
  const urgent: (() => void)[] = [];
  const deferrable: { readonly canWait: () => boolean; readonly begin: () => void }[] = [];
  /**
   * Gives a free slot to a status query that can no longer wait, else to the oldest urgent request, else to the oldest
   * query.
   */
  const passSlotOn = (): void => {
    const overdueIndex = deferrable.findIndex(({ canWait }) => !canWait());
    const next =
      (overdueIndex < 0 ? urgent.shift() : undefined) ?? deferrable.splice(Math.max(0, overdueIndex), 1)[0]?.begin;
    if (next === undefined) free += 1;
    else next();
  };
  const begin = (): (() => void) => {
    let isReleased = false;
    const end = (): void => {
      if (isReleased) return;
      isReleased = true;
      clearTimeout(timer);
      passSlotOn();
    };
    const timer = setTimeout(end, longAfterMs);
    return end;
  };
  return {
    async acquire(canWait) {
      if (free > 0) free -= 1;
      else
        await new Promise<void>((begin) => {
          if (canWait()) deferrable.push({ canWait, begin });
          else urgent.push(begin);
        });
      return begin();
    },
  };
}
