/**
 * Replaces the data directory with a copy of the primary's. The old data stays usable until the copy is complete. Then
 * only the database's entries are exchanged, so that mount points, links and the administrator's files stay as they are.
 */
import { chmodSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { copyLabel } from '../server/archive/queue.ts';
import {
  dataEntries,
  innerStagingName,
  type Marker,
  readMarker,
  removeMarker,
  writeMarker,
} from '../server/data-state.ts';
import {
  databaseEntries,
  databaseFolders,
  holdsDatabase,
  linkedTablespaces,
  linkTarget,
  tablespaceEntries,
  walEntries,
} from '../server/layout.ts';
import { attempt, ServerError } from '../server/outcome.ts';
import { toolProcesses } from '../server/processes.ts';
import { lastLines, runProgram } from '../server/programs.ts';
import { ensureDataDirectory } from '../server/root-directories.ts';
import { replicaSlot } from '../server/slots.ts';
import { killAll } from '../server/stop.ts';
import type { Installation } from '../server/types.ts';
import { createEmptyFile, ensureDirectory, exists, listDirectory } from '../server/user-files.ts';
import { mountPoints } from '../server/volumes.ts';
import { askToChange, type RejoinContext, reportProgress, stopStandby } from './context.ts';
import { remedy } from './obstacles.ts';
import { adoptMissingFiles, restoreOwnFiles, returnStrays, savedDirectory, separateStrays } from './own-files.ts';
import type { CopyPlan } from './plan.ts';
import { preparePrimary } from './primary-files.ts';
import { returnDatabase } from './rewind-directory.ts';
import { flush, megabyte, moveEntries, removeTree, requireSpace, timestamp, treeBytes } from './storage.ts';
import { survey } from './survey.ts';
import {
  installTablespaces,
  linkTablespace,
  type NeededTablespace,
  occupiedLocations,
  requireTablespaces,
  stagingOf,
} from './tablespaces.ts';

const keptUniqueLimit = 3;
const walReserveBytes = 64 * megabyte;

const keptDirectory = ({ workDirectory }: Installation): string => join(workDirectory, 'old-data');

function isOnOtherFileSystem({ user, workDirectory }: Installation, path: string): boolean {
  return mountPoints().includes(path) || withRightsOf(user, () => statSync(path).dev !== statSync(workDirectory).dev);
}

function stagingDirectory(installation: Installation): string {
  const { pgdata, workDirectory } = installation;
  return isOnOtherFileSystem(installation, pgdata) ? join(pgdata, innerStagingName) : join(workDirectory, 'new-data');
}

/** Entries of the database that move together. */
interface Part {
  readonly directory: string;
  readonly names: readonly string[];
  /** Their folder, relative to the data directory that receives them. */
  readonly folder: string;
}

/** pg_wal stays and only its contents move, as do those of another folder that is a link or a mount point. */
function partsOf(installation: Installation, directory: string): Part[] {
  const { user, pgdata } = installation;
  const mounted = mountPoints();
  const stays = (path: string): boolean => mounted.includes(path) || linkTarget(user, path) !== undefined;
  const fixed = databaseFolders.filter((name) => name === 'pg_wal' || stays(join(pgdata, name)));
  const contentsOf = (folder: string): Part => {
    const path = join(directory, folder);
    return { directory: path, folder, names: (folder === 'pg_wal' ? walEntries : dataEntries)(installation, path) };
  };
  const names = databaseEntries(installation, directory).filter((name) => !fixed.includes(name));
  return [...fixed.map(contentsOf), { directory, names, folder: '' }];
}

/** The tablespaces come first, because only the links in the data directory lead to them. */
function oldParts(installation: Installation): Part[] {
  const tablespaces = linkedTablespaces(installation, installation.pgdata).map(({ oid, location }) => ({
    directory: location,
    names: tablespaceEntries(installation, location),
    folder: `tablespace-${oid}`,
  }));
  return [...tablespaces, ...partsOf(installation, installation.pgdata)].filter(({ names }) => names.length > 0);
}

async function moveParts(context: RejoinContext, parts: readonly Part[], to: string): Promise<void> {
  const { user } = context.installation;
  const mode = withRightsOf(user, () => statSync(to).mode) & 0o777;
  for (const { directory, names, folder } of parts) {
    ensureDirectory(user, join(to, folder), mode);
    await moveEntries(context, names, directory, join(to, folder));
  }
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
  if (marker === undefined) await removeTree(context, savedDirectory(installation));
  else await returnDatabase(context);
  const tablespaces = await requireTablespaces(context);
  for (const path of [staging, ...tablespaces.map(stagingOf)]) await removeTree(context, path);
  await checkCopy(context, plan, dirname(staging), tablespaces);
  server.options.log('info', `Copying the whole database from the primary, because ${plan.reason}.`);
  await receiveCopy(context, staging, tablespaces);
  await askToChange(context, 'copy');
  await stopStandby(context);
  // A file that cannot be separated is kept with the old data.
  await attempt(async () => separateStrays(installation, await survey(installation, context.signal)));
  createEmptyFile(user, join(staging, 'standby.signal'));
  const keptName = `${timestamp()}-${plan.isUnique ? 'diverged' : 'outdated'}`;
  const exchange: Marker = { step: 'set-aside', systemIdentifier: facts.systemIdentifier, keptName };
  await writeMarker(server.options, exchange);
  await exchangeData(context, exchange);
}

async function checkCopy(
  context: RejoinContext,
  plan: CopyPlan,
  destination: string,
  tablespaces: readonly NeededTablespace[],
): Promise<void> {
  const { installation, server } = context;
  const { user, pgdata, workDirectory } = installation;
  const refuse = (obstacle: string): ServerError =>
    new ServerError('copy-refused', `A full copy is needed, because ${plan.reason}. ${obstacle}`);
  const occupied = occupiedLocations(installation, tablespaces);
  if (occupied.length > 0)
    throw refuse(
      `It would overwrite the tablespaces in ${occupied.join(', ')}, which ${pgdata} does not use. Move their contents away.`,
    );
  const parent = keptDirectory(installation);
  const kept = listDirectory(user, parent).map((name) => join(parent, name));
  if (plan.isUnique && kept.filter((path) => path.endsWith('Z-diverged')).length >= keptUniqueLimit)
    throw refuse(
      `${parent} already holds ${keptUniqueLimit} directories with transactions that the primary may lack. Remove one.`,
    );
  const obstacle = await preparePrimary(context, 'copy');
  if (obstacle !== undefined)
    throw new ServerError('copy-refused', `This node cannot rejoin, because ${obstacle}. ${remedy}`);
  for (const path of kept.filter((entry) => entry.endsWith('Z-outdated') && holdsDatabase(installation))) {
    // A folder of root remains.
    const removed = await attempt(() => removeTree(context, path));
    if (removed.ok) server.options.log('info', `Removed ${path}, which an earlier full copy had kept.`);
  }
  const copied = oldParts(installation).filter(({ directory }) => isOnOtherFileSystem(installation, directory));
  const movedBytes = await treeBytes(
    context,
    copied.flatMap(({ directory, names }) => names.map((name) => join(directory, name))),
  );
  requireSpace(context, workDirectory, movedBytes, 'Keeping the old data directory');
  const copyBytes = (await context.primary.bytes()) * 1.1 + walReserveBytes;
  requireSpace(context, destination, copyBytes + (destination === workDirectory ? movedBytes : 0), 'A full copy');
}

async function receiveCopy(
  context: RejoinContext,
  staging: string,
  tablespaces: readonly NeededTablespace[],
): Promise<void> {
  const { installation, primary, signal } = context;
  context.onProgress({ phase: 'copying', percent: 0 });
  await primary.reserveWal([]);
  const options = ['--checkpoint=fast', '--wal-method=stream', '--no-manifest', '--no-password', '--progress'];
  for (const tablespace of tablespaces)
    options.push('-T', [tablespace.source, stagingOf(tablespace)].map((path) => path.replaceAll('=', '\\=')).join('='));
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
  const { installation } = context;
  const tablespaces = linkedTablespaces(installation, installation.pgdata).map(stagingOf);
  for (const path of [stagingDirectory(installation), ...tablespaces]) await removeTree(context, path);
}

/** Completes an exchange that was interrupted. Returns false if there is none. */
export async function resumeExchange(context: RejoinContext): Promise<boolean> {
  const { installation, server } = context;
  const marker = await readMarker(server.options);
  if (marker === undefined || marker.step === 'rewind' || !exists(installation.user, installation.pgdata)) return false;
  if (!exists(installation.user, stagingDirectory(installation))) return false;
  await askToChange(context, 'copy');
  await restoreOwnFiles(context);
  await exchangeData(context, marker);
  return true;
}

async function exchangeData(context: RejoinContext, marker: Marker): Promise<void> {
  const { installation, server } = context;
  const { user, pgdata, workDirectory } = installation;
  const staging = stagingDirectory(installation);
  if (marker.step === 'set-aside' && oldParts(installation).length > 0) {
    const kept = join(keptDirectory(installation), marker.keptName ?? timestamp());
    ensureDirectory(user, kept);
    await flush(context, [dirname(kept), workDirectory]);
    await moveParts(context, oldParts(installation), kept);
    // A server that is started on the old data must not write to the new tablespaces.
    for (const { oid } of linkedTablespaces(installation, kept))
      linkTablespace(installation, kept, { oid, location: `../tablespace-${oid}` });
    server.options.log('info', `The old data directory is kept in ${kept}.`);
  }
  await writeMarker(server.options, { ...marker, step: 'install' });
  // PostgreSQL refuses the mode that mkdir gives a directory.
  withRightsOf(user, () => chmodSync(pgdata, statSync(staging).mode));
  await installTablespaces(context, staging);
  await moveParts(context, partsOf(installation, staging), pgdata);
  returnStrays(installation);
  await adoptMissingFiles(context, staging);
  await removeMarker(server.options);
  await removeTree(context, staging);
}
