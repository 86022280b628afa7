/** Opens the file that receives the server's output, and reads it to explain a failure. */
import { constants, openSync, renameSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import type { Installation, ServerOptions } from './types.ts';
import { exists, readBytes, readText } from './user-files.ts';

const rotationBytes = 16 * 1024 * 1024;
/** Without O_NONBLOCK, a FIFO at the path would block the manager. */
const appendFlags = constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NONBLOCK;
const tailBytes = 16 * 1024;

function sizeOf({ user }: Installation, file: string): number {
  return exists(user, file) ? withRightsOf(user, () => statSync(file).size) : 0;
}

/** A log that cannot be opened does not prevent a start. */
export function openLog({ installation, log }: ServerOptions): number | undefined {
  const { user, logFile, debianCluster } = installation;
  try {
    // Debian rotates its own log files.
    if (debianCluster === undefined && sizeOf(installation, logFile) > rotationBytes)
      withRightsOf(user, () => renameSync(logFile, `${logFile}.1`));
    return withRightsOf(user, () => openSync(logFile, appendFlags, 0o640));
  } catch (error) {
    log('warning', `PostgreSQL starts without a log: ${(error as Error).message}.`);
    return undefined;
  }
}

function collectedLog({ user, pgdata }: Installation): string | undefined {
  const file = /^\w+ (.+)/.exec(readText(user, resolve(pgdata, 'current_logfiles')) ?? '')?.[1];
  return file && resolve(pgdata, file);
}

/** Names the log of a running server for a message. The name of a collected file changes with each rotation. */
export function logPlace(installation: Installation): string {
  const collected = collectedLog(installation);
  return collected === undefined ? installation.logFile : `the log in ${dirname(collected)}`;
}

/** Returns a function that reads the end of what the server has logged since this call, also through logging_collector. */
export function watchLog(installation: Installation): () => string {
  const { user, logFile } = installation;
  const files = (): string[] => [logFile, collectedLog(installation) ?? []].flat();
  const starts = new Map(files().map((file) => [file, sizeOf(installation, file)]));
  const tail = (file: string): string => {
    try {
      const offset = Math.max(starts.get(file) ?? 0, sizeOf(installation, file) - tailBytes);
      return readBytes(user, file, offset, tailBytes)?.toString() ?? '';
    } catch {
      return '';
    }
  };
  return () => files().map(tail).join('\n');
}
