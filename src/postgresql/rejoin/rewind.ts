/**
 * Rewinds a diverged data directory. The server has already recovered as a standby, so pg_rewind's own crash recovery,
 * whose checkpoint could recycle the diverged WAL, is not needed.
 */
import { join } from 'node:path';
import { removeMarker, requireUsableData, writeMarker } from '../server/data-state.ts';
import { linkedTablespaces, type Tablespace } from '../server/layout.ts';
import { attempt, ServerError, unwrap } from '../server/outcome.ts';
import { lastLines, runProgram, runUtility } from '../server/programs.ts';
import type { History } from '../server/timelines.ts';
import type { Lsn } from '../server/types.ts';
import { createEmptyFile, removeFile } from '../server/user-files.ts';
import { askToChange, type RejoinContext, reportProgress, stopStandby } from './context.ts';
import { saveDivergedWal } from './diverged-wal.ts';
import { adoptHistory } from './history-files.ts';
import { adoptLostAndFound, targetObstacles } from './obstacles.ts';
import { returnStrays, savedDirectory, separateStrays } from './own-files.ts';
import { type CopyPlan, copyBecause, isRewindImpossible } from './plan.ts';
import { preparePrimary } from './primary-files.ts';
import { isolateDatabase, obstacleInPlace, removeRewindDirectory, returnDatabase } from './rewind-directory.ts';
import { removeTree, requireSpace } from './storage.ts';
import { type Entry, survey } from './survey.ts';
import { occupiedLocations, requireTablespaces, stagingOf } from './tablespaces.ts';

const graceMs = 3000;

/** Returns a plan for a full copy if the directory cannot be rewound. */
export async function rewind(context: RejoinContext, local: History, common: Lsn): Promise<CopyPlan | undefined> {
  const { server, installation, primary, signal } = context;
  await askToChange(context, 'rewind');
  context.onProgress({ phase: 'saving-wal' });
  const { segmentBytes, systemIdentifier, checkpoint, redo } = await requireUsableData(server.options);
  const inspection = inspectFiles(context);
  const ifPossible = async (step: () => Promise<void>): Promise<void> => {
    if ((await inspection).obstacle === undefined) await step();
  };
  const preparations = await Promise.all([
    attempt(() =>
      saveDivergedWal(context, local, common, segmentBytes).then(() => ifPossible(() => stopStandby(context))),
    ),
    attempt(() => ifPossible(() => primary.prepareRewind(checkpoint < common ? redo : 0n))),
  ]);
  for (const outcome of preparations) unwrap(outcome);
  const { obstacle, entries, tablespaces } = await inspection;
  // The diverged WAL is saved, which is all that a rewind would have kept.
  if (obstacle !== undefined) return copyBecause(obstacle, false);
  // A rewind that fills the disk would cost a full copy.
  requireSpace(context, join(installation.pgdata, 'pg_wal'), 2 * segmentBytes, 'A rewind');

  await removeTree(context, savedDirectory(installation));
  await removeRewindDirectory(context);
  separateStrays(installation, entries);
  const former = linkedTablespaces(installation, installation.pgdata);
  const unlinkAdded = (): void => {
    for (const { oid } of tablespaces.filter((added) => !former.some((own) => own.oid === added.oid)))
      removeFile(installation.user, join(installation.pgdata, 'pg_tblspc', oid));
  };
  // An abort in the last steps would cost a full copy, so they get some time to finish.
  const conclude = (step: () => void): Promise<void> =>
    withGrace(signal, (later) => finish({ ...context, signal: later }, former, step));

  await writeMarker(server.options, { step: 'rewind', systemIdentifier });
  const target = await attempt(() => isolateDatabase(context, tablespaces));
  if (!target.ok) await conclude(unlinkAdded);
  context.onProgress({ phase: 'rewinding', percent: 0 });
  const args = [
    '-D',
    unwrap(target),
    '--source-server',
    primary.conninfo('tool'),
    '--no-ensure-shutdown',
    '--no-sync',
    '--progress',
  ];
  const onOutput = (output: string): void => reportProgress(context, 'rewinding', output);
  const { isOk, stderr } = await runProgram(installation, 'pg_rewind', args, { signal, onOutput });
  if (isOk) {
    await conclude(() => prepareRecovery(context, common));
    return undefined;
  }
  // pg_rewind reports the amount before it changes the first file.
  const isUntouched = !/need to copy|%\) copied/.test(stderr);
  if (isUntouched) await conclude(unlinkAdded);
  signal.throwIfAborted();
  if (isUntouched && isRewindImpossible(stderr))
    return copyBecause(`pg_rewind failed (${lastLines(stderr).slice(0, -1)})`, true);
  throw new ServerError('rewind-failed', `The rewind failed: ${lastLines(stderr)}`);
}

async function withGrace(signal: AbortSignal, work: (later: AbortSignal) => Promise<void>): Promise<void> {
  const later = new AbortController();
  const abortLater = (): void => void setTimeout(() => later.abort(), graceMs).unref();
  if (signal.aborted) abortLater();
  signal.addEventListener('abort', abortLater);
  await work(later.signal).finally(() => signal.removeEventListener('abort', abortLater));
}

interface Inspection {
  readonly obstacle: string | undefined;
  readonly entries: readonly Entry[];
  readonly tablespaces: readonly Tablespace[];
}

/** pg_rewind would notice an obstacle only after it has made the directory unusable. */
async function inspectFiles(context: RejoinContext): Promise<Inspection> {
  const { installation, signal } = context;
  const [entries, tablespaces, ofPrimary] = await Promise.all([
    survey(installation, signal).then((found) => adoptLostAndFound(installation, found)),
    requireTablespaces(context),
    preparePrimary(context, 'rewind'),
  ]);
  const occupied = occupiedLocations(installation, tablespaces).map(
    (path) => `${path} has files of another tablespace`,
  );
  return {
    entries,
    tablespaces,
    obstacle: ofPrimary ?? targetObstacles(installation, entries)[0] ?? occupied[0] ?? obstacleInPlace(installation),
  };
}

function prepareRecovery(context: RejoinContext, common: Lsn): void {
  const { user, pgdata } = context.installation;
  removeFile(user, join(pgdata, 'standby.signal'));
  createEmptyFile(user, join(pgdata, 'standby.signal'));
  // pg_rewind changes nothing if the diverged WAL has not reached the data files. Recovery must not replay it again.
  adoptHistory(context, context.facts.history.findLast(({ begin }) => begin < common)?.timeline ?? 1);
}

async function finish(context: RejoinContext, former: readonly Tablespace[], step: () => void): Promise<void> {
  const { installation, signal } = context;
  const { pgdata } = installation;
  await returnDatabase(context);
  // No link leads to the subdirectory of a tablespace that the primary has dropped.
  for (const tablespace of former) await removeTree(context, stagingOf(tablespace));
  returnStrays(installation);
  step();
  // One call for each file system is faster than pg_rewind's call for each file, most of which are unchanged.
  const tablespaces = linkedTablespaces(installation, pgdata).map(({ location }) => location);
  await runUtility(installation, 'sync', ['-f', pgdata, join(pgdata, 'pg_wal'), ...tablespaces], signal);
  await removeMarker(context.server.options);
}
