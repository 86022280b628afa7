/**
 * The paths of the agent host's files in the run directory, which both the daemon and the host use, and the lock that
 * allows only one host per run directory.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs.
 *
 * Native calls are direct calls into the C library through the package koffi. `libc()` provides them, and returns
 * undefined on a platform for which koffi has no build.
 */
import { fstatSync, openSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { appendingFlags } from '../files/plain-file.ts';
import { libc } from '../system/libc.ts';

export interface HostFiles {
  readonly socket: string;
  readonly lock: string;
  /** The host's process ID and start time. */
  readonly identity: string;
  /** The resources that the host has started and not stopped. */
  readonly inventory: string;
  /** The parameters with which running resources were started (crm mode). */
  readonly calls: string;
  /** The processes of `respawn` and `failfast` programs. */
  readonly services: string;
  /** The ID of the last daemon run that the guardian reported as over. No host starts a resource for that run. */
  readonly ended: string;
  /** Exists while the host is under a lease order. */
  readonly lease: string;
  /** The host's own log file. */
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
    lease: join(runDir, 'host-lease.json'),
    log: join(runDir, 'guardian.log'),
  };
}

/** Operations of flock(2). */
const LOCK_EX = 2;
const LOCK_NB = 4;

let lockDescriptor: number | undefined;

/**
 * Returns whether this process's lock still excludes other hosts. It does not if the lock file has been deleted or
 * replaced, because another host could then lock the new file. Without native calls no lock was ever taken.
 */
export function isLockIntact(path: string): boolean {
  try {
    return lockDescriptor !== undefined && libc() !== undefined && fstatSync(lockDescriptor).ino === statSync(path).ino;
  } catch {
    return false;
  }
}

/** Takes the lock, which is held until this process ends in any way. Returns false if another host holds it. */
export function takeLock(path: string): boolean {
  const descriptor = openSync(path, appendingFlags, 0o600);
  lockDescriptor = descriptor;
  const system = libc();
  // Without native calls there is no flock, and the listening socket is the only, weaker, exclusion.
  return system === undefined || system.flock(descriptor, LOCK_EX | LOCK_NB) === 0;
}

const lockPollMs = 10;

/** Tries to take the lock until the timeout, because the previous host may still be exiting. */
export async function lockWithin(path: string, timeoutMs: number): Promise<boolean> {
  for (let waitedMs = 0; waitedMs <= timeoutMs; waitedMs += lockPollMs) {
    if (takeLock(path)) return true;
    await delay(lockPollMs);
  }
  return false;
}
