/**
 * A node must be able to start beside a full disk: its new generation has to be written before the first packet leaves. So a
 * little room is kept for it. If that is gone too, the start waits until somebody makes room, instead of giving up for good.
 */
import { closeSync, fsyncSync, openSync, rmSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Result } from '../../core/base/result.ts';
import type { Logger } from '../../io/log/logger.ts';
import { notifyServiceManager } from '../../io/system/notify.ts';

/** A few times what the files of a start need. */
const reserveBytes = 64 * 1024;
const retryMs = 1000;

const reserveOf = (stateDir: string): string => join(stateDir, 'reserve');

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
    notifyServiceManager(`EXTEND_TIMEOUT_USEC=${retryMs * 10_000}\nSTATUS=waits for room on the disk`);
    await delay(retryMs);
  }
}

/** Without room for it there is none: the next start tries again. */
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

function releaseReserve(stateDir: string): boolean {
  const path = reserveOf(stateDir);
  if (statSync(path, { throwIfNoEntry: false }) === undefined) return false;
  rmSync(path, { force: true });
  return true;
}
