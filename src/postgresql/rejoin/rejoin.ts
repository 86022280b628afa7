/** Turns the local data directory into a streaming replica of the peer, by the cheapest method that is safe. */
import { setTimeout as sleep } from 'node:timers/promises';
import { createBackoff } from '../../io/system/backoff.ts';
import { limitSettings, readControlData } from '../server/control-data.ts';
import { requireMounted } from '../server/data-state.ts';
import { holdsDatabase } from '../server/layout.ts';
import { attempt, ServerError, unwrap, waitUntil } from '../server/outcome.ts';
import { findPostmaster, toolProcesses } from '../server/processes.ts';
import type { LocalServer } from '../server/server.ts';
import { hasStandbySignal, startStandby } from '../server/start.ts';
import { usesArchiveSql } from '../server/start-settings.ts';
import { killAll } from '../server/stop.ts';
import { compareHistories, type History } from '../server/timelines.ts';
import type { ControlData, Lsn, Outcome } from '../server/types.ts';
import { lostTablespace } from '../server/volumes.ts';
import { type RejoinContext, stopStandby } from './context.ts';
import { fullCopy, removeIncompleteCopy, resumeExchange } from './full-copy.ts';
import { adoptHistory, misleadingHistoryFiles } from './history-files.ts';
import { type CopyPlan, choosePlan, copyBecause, walRemoved } from './plan.ts';
import { checkCommonWal, localHistory } from './position.ts';
import { Primary } from './primary.ts';
import { rewind } from './rewind.ts';
import { isStreaming, stream } from './stream.ts';
import { explainFailure, requireDirectories } from './tablespaces.ts';
import type { RejoinMethod, RejoinRequest } from './types.ts';
import { saveUnarchived } from './unarchived-wal.ts';

const queryMs = 10_000;
const connectionMs = 5000;

/** Repeats attempts until the standby streams or the request is aborted. */
export async function rejoin(server: LocalServer, request: RejoinRequest): Promise<Outcome<RejoinMethod>> {
  const quietMs = Number.POSITIVE_INFINITY;
  const afterCheck = createBackoff({ none: 0, first: 100, most: 3000, quietMs });
  // A rewind or copy loads the primary, so it is repeated less often.
  const afterTransfer = createBackoff({ none: 0, first: 500, most: 120_000, quietMs });
  for (;;) {
    let backoff = afterCheck;
    const onProgress: RejoinRequest['onProgress'] = (progress) => {
      if ('percent' in progress) backoff = afterTransfer;
      request.onProgress(progress);
    };
    const outcome = await rejoinOnce(server, { ...request, onProgress });
    if (outcome.ok || request.signal.aborted) return outcome;
    request.onProgress({ phase: 'waiting', problem: outcome.problem });
    backoff.recordFailure();
    const pause = await attempt(() => sleep(backoff.value(), undefined, { signal: request.signal }));
    if (!pause.ok) return pause;
  }
}

export function rejoinOnce(server: LocalServer, request: RejoinRequest): Promise<Outcome<RejoinMethod>> {
  return attempt(async () => {
    const { installation } = server;
    if (findPostmaster(installation) !== undefined && !hasStandbySignal(installation))
      throw new ServerError('wrong-role', `A primary is running on ${installation.pgdata}. It must be demoted first.`);
    if (await isStreaming(server)) return 'follow';
    request.onProgress({ phase: 'checking' });
    // A manager that was killed may have left its rewind or copy running.
    await killAll(() => toolProcesses(installation));
    await requireMounted(server.options);
    const primary = new Primary(server.options, request.upstream, request.signal);
    const context: RejoinContext = { ...request, server, installation, primary, facts: await primary.facts() };
    await requireDirectories(context);
    const result = await reuseData(context).catch((error) => explainFailure(context, error));
    if (typeof result === 'string') return result;
    await fullCopy(context, result);
    if (await stream(context)) return 'copy';
    throw new ServerError('copy-failed', 'The primary removed WAL that the new copy needs. Raise max_retained_wal.');
  });
}

/** Returns the method that has succeeded, or the plan for a full copy. */
async function reuseData(context: RejoinContext): Promise<RejoinMethod | CopyPlan> {
  const { server, installation, facts } = context;
  if (facts.version !== installation.version)
    throw new ServerError(
      'unsupported-version',
      `The primary runs PostgreSQL ${facts.version}, and this node ${installation.version}. Use the same major version on both nodes.`,
    );
  const data = await server.inspectData();
  if (data.kind === 'empty') return copyBecause('this node has no data yet', false);
  if (data.kind === 'unreadable' && (await lostTablespace(server.options)) !== undefined) {
    checkIdentifier(context, unwrap(await readControlData(installation)).systemIdentifier);
    return copyBecause('a tablespace has lost its files', true);
  }
  if (data.kind === 'unreadable')
    throw new ServerError('damaged-data', `${data.reason} To get a new copy, move the contents of the directory away.`);
  if (data.kind === 'present') return reuseCompleteData(context, data.control);
  // The administrator may have put another database there since the interruption.
  const control = await readControlData(installation);
  if (control.ok) checkIdentifier(context, control.value.systemIdentifier);
  if (holdsDatabase(installation)) checkIdentifier(context, data.systemIdentifier);
  await stopStandby(context);
  if (!(await resumeExchange(context))) return copyBecause('a rewind or copy was interrupted', false);
  return (await stream(context)) ? 'copy' : copyBecause(walRemoved, false);
}

async function reuseCompleteData(context: RejoinContext, control: ControlData): Promise<RejoinMethod | CopyPlan> {
  const { server, facts, signal } = context;
  checkIdentifier(context, control.systemIdentifier);
  await removeIncompleteCopy(context);
  await saveUnarchived(context);
  if (await needsRestart(context)) await stopStandby(context);
  const started = await attempt(() =>
    startStandby(server.options, { conninfo: '', primaryLimits: facts.limits }, signal),
  );
  if (!started.ok && started.problem.code !== 'damaged-data') unwrap(started);
  const local = await localHistory(context);
  // The WAL receiver may have reconnected by itself, and received more since the primary was asked.
  const isAhead = compareHistories(local, facts.history).relation === 'conflicting';
  const { relation, common } = compareHistories(local, (isAhead ? await context.primary.facts() : facts).history);
  const plan = choosePlan(relation, await checkCommonWal(context, local, common, control.segmentBytes), !started.ok);
  if (plan.method === 'copy') return plan;
  if (plan.method === 'follow') await correctHistory(context, local.at(-1)?.timeline ?? 1);
  const fallback = plan.method === 'rewind' ? await rewindIfAdmitted(context, local, common) : undefined;
  return fallback ?? ((await stream(context)) ? plan.method : copyBecause(walRemoved, false));
}

/** A full copy needs no ordinary session. The failed rewind has already saved the diverged WAL. */
async function rewindIfAdmitted(context: RejoinContext, local: History, common: Lsn): Promise<CopyPlan | undefined> {
  const rewound = await attempt(() => rewind(context, local, common));
  if (rewound.ok || rewound.problem.code !== 'rewind-failed') return unwrap(rewound);
  const isFree = await attempt(() =>
    waitUntil(() => context.primary.hasFreeConnection(), connectionMs, context.signal),
  );
  if (!isFree.ok || isFree.value) return unwrap(rewound);
  return copyBecause('clients hold every connection of the primary, and pg_rewind needs one', false);
}

async function correctHistory(context: RejoinContext, reached: number): Promise<void> {
  if (misleadingHistoryFiles(context, reached).length === 0) return;
  await stopStandby(context);
  adoptHistory(context, reached);
}

function checkIdentifier({ installation, facts }: RejoinContext, own: string): void {
  if (own === facts.systemIdentifier) return;
  throw new ServerError(
    'different-database',
    `${installation.pgdata} holds another database than the primary (system identifier ${own}, not ${facts.systemIdentifier}), and is not overwritten. To get a copy of the primary, move its contents away.`,
  );
}

/** A standby pauses its replay when it meets a primary's higher limits, so it is restarted with them beforehand. */
async function needsRestart({ server, facts }: RejoinContext): Promise<boolean> {
  const conditions = limitSettings.map(({ name }) => `current_setting('${name}')::int < ${facts.limits[name]}`);
  const answer = await server.connection.query(
    `SELECT 1 WHERE ${[...conditions, usesArchiveSql].join(' OR ')}`,
    queryMs,
  );
  return answer.ok && answer.value.length > 0;
}
