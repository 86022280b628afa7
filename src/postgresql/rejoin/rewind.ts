/**
 * Rewinds a diverged data directory. The server has already recovered as a standby, so pg_rewind's own crash recovery,
 * whose checkpoint could recycle the diverged WAL, is not needed.
 */
import { chmodSync, lstatSync } from 'node:fs';
import { join } from 'node:path';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { removeMarker, requireUsableData, writeMarker } from '../server/data-state.ts';
import { attempt, ServerError, unwrap } from '../server/outcome.ts';
import { lastLines, runProgram, runUtility } from '../server/programs.ts';
import type { Lsn } from '../server/types.ts';
import { createEmptyFile, listDirectory } from '../server/user-files.ts';
import { askToChange, type RejoinContext, reportProgress, stopStandby } from './context.ts';
import { saveDivergedWal } from './diverged-wal.ts';
import { adoptHistory } from './history-files.ts';
import { restoreOwnFiles, saveOwnFiles } from './own-files.ts';
import { type CopyPlan, copyBecause, isRewindImpossible } from './plan.ts';
import { requireSpace } from './storage.ts';
import type { History } from './timelines.ts';

const graceMs = 3000;

/** Returns a plan for a full copy if the directory cannot be rewound. */
export async function rewind(context: RejoinContext, local: History, common: Lsn): Promise<CopyPlan | undefined> {
  const { server, installation, primary, signal } = context;
  await askToChange(context, 'rewind');
  context.onProgress({ phase: 'saving-wal' });
  const { segmentBytes, systemIdentifier, checkpoint, redo } = await requireUsableData(server.options);
  const preparations = await Promise.all([
    attempt(() => saveDivergedWal(context, local, common, segmentBytes).then(() => stopStandby(context))),
    attempt(() => primary.prepareRewind(checkpoint < common ? redo : 0n)),
    attempt(async () => makeWritable(context, await saveOwnFiles(context))),
  ]);
  for (const outcome of preparations) unwrap(outcome);
  // A rewind that fills the disk would cost a full copy.
  requireSpace(context, join(installation.pgdata, 'pg_wal'), 2 * segmentBytes, 'A rewind');

  await writeMarker(server.options, { step: 'rewind', systemIdentifier });
  context.onProgress({ phase: 'rewinding', percent: 0 });
  const args = [
    '-D',
    installation.pgdata,
    '--source-server',
    primary.conninfo('tool'),
    '--no-ensure-shutdown',
    '--no-sync',
    '--progress',
  ];
  const onOutput = (output: string): void => reportProgress(context, 'rewinding', output);
  const { isOk, stderr } = await runProgram(installation, 'pg_rewind', args, { signal, onOutput });
  if (isOk) {
    // An abort at this point would cost a full copy, so the last steps get some time to finish.
    await withGrace(signal, (later) => finish({ ...context, signal: later }, common));
    return undefined;
  }
  // pg_rewind reports the amount before it changes the first file.
  const isUntouched = !/need to copy|%\) copied/.test(stderr);
  if (isUntouched) await removeMarker(server.options);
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

/** pg_rewind fails halfway at a read-only file, such as a TLS key. The saved copy keeps the former mode. */
function makeWritable({ installation: { user } }: RejoinContext, files: readonly string[]): void {
  withRightsOf(user, () => {
    for (const file of files) {
      const { uid, mode } = lstatSync(file);
      if (uid === user.uid && (mode & 0o200) === 0) chmodSync(file, mode | 0o200);
    }
  });
}

async function finish(context: RejoinContext, common: Lsn): Promise<void> {
  const { user, pgdata } = context.installation;
  createEmptyFile(user, join(pgdata, 'standby.signal'));
  await restoreOwnFiles(context, pgdata);
  // pg_rewind changes nothing if the diverged WAL has not reached the data files. Recovery must not replay it again.
  adoptHistory(context, context.facts.history.findLast(({ begin }) => begin < common)?.timeline ?? 1);
  // One call for each file system is faster than pg_rewind's call for each file, most of which are unchanged.
  const tablespaces = listDirectory(user, join(pgdata, 'pg_tblspc')).map((name) => join(pgdata, 'pg_tblspc', name));
  await runUtility(
    context.installation,
    'sync',
    ['-f', pgdata, join(pgdata, 'pg_wal'), ...tablespaces],
    context.signal,
  );
  await removeMarker(context.server.options);
}
