/** Waits that do not keep the process alive. */

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms).unref());

/** Resolves with undefined if the work has not ended in time. The work itself goes on. */
export function withinMs<Value>(timeoutMs: number, work: Promise<Value>): Promise<Value | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(undefined), timeoutMs).unref();
    void work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
