/** Polls in real time, also under fake timers. It does not import vitest, because the lab shares some fixtures. */
import { setTimeout as sleep } from 'node:timers/promises';

/** The timeout is long, so that a busy machine cannot fail a test. */
const timeoutSeconds = 240;
const pauseMs = { least: 5, most: 200 };

/** Repeats a check until it does not throw, and returns its value. */
export async function soon<Value>(check: () => Value | Promise<Value>): Promise<Value> {
  const deadline = process.uptime() + timeoutSeconds;
  for (;;) {
    const began = process.uptime();
    try {
      return await check();
    } catch (error) {
      if (process.uptime() > deadline) throw error;
    }
    // An expensive check pauses for longer, so that it leaves the processor to the awaited work.
    await sleep(Math.min(pauseMs.most, pauseMs.least + (process.uptime() - began) * 1000));
  }
}

/** Waits until `find` returns a truthy value, and returns that value. An error of `find` ends the wait. */
export async function until<Value>(find: () => Value | Promise<Value>): Promise<NonNullable<Value>> {
  const outcome = await soon(async () => {
    try {
      const value = await find();
      if (value) return { value };
    } catch (error) {
      return { error };
    }
    throw new Error(`The condition did not become true: ${find}`);
  });
  if (outcome.value === undefined) throw outcome.error;
  return outcome.value;
}
