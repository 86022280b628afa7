/**
 * Rewinds a diverged data directory. The server has already recovered as a standby, so pg_rewind's own crash recovery,
 * whose checkpoint could recycle the diverged WAL, is not needed.
 */
import { chmodSync, lstatSync } from 'node:fs';
import { join } from 'node:path';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { removeMarker, requireUsableData, writeMarker } from '../server/data-state.ts';
import { attempt, ServerError, unwrap } from '../server/outcome.ts';
import { lastLines, runProgram } from '../server/programs.ts';
import type { Lsn } from '../server/types.ts';
import { createEmptyFile, exists, listDirectory, removeFile, replaceFile } from '../server/user-files.ts';
import { askToChange, type RejoinContext, reportProgress, stopStandby } from './context.ts';
import { saveDivergedWal } from './diverged-wal.ts';
import { restoreOwnFiles, saveOwnFiles } from './own-files.ts';
import { type CopyPlan, copyBecause, isRewindImpossible } from './plan.ts';
import { flush } from './storage.ts';
import { type History, historyFileName } from './timelines.ts';

/** Returns a plan for a full copy if the directory cannot be rewound. */
export async function rewind(context: RejoinContext, local: History, common: Lsn): Promise<CopyPlan | undefined> {
  const { server, installation, primary, signal } = context;
  await askToChange(context, 'rewind');
  context.onProgress({ phase: 'saving-wal' });
  const { segmentBytes, systemIdentifier } = await requireUsableData(server.options);
  await saveDivergedWal(context, local, common, segmentBytes);
  await stopStandby(context);
  const { checkpoint, redo } = await requireUsableData(server.options);
  const preparations = await Promise.all([
    attempt(() => primary.prepareRewind(checkpoint < common ? redo : 0n)),
    attempt(async () => makeWritable(context, await saveOwnFiles(context))),
  ]);
  for (const outcome of preparations) unwrap(outcome);

  await writeMarker(server.options, { step: 'rewind', systemIdentifier });
  context.onProgress({ phase: 'rewinding', percent: 0 });
  const args = [
    '-D',
    installation.pgdata,
    '--source-server',
    primary.conninfo('tool'),
    '--no-ensure-shutdown',
    '--progress',
  ];
  const onOutput = (output: string): void => reportProgress(context, 'rewinding', output);
  const { isOk, stderr } = await runProgram(installation, 'pg_rewind', args, { signal, onOutput });
  if (isOk) {
    // These short steps ignore an abort, which would otherwise cost a full copy.
    await finish({ ...context, signal: new AbortController().signal });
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

/** pg_rewind fails halfway at a read-only file, such as a TLS key. The saved copy keeps the former mode. */
function makeWritable({ installation: { user } }: RejoinContext, files: readonly string[]): void {
  withRightsOf(user, () => {
    for (const file of files) {
      const { uid, mode } = lstatSync(file);
      if (uid === user.uid && (mode & 0o200) === 0) chmodSync(file, mode | 0o200);
    }
  });
}

async function finish(context: RejoinContext): Promise<void> {
  const { user, pgdata } = context.installation;
  createEmptyFile(user, join(pgdata, 'standby.signal'));
  await restoreOwnFiles(context, pgdata);
  adoptHistory(context);
  await flush(context, [pgdata, join(pgdata, 'pg_wal')]);
  await removeMarker(context.server.options);
}

/**
 * pg_rewind changes nothing if the diverged WAL has not reached the data files. Recovery must then know the primary's
 * timeline from its start, or it would replay that WAL again.
 */
function adoptHistory({ installation: { user, pgdata }, facts }: RejoinContext): void {
  const directory = join(pgdata, 'pg_wal');
  const newest = historyFileName(facts.history.at(-1)?.timeline ?? 1);
  for (const name of listDirectory(user, directory))
    if (name.endsWith('.history') && name > newest) removeFile(user, join(directory, name));
  // Recovery looks for newer timelines one number at a time, so it needs the intermediate files too.
  const lines = facts.historyText.split('\n').filter((line) => /^\s*\d/.test(line));
  for (const [index, { timeline }] of facts.history.entries()) {
    const file = join(directory, historyFileName(timeline));
    if (index === 0 || exists(user, file)) continue;
    replaceFile(user, file, Buffer.from(`${lines.slice(0, index).join('\n\n')}\n`), { mode: 0o600, flush: true });
  }
}
