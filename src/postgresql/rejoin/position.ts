/** Finds the end of the local WAL, and checks that the primary has the same WAL. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { queryOnce } from '../server/connection.ts';
import { requireUsableData } from '../server/data-state.ts';
import { earlierLsn, laterLsn, parseLsn } from '../server/lsn.ts';
import { ServerError, unwrap, waitUntil } from '../server/outcome.ts';
import { findPostmaster } from '../server/processes.ts';
import { detached } from '../server/settings.ts';
import { type History, historyFileName, parseHistory, segmentFileName } from '../server/timelines.ts';
import type { Lsn } from '../server/types.ts';
import { readBytes, readText } from '../server/user-files.ts';
import { activity, receiver } from '../server/views.ts';
import type { RejoinContext } from './context.ts';
import type { WalCheck } from './plan.ts';

const queryMs = 10_000;
const stalledReplayMs = 60_000;
const comparedBytes = 64 * 1024;

/** A WAL receiver that waits between two timelines receives nothing, but outlives the change of primary_conninfo. */
const replaySql = `
  SELECT CASE WHEN pg_is_wal_replay_paused() THEN pg_wal_replay_resume() END, pg_last_wal_replay_lsn() AS replayed,
    current_setting('primary_conninfo') = '' AND NOT EXISTS (SELECT FROM ${receiver} WHERE status <> 'waiting') AND EXISTS (
      SELECT FROM ${activity} WHERE backend_type = 'startup'
      AND wait_event IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream')) AS is_idle`;

/** A standby that accepts no connections is judged by its control file. */
export async function localHistory(context: RejoinContext): Promise<History> {
  const { server, installation, signal } = context;
  const historyUpTo = (timeline: number, end: Lsn): History => {
    const file = join(installation.pgdata, 'pg_wal', historyFileName(timeline));
    return parseHistory(readText(installation.user, file) ?? '', timeline, end);
  };
  if (findPostmaster(installation)?.status !== 'ready') {
    const { timeline, checkpoint, minRecoveryPoint } = await requireUsableData(server.options);
    return historyUpTo(timeline, laterLsn(checkpoint, minRecoveryPoint));
  }
  const end = await replayEverything(context);
  // No SQL function returns the timeline that a standby replays.
  const identity = await queryOnce(installation, 'IDENTIFY_SYSTEM', {
    isReplication: true,
    timeoutMs: queryMs,
    signal,
  });
  return historyUpTo(Number(unwrap(identity)[0]?.['timeline']), end);
}

async function replayEverything({ server, installation, signal }: RejoinContext): Promise<Lsn> {
  server.apply(detached);
  let end = 0n;
  const isIdle = async (): Promise<boolean> => {
    const [row] = unwrap(await server.connection.query(replaySql, queryMs));
    const before = end;
    end = parseLsn(row?.['replayed']);
    return row?.['is_idle'] === 't' && end === before;
  };
  if (await waitUntil(isIdle, stalledReplayMs, signal)) return end;
  throw new ServerError('timeout', `The standby has not finished replaying its own WAL. See ${installation.logFile}.`);
}

export async function checkCommonWal(
  { server, installation, primary, facts }: RejoinContext,
  local: History,
  commonEnd: Lsn,
  segmentBytes: number,
): Promise<WalCheck> {
  if (commonEnd === 0n) return 'different';
  // Until a rewound standby is consistent, its control file names WAL that it has not received yet.
  const isReady = findPostmaster(installation)?.status === 'ready';
  const common = isReady ? commonEnd : earlierLsn(commonEnd, (await requireUsableData(server.options)).checkpoint);
  const used = Number(common % BigInt(segmentBytes));
  // A segment that was switched early ends with zeros, so its beginning is compared.
  const offset = Math.max(0, used - comparedBytes);
  const length = used === 0 ? comparedBytes : used - offset;
  const [last, next] = await primary.reserveWal([
    { file: segmentFileName(facts.history, common - 1n, segmentBytes), offset, length },
    { file: segmentFileName(facts.history, common, segmentBytes), offset: 0, length: 1 },
  ]);
  if (!last) return next ? 'equal' : 'removed';
  const file = join(installation.pgdata, 'pg_wal', segmentFileName(local, common - 1n, segmentBytes));
  const own = readBytes(installation.user, file, offset, length);
  return own === undefined || createHash('sha256').update(own).digest('hex') === last ? 'equal' : 'different';
}
