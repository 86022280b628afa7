/** The manager's only source of time, so that a simulation can replace it. */
export interface ManagerClock {
  /** Monotonic. */
  nowMs(): number;
  wallSeconds(): number;
  /** Returns the function that cancels the timer. */
  after(milliseconds: number, run: () => void): () => void;
}

export const systemClock: ManagerClock = {
  nowMs: () => performance.now(),
  wallSeconds: () => Math.floor(Date.now() / 1000),
  after(milliseconds, run) {
    const timer = setTimeout(run, milliseconds);
    return () => clearTimeout(timer);
  },
};

export const sleep = (clock: ManagerClock, milliseconds: number): Promise<void> =>
  new Promise((resolve) => void clock.after(milliseconds, resolve));
