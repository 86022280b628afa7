/** Files of the agent host in the run directory, and the lock that makes it the only one there. */
import { fstatSync, openSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { appendingFlags } from '../files/plain-file.ts';
import { libc } from '../system/libc.ts';

export interface HostFiles {
  readonly socket: string;
  readonly lock: string;
  /** Who the host is: process id and start time. */
  readonly identity: string;
  readonly inventory: string;
  /** With which parameters things run. */
  readonly calls: string;
  /** Programs of respawn and failfast lines. */
  readonly services: string;
  /** The incarnation of this node that the guardian ended last. */
  readonly ended: string;
  readonly log: string;
}

export function hostFiles(runDir: string): HostFiles {
  return {
    socket: join(runDir, 'host.sock'),
    lock: join(runDir, 'host.lock'),
    identity: join(runDir, 'host.pid'),
    inventory: join(runDir, 'host-inventory.ndjson'),
    calls: join(runDir, 'host-calls.json'),
    services: join(runDir, 'host-services.json'),
    ended: join(runDir, 'host.ended'),
    log: join(runDir, 'guardian.log'),
  };
}

/** flock(2) */
const LOCK_EX = 2;
const LOCK_NB = 4;

let lockDescriptor: number | undefined;

/** Whether the lock still keeps every other host out: somebody may have deleted its file, and a new one locks nothing here. */
export function isLockIntact(path: string): boolean {
  try {
    return lockDescriptor !== undefined && libc() !== undefined && fstatSync(lockDescriptor).ino === statSync(path).ino;
  } catch {
    return false;
  }
}

/** Held until this process ends, however it ends. False: another host has it. */
export function takeLock(path: string): boolean {
  const descriptor = openSync(path, appendingFlags, 0o600);
  lockDescriptor = descriptor;
  const system = libc();
  // Without native calls the listening socket is the only, weaker, lock.
  return system === undefined || system.flock(descriptor, LOCK_EX | LOCK_NB) === 0;
}

const lockPollMs = 10;

/** The host before this one may still be dying. */
export async function lockWithin(path: string, timeoutMs: number): Promise<boolean> {
  for (let waitedMs = 0; waitedMs <= timeoutMs; waitedMs += lockPollMs) {
    if (takeLock(path)) return true;
    await delay(lockPollMs);
  }
  return false;
}
