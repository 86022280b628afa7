/**
 * Locks a directory with flock(2), so that only one process at a time writes the configuration store in it. The kernel
 * releases the lock when its holder ends, even by a crash.
 *
 * Native calls are direct calls into the C library through the package koffi. `libc()` provides them, and returns
 * undefined on a platform for which koffi has no build.
 */
import { closeSync, constants, openSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { libc } from '../system/libc.ts';

/** Operations of flock(2). */
const LOCK_EX = 2;
const LOCK_NB = 4;
const pollMs = 20;

export interface DirectoryLock {
  release(): void;
}

/** Resolves to undefined if another process holds the lock for longer than the timeout. */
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
  // Without native calls there is no flock, and the directory stays unprotected.
  if (system === undefined || system.flock(descriptor, LOCK_EX | LOCK_NB) === 0)
    return { release: () => closeSync(descriptor) };
  closeSync(descriptor);
  return undefined;
}
