/**
 * Waits for a fast shutdown, but only for its checkpoint and for the replica. PostgreSQL itself also waits without a
 * limit for its archiver, for every other receiver of WAL, and for a session that ignores the request.
 */
import { signal } from '../../io/process/process-identity.ts';
import { readControlData } from './control-data.ts';
import { waitUntil } from './outcome.ts';
import { findPostmaster, isServerProcess, serverProcesses } from './processes.ts';
import { type TitledProcess, titledProcesses } from './titles.ts';
import type { ServerOptions } from './types.ts';

const lookMs = 400;
const sessionsMs = 5000;
/** A working archiver needs a moment for the last segment. What is left stays queued for the next primary. */
const archiverMs = 2000;

/** Returns when the server has ended, or when an immediate shutdown should follow. `replica` is the process that sends to the peer. */
export async function shutDownFast(
  { installation, replicationUser, log }: ServerOptions,
  timeoutMs: number,
  { abort, replica }: { readonly abort?: AbortSignal; readonly replica?: number | undefined },
): Promise<void> {
  const postmaster = findPostmaster(installation)?.pid;
  if (postmaster === undefined) return;
  signal(postmaster, 'SIGINT');
  for (const pid of serverProcesses(installation)) signal(pid, 'SIGCONT');
  const startMs = performance.now();
  const waitedMs = (): number => performance.now() - startMs;
  const endsWithin = (limitMs: number): Promise<boolean> =>
    waitUntil(() => !isServerProcess(installation, postmaster), Math.min(limitMs, timeoutMs - waitedMs()), abort);
  const servesReplica = ({ pid, title }: TitledProcess): boolean =>
    replica === undefined ? title.startsWith(`walsender ${replicationUser} `) : pid === replica;
  while (waitedMs() < timeoutMs && !(await endsWithin(lookMs))) {
    const sessions = titledProcesses(installation).filter(({ isSession }) => isSession);
    const others = sessions.filter((session) => !servesReplica(session));
    for (const { pid } of others) signal(pid, 'SIGTERM');
    if (others.length > 0 && waitedMs() >= sessionsMs)
      return log(
        'warning',
        `The server gets an immediate shutdown, because a session does not end: ${others[0]?.title}.`,
      );
    const control = sessions.length === 0 ? await readControlData(installation) : undefined;
    if (!control?.ok || !control.value.state.startsWith('shut down')) continue;
    if (!(await endsWithin(archiverMs)))
      log('warning', 'The server has written its last checkpoint, and is stopped without waiting for its archiver.');
    return;
  }
}
