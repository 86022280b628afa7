/**
 * Replaces the data directory with a copy of the primary's. The old data stays usable until the copy is complete. Then
 * the entries are exchanged, not the directories, so that mount points and symbolic links stay as they are.
 */
import { chmodSync, lstatSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { copyLabel } from '../archive/queue.ts';
import {
  dataEntries,
  innerStagingName,
  type Marker,
  readMarker,
  removeMarker,
  writeMarker,
} from '../server/data-state.ts';
import { ServerError } from '../server/outcome.ts';
import { toolProcesses } from '../server/processes.ts';
import { lastLines, runProgram } from '../server/programs.ts';
import { ensureDataDirectory } from '../server/root-directories.ts';
import { replicaSlot } from '../server/slots.ts';
import { killAll } from '../server/stop.ts';
import type { Installation } from '../server/types.ts';
import { createEmptyFile, ensureDirectory, exists, ifPresent, listDirectory } from '../server/user-files.ts';
import { askToChange, type RejoinContext, reportProgress, stopStandby } from './context.ts';
import { restoreOwnFiles, saveOwnFiles } from './own-files.ts';
import type { CopyPlan } from './plan.ts';
import { flush, megabyte, moveEntries, removeTree, requireSpace, timestamp, treeBytes } from './storage.ts';

const keptUniqueLimit = 3;
const walReserveBytes = 64 * megabyte;

const keptDirectory = ({ workDirectory }: Installation): string => join(workDirectory, 'old-data');

function isMountPoint(path: string): boolean {
  const mounts = readFileSync('/proc/self/mountinfo', 'utf8').split('\n');
  return mounts.some((line) => line.split(' ')[4]?.replaceAll('\\040', ' ') === path);
}

function isOnOtherFileSystem({ user, workDirectory }: Installation, path: string): boolean {
  return isMountPoint(path) || withRightsOf(user, () => statSync(path).dev !== statSync(workDirectory).dev);
}

function stagingDirectory(installation: Installation): string {
  const { pgdata, workDirectory } = installation;
  return isOnOtherFileSystem(installation, pgdata) ? join(pgdata, innerStagingName) : join(workDirectory, 'new-data');
}

/** Returns the real WAL directory if pg_wal is a symbolic link or a mount point. */
function separateWal({ user, pgdata }: Installation): string | undefined {
  const path = join(pgdata, 'pg_wal');
  return ifPresent(user, () =>
    lstatSync(path).isSymbolicLink() || isMountPoint(path) ? realpathSync(path) : undefined,
  );
}

export async function fullCopy(context: RejoinContext, plan: CopyPlan): Promise<void> {
  const { server, installation, facts } = context;
  const { user } = installation;
  await askToChange(context, 'copy');
  ensureDataDirectory(server.options);
  const staging = stagingDirectory(installation);
  const marker = await readMarker(server.options);
  // An exchange whose copy has disappeared must not be resumed with the incomplete copy that follows.
  if (marker !== undefined) await writeMarker(server.options, { ...marker, step: 'rewind' });
  await removeTree(context, staging);
  await checkCopy(context, plan, dirname(staging));
  server.options.log('info', `Copying the whole database from the primary, because ${plan.reason}.`);
  await receiveCopy(context, staging);
  await askToChange(context, 'copy');
  await stopStandby(context);
  // After an interrupted rewind the directory may hold the primary's files, and this node's are already saved.
  if (marker === undefined) await saveOwnFiles(context);
  createEmptyFile(user, join(staging, 'standby.signal'));
  await restoreOwnFiles(context, staging);
  const keptName = `${timestamp()}-${plan.isUnique ? 'diverged' : 'outdated'}`;
  const exchange: Marker = { step: 'set-aside', systemIdentifier: facts.systemIdentifier, keptName };
  await writeMarker(server.options, exchange);
  await exchangeData(context, exchange);
}

async function checkCopy(context: RejoinContext, plan: CopyPlan, destination: string): Promise<void> {
  const { installation, server } = context;
  const { user, pgdata, workDirectory } = installation;
  const { bytes, tablespaces } = await context.primary.contents();
  const refuse = (obstacle: string): ServerError =>
    new ServerError('copy-refused', `A full copy is needed, because ${plan.reason}. ${obstacle}`);
  const occupied = tablespaces.filter((path) => dataEntries(installation, path).length > 0);
  if (occupied.length > 0)
    throw refuse(
      `It would overwrite the tablespaces in ${occupied.join(', ')}. Put this node into standby, and move their contents and those of ${pgdata} away.`,
    );
  const parent = keptDirectory(installation);
  const kept = listDirectory(user, parent).map((name) => join(parent, name));
  if (plan.isUnique && kept.filter((path) => path.endsWith('Z-diverged')).length >= keptUniqueLimit)
    throw refuse(
      `${parent} already holds ${keptUniqueLimit} directories with transactions that the primary may lack. Remove one.`,
    );
  const hasData = dataEntries(installation, pgdata).length > 0;
  for (const path of kept.filter((entry) => hasData && entry.endsWith('Z-outdated'))) {
    await removeTree(context, path);
    server.options.log('info', `Removed ${path}, which an earlier full copy had kept.`);
  }
  let movedBytes = 0;
  for (const path of [pgdata, separateWal(installation)])
    if (hasData && path !== undefined && isOnOtherFileSystem(installation, path))
      movedBytes += await treeBytes(context, path);
  requireSpace(context, workDirectory, movedBytes, 'Keeping the old data directory');
  const copyBytes = bytes * 1.1 + walReserveBytes;
  requireSpace(context, destination, copyBytes + (destination === workDirectory ? movedBytes : 0), 'A full copy');
}

async function receiveCopy(context: RejoinContext, staging: string): Promise<void> {
  const { installation, primary, signal } = context;
  context.onProgress({ phase: 'copying', percent: 0 });
  await primary.reserveWal([]);
  const options = ['--checkpoint=fast', '--wal-method=stream', '--no-manifest', '--no-password', '--progress'];
  const args = ['-D', staging, '-d', primary.conninfo('tool'), '--slot', replicaSlot, '--label', copyLabel, ...options];
  const onOutput = (output: string): void => reportProgress(context, 'copying', output);
  const { isOk, stderr } = await runProgram(installation, 'pg_basebackup', args, { signal, onOutput });
  if (isOk) return;
  await killAll(() => toolProcesses(installation));
  signal.throwIfAborted();
  throw new ServerError('copy-failed', `The full copy failed: ${lastLines(stderr)}`);
}

/** Removes what an interrupted copy has left, if no marker refers to it. */
export async function removeIncompleteCopy(context: RejoinContext): Promise<void> {
  await removeTree(context, stagingDirectory(context.installation));
}

/** Completes an exchange that was interrupted. Returns false if there is none. */
export async function resumeExchange(context: RejoinContext): Promise<boolean> {
  const { installation, server } = context;
  const marker = await readMarker(server.options);
  if (marker === undefined || marker.step === 'rewind' || !exists(installation.user, installation.pgdata)) return false;
  if (!exists(installation.user, stagingDirectory(installation))) return false;
  await askToChange(context, 'copy');
  await exchangeData(context, marker);
  return true;
}

async function exchangeData(context: RejoinContext, marker: Marker): Promise<void> {
  const { installation, server } = context;
  const { user, pgdata, workDirectory } = installation;
  const staging = stagingDirectory(installation);
  const hasSeparateWal = separateWal(installation) !== undefined;
  const moveData = async (from: string, to: string): Promise<void> => {
    const names = dataEntries(installation, from).filter((name) => !hasSeparateWal || name !== 'pg_wal');
    await moveEntries(context, names, from, to);
    if (!hasSeparateWal) return;
    const [fromWal, toWal] = [join(from, 'pg_wal'), join(to, 'pg_wal')];
    ensureDirectory(user, toWal);
    await moveEntries(context, dataEntries(installation, fromWal), fromWal, toWal);
  };
  if (marker.step === 'set-aside' && dataEntries(installation, pgdata).length > 0) {
    const kept = join(keptDirectory(installation), marker.keptName ?? timestamp());
    ensureDirectory(user, kept);
    await flush(context, [dirname(kept), workDirectory]);
    await moveData(pgdata, kept);
    server.options.log('info', `The old data directory is kept in ${kept}.`);
  }
  await writeMarker(server.options, { ...marker, step: 'install' });
  // PostgreSQL refuses the mode that mkdir gives a directory.
  withRightsOf(user, () => chmodSync(pgdata, statSync(staging).mode));
  await moveData(staging, pgdata);
  await removeMarker(server.options);
  await removeTree(context, staging);
}
