/** Limits the wait for work that continues in the background. */

/** Returns the result of `work`, or `undefined` if it takes longer than `limitMs`. */
export function within<Value>(limitMs: number, work: Promise<Value>): Promise<Value | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(undefined), Math.max(0, limitMs));
    work.finally(() => clearTimeout(timer)).then(resolve, reject);
  });
}
