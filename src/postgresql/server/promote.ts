/** Promotes a standby as pg_ctl does, with a file and a signal, which needs no connection. */
import { join } from 'node:path';
import { signal as sendSignal } from '../../io/process/process-identity.ts';
import type { Connection } from './connection.ts';
import { readControlData } from './control-data.ts';
import { ServerError, unwrap, waitUntil } from './outcome.ts';
import { findPostmaster, isServerProcess, serverProcesses, startupProcess } from './processes.ts';
import { lastLines } from './programs.ts';
import { watchLog } from './server-log.ts';
import { hasStandbySignal } from './start.ts';
import { signalWorker } from './titles.ts';
import type { Installation } from './types.ts';
import { createEmptyFile, removeFile } from './user-files.ts';
import { activity } from './views.ts';

const repeatMs = 100;

/** Replay would wait for a conflicting query for max_standby_streaming_delay, and a reload does not end that wait. */
const endConflictsSql = `
  SELECT pg_terminate_backend(pid) FROM ${activity}
  WHERE backend_type = 'client backend' AND state <> 'idle' AND pid <> pg_backend_pid() AND EXISTS (
    SELECT FROM ${activity} WHERE backend_type = 'startup'
    AND (wait_event_type IN ('Lock', 'BufferPin') OR wait_event LIKE 'RecoveryConflict%'))`;

export async function promote(installation: Installation, connection: Connection, signal: AbortSignal): Promise<void> {
  const { user, pgdata } = installation;
  const readLog = watchLog(installation);
  const requestFile = join(pgdata, 'promote');
  let requestedMs: number | undefined;
  let startup: number | undefined;
  const request = async (postmaster: number): Promise<void> => {
    createEmptyFile(user, requestFile);
    sendSignal(postmaster, 'SIGUSR1');
    if (requestedMs !== undefined) {
      // Recovery waits for the WAL receiver to exit, which a suspended one never does.
      for (const pid of serverProcesses(installation)) sendSignal(pid, 'SIGCONT');
      // It also waits for this worker, which may be waiting for the dead primary.
      signalWorker(installation, 'slotsync worker', 'SIGTERM');
      await connection.query(endConflictsSql, 2000, signal);
    }
    requestedMs = performance.now();
    startup = startupProcess(installation);
  };
  const isPromoted = async (): Promise<boolean> => {
    const postmaster = findPostmaster(installation);
    if (postmaster === undefined)
      throw new ServerError('start-failed', `PostgreSQL exited during its promotion: ${lastLines(readLog())}`);
    if (!hasStandbySignal(installation))
      return postmaster.status === 'ready' && isWritable(installation, connection, signal);
    if (requestedMs === undefined || performance.now() - requestedMs > repeatMs) await request(postmaster.pid);
    // Recovery may sleep for wal_retrieve_retry_interval even after the request. The promotion signal wakes it again.
    else if (startup !== undefined && isServerProcess(installation, startup)) sendSignal(startup, 'SIGUSR2');
    return false;
  };
  await waitUntil(isPromoted, Number.POSITIVE_INFINITY, signal).finally(() => removeFile(user, requestFile));
}

async function isWritable(installation: Installation, connection: Connection, signal: AbortSignal): Promise<boolean> {
  const answer = await connection.query('SELECT pg_is_in_recovery() AS is_standby', 2000, signal);
  if (answer.ok) return answer.value[0]?.['is_standby'] === 'f';
  // Clients may have taken every connection.
  return unwrap(await readControlData(installation)).state === 'in production';
}
