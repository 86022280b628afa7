/** An interruptible sleep, for commands that poll or repeat until Ctrl-C. */
import { setTimeout as delay } from 'node:timers/promises';

/** Waits for the given time, or until `interrupted` fires. It returns at once if it has fired already. */
export async function pause(milliseconds: number, interrupted: AbortSignal): Promise<void> {
  // An abort is the only reason for which the timer rejects.
  await delay(milliseconds, undefined, { signal: interrupted }).catch(() => {});
}
