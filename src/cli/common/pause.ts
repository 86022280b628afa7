import { setTimeout as delay } from 'node:timers/promises';

/** Ends at once when the user interrupts, or already has. */
export async function pause(milliseconds: number, interrupted: AbortSignal): Promise<void> {
  // It rejects for no other reason.
  await delay(milliseconds, undefined, { signal: interrupted }).catch(() => {});
}
