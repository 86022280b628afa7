/**
 * Lets requests share a reading from the daemon. Its sockets take few clients, so a reading for each request would lock
 * out `/health` and the commands.
 */
import { setTimeout as pause } from 'node:timers/promises';

/** The pause between two readings leaves most of the daemon's request rate to others. */
const gapMs = 50;

/** Runs one reading at a time. Those who ask during a reading share the next one, so nobody gets an older state. */
export function sharedReading<Value>(read: () => Promise<Value>): () => Promise<Value> {
  let running: Promise<unknown> = Promise.resolve();
  let next: Promise<Value> | undefined;
  return () => {
    next ??= running.then(() => {
      next = undefined;
      const reading = read();
      running = reading.catch(() => undefined).then(() => pause(gapMs));
      return reading;
    });
    return next;
  };
}
