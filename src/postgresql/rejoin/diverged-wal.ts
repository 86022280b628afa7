/** Saves the WAL that only this node has, before a rewind discards it. */
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { formatLsn } from '../server/lsn.ts';
import { runUtility } from '../server/programs.ts';
import { endOf, type History, segmentSuffix } from '../server/timelines.ts';
import type { Lsn } from '../server/types.ts';
import { ensureDirectory, listDirectory } from '../server/user-files.ts';
import type { RejoinContext } from './context.ts';
import { flush, megabyte, removeTree, requireSpace, timestamp } from './storage.ts';

const keptSets = 10;
const isSegment = (name: string): boolean => /^[0-9A-F]{24}(\.partial)?$/.test(name);

/** Returns the oldest sets that exceed the bounds. `sets` begins with the oldest, and the newest always stays. */
export function expiredSets<Set extends { readonly bytes: number }>(sets: readonly Set[], limitBytes: number): Set[] {
  const bytesFrom = (index: number): number => sets.slice(index).reduce((sum, { bytes }) => sum + bytes, 0);
  return sets.slice(0, -1).filter((_, index) => sets.length - index > keptSets || bytesFrom(index) > limitBytes);
}

export async function saveDivergedWal(
  context: RejoinContext,
  local: History,
  common: Lsn,
  segmentBytes: number,
): Promise<void> {
  const { installation, signal, server } = context;
  const { user, pgdata, workDirectory } = installation;
  const parent = join(workDirectory, 'diverged-wal');
  const [begin, end] = [formatLsn(common), formatLsn(endOf(local))];
  const label = `timeline${local.at(-1)?.timeline}-${begin}-${end}`.replaceAll('/', '_');
  const earlier = listDirectory(user, parent).filter((name) => /^\d{8}T.*-timeline/.test(name));
  if (earlier.some((name) => name.endsWith(label))) return;

  const [first, last] = [segmentSuffix(common, segmentBytes), segmentSuffix(endOf(local), segmentBytes)];
  const names = listDirectory(user, join(pgdata, 'pg_wal')).filter(
    (name) => isSegment(name) && name.slice(8, 24) >= first && name.slice(8, 24) <= last,
  );
  if (names.length === 0) return;
  const [incomplete, target] = [join(parent, 'incomplete'), join(parent, `${timestamp()}-${label}`)];
  await removeTree(context, incomplete);
  ensureDirectory(user, incomplete);
  requireSpace(context, parent, names.length * segmentBytes, 'Saving the diverged WAL');
  const sources = names.map((name) => join(pgdata, 'pg_wal', name));
  await runUtility(installation, 'cp', ['--sparse=always', '-t', incomplete, '--', ...sources], signal);
  await flush(context, [...names.map((name) => join(incomplete, name)), incomplete]);
  withRightsOf(user, () => renameSync(incomplete, target));
  await flush(context, [parent, workDirectory]);
  server.options.log('info', `The WAL from ${begin} to ${end} never reached the primary. It is saved in ${target}.`);

  const sets = [...earlier.map((name) => join(parent, name)), target].map((path) => ({
    path,
    bytes: listDirectory(user, path).length * segmentBytes,
  }));
  for (const { path } of expiredSets(sets, server.options.maxRetainedWalMb * megabyte)) await removeTree(context, path);
}
