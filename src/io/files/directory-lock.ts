/** One process at a time writes into a directory. The lock ends with whoever holds it, however that ends. */
import { closeSync, constants, openSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { libc } from '../system/libc.ts';

/** flock(2) */
const LOCK_EX = 2;
const LOCK_NB = 4;
const pollMs = 20;

export interface DirectoryLock {
  release(): void;
}

/** `undefined`: somebody else has it, and kept it for as long as this may wait. */
export async function lockDirectory(directory: string, timeoutMs: number): Promise<DirectoryLock | undefined> {
  for (let waitedMs = 0; ; waitedMs += pollMs) {
    const lock = tryLock(directory);
    if (lock !== undefined || waitedMs >= timeoutMs) return lock;
    await delay(pollMs);
  }
}

function tryLock(directory: string): DirectoryLock | undefined {
  const descriptor = openSync(directory, constants.O_RDONLY | constants.O_DIRECTORY);
  const system = libc();
  // Where there are no native calls, care is all there is.
  if (system === undefined || system.flock(descriptor, LOCK_EX | LOCK_NB) === 0)
    return { release: () => closeSync(descriptor) };
  closeSync(descriptor);
  return undefined;
}
