/**
 * Lets the daemon start on a full disk. It must write its new generation number before it sends the first packet, so it
 * keeps a reserve file in the state directory, and deletes that file when a write finds no space. If that is not
 * enough, the start waits until space is freed instead of failing.
 *
 * The generation is the number that increases with every run of the daemon, so that the peer can reject old packets.
 */
import { closeSync, fsyncSync, openSync, rmSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Result } from '../../core/base/result.ts';
import { leaseFile } from '../../core/lease/record.ts';
import { peerContactFile } from '../../core/node/fencing/predecessor-state.ts';
import { identityFiles } from '../../io/files/node-identity.ts';
import type { Logger } from '../../io/log/logger.ts';
import { notifyServiceManager } from '../../io/system/notify.ts';
import { fencedPeerFile, peersFile } from '../state/records.ts';

/** A node writes these to rejoin, to accept its peer and to erase outdated evidence, so they have spares (spare-files.ts). */
export const essentialFiles: readonly string[] = [
  ...identityFiles,
  peersFile,
  leaseFile,
  fencedPeerFile,
  peerContactFile,
];

/** Several times the space that a start needs. */
const reserveBytes = 64 * 1024;
const retryMs = 1000;

const reserveOf = (stateDir: string): string => join(stateDir, 'reserve');

/** Repeats `attempt`, a step of the start that writes to disk, until it succeeds or fails for another reason. */
export async function retryWhileDiskFull<Value>(
  stateDir: string,
  log: Pick<Logger, 'write'>,
  attempt: () => Promise<Result<Value>>,
): Promise<Result<Value>> {
  for (let isWaiting = false; ; isWaiting = true) {
    const result = await attempt();
    if (result.ok || result.problem.code !== 'disk-full') return result;
    if (releaseReserve(stateDir)) continue;
    if (!isWaiting) log.write('critical', { code: 'start-waits-for-disk', fields: result.problem.fields });
    // This asks systemd for ten more retry intervals, in microseconds, so that its start timeout does not end the wait.
    notifyServiceManager(`EXTEND_TIMEOUT_USEC=${retryMs * 10_000}\nSTATUS=waiting for free disk space`);
    await delay(retryMs);
  }
}

/** Creates the reserve file. If there is no space for it, the next start tries again. */
export function keepReserve(stateDir: string): void {
  const path = reserveOf(stateDir);
  if (statSync(path, { throwIfNoEntry: false })?.size === reserveBytes) return;
  try {
    const file = openSync(path, 'w', 0o600);
    try {
      const written = writeSync(file, Buffer.alloc(reserveBytes, 'room for the start of heartbeat\n'));
      fsyncSync(file);
      if (written === reserveBytes) return;
    } finally {
      closeSync(file);
    }
    rmSync(path, { force: true });
  } catch {
    rmSync(path, { force: true });
  }
}

/** Deletes the reserve file. Returns false if there was none, so that no space has been freed. */
function releaseReserve(stateDir: string): boolean {
  const path = reserveOf(stateDir);
  if (statSync(path, { throwIfNoEntry: false }) === undefined) return false;
  rmSync(path, { force: true });
  return true;
}
