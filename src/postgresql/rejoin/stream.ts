/** The last step of every rejoin: connects the standby to the primary, and waits until it receives WAL. */
import { signal as sendSignal } from '../../io/process/process-identity.ts';
import { ServerError, waitUntil } from '../server/outcome.ts';
import { findPostmaster, startupProcess } from '../server/processes.ts';
import { lastLines } from '../server/programs.ts';
import type { LocalServer } from '../server/server.ts';
import { watchLog } from '../server/server-log.ts';
import { detached } from '../server/settings.ts';
import { maintainSlots } from '../server/slots.ts';
import { startStandby } from '../server/start.ts';
import type { Installation } from '../server/types.ts';
import { receiver } from '../server/views.ts';
import type { RejoinContext } from './context.ts';
import { copyFailoverSlots } from './failover-slots.ts';
import { adoptQueue } from './unarchived-wal.ts';

const queryMs = 10_000;
const connectMs = 10_000;

export async function isStreaming(server: LocalServer): Promise<boolean> {
  const seen = await server.observe(queryMs);
  return seen.kind === 'standby' && seen.isStreaming;
}

/** Returns false if the primary has removed the WAL that it asks for. */
export async function stream(context: RejoinContext): Promise<boolean> {
  const { server, installation, facts, signal } = context;
  context.onProgress({ phase: 'starting' });
  await adoptQueue(context);
  const syncsSlots = await copyFailoverSlots(context);
  const readLog = watchLog(installation);
  const conninfo = context.primary.conninfo('replica');
  if (findPostmaster(installation) === undefined)
    await startStandby(server.options, { conninfo, syncsSlots, primaryLimits: facts.limits }, signal);
  else server.apply({ role: 'standby', conninfo, syncsSlots });
  const isWalRemoved = (): boolean => /WAL stream: .*has already been removed/.test(readLog());
  const wakeRecovery = recoveryWaker(installation);
  const isCurrentSql = `SELECT 1 FROM ${receiver} WHERE status = 'streaming' AND receive_start_tli >= ${facts.history.at(-1)?.timeline}`;
  const hasEnded = async (): Promise<boolean> => {
    const postmaster = findPostmaster(installation);
    if (postmaster === undefined || isWalRemoved()) return true;
    wakeRecovery();
    if (postmaster.status !== 'ready') return false;
    const answer = await server.connection.query(isCurrentSql, queryMs);
    return answer.ok && answer.value.length > 0;
  };
  await waitUntil(hasEnded, connectMs, signal);
  if (isWalRemoved()) {
    server.apply(detached);
    return false;
  }
  // A standby that is far behind may still receive an earlier timeline.
  if (!(await waitUntil(() => isStreaming(server), 1000, signal)))
    throw new ServerError(
      'not-streaming',
      `The standby does not receive WAL from the primary: ${lastLines(readLog())}`,
    );
  await maintainSlots(installation);
  return true;
}

/**
 * Recovery sleeps for wal_retrieve_retry_interval between two timelines, and after a failed connection. The returned
 * function ends that sleep with a reload, at growing intervals.
 */
function recoveryWaker(installation: Installation): () => void {
  const startMs = performance.now();
  let dueMs = 50;
  return () => {
    const waitedMs = performance.now() - startMs;
    if (waitedMs < dueMs) return;
    dueMs = waitedMs * 1.2 + 50;
    const startup = startupProcess(installation);
    if (startup !== undefined) sendSignal(startup, 'SIGHUP');
  };
}
