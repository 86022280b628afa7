/**
 * Who may begin a process now. A few at a time, so that hundreds of agents do not run into their time limits together; but
 * whoever takes long waits for something else than the processor, and holds up nobody: eight file servers that do not answer must
 * not keep a database from stopping. A status that is asked now and then lets everything else go first.
 */
export interface ProcessSlots {
  /** Resolves when it is its turn, to the function that ends the turn. `canWait` may cease to hold: then it is the next. */
  acquire(canWait: () => boolean): Promise<() => void>;
}

export function createProcessSlots(count: number, longAfterMs: number): ProcessSlots {
  let free = count;
  const urgent: (() => void)[] = [];
  const deferrable: { readonly canWait: () => boolean; readonly begin: () => void }[] = [];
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
